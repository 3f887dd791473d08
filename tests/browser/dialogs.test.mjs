// Dialogs open and close as requested, however slow the device or fast the user.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { command } from './controls.mjs';
import { idle, openPage, slowDown } from './harness.mjs';

/** @import { Page } from 'playwright-core' */

const PLAYING = '?autoplay=1&loop=1';

/** The class of a dialog, the name of the button that opens it, and an address with that button. */
const DIALOGS = [
  ['search', 'Search'],
  ['help', 'Help and keys'],
  ['share', 'Share'],
  ['files', 'Files: save, open'],
  ['systems', /pBFT/],
  ['editor', 'Edit scenario'],
  ['finder', /^Break a rule/],
  ['checker', 'For instructors: check result codes', '?course'],
  ['draft', 'Write a lesson', '?course'],
];
/** The dialogs whose buttons are in the main menu. */
const IN_MENU = ['help', 'files', 'editor', 'finder'];

/** @type {(page: Page) => Promise<string[]>} */
const openDialogs = (page) => page.locator('dialog[open]').evaluateAll((all) => all.map(({ classList }) => [...classList].at(-1)));

test('the search closes and reopens on a slow device while a run plays', async () => {
  const page = await openPage({ path: PLAYING });
  const search = page.getByRole('button', { name: 'Search', exact: true });
  await search.click();
  await page.locator('dialog.search input').fill('idempotence');
  await slowDown(page, 6);
  await page.getByRole('button', { name: 'Run the example' }).first().click();
  assert.deepEqual(await openDialogs(page), []);
  await search.click();
  assert.deepEqual(await openDialogs(page), ['search']);
});

test('dialogs open and close when every frame exceeds the time slice of the renderer', async () => {
  const page = await openPage({ path: PLAYING });
  // Yew yields after each batch of work, and an animation frame comes before it resumes.
  await page.evaluate(() => {
    const { setTimeout } = globalThis;
    let now = Date.now();
    Date.now = () => (now += 20);
    globalThis.setTimeout = (run, ms, ...rest) => (ms === 0 ? requestAnimationFrame(() => setTimeout(run)) : setTimeout(run, ms, ...rest));
  });
  for (const [key, dialog] of [['/', 'search'], ['?', 'help'], ['/', 'search']]) {
    await page.keyboard.press(key);
    assert.deepEqual(await openDialogs(page), [dialog]);
    await page.keyboard.press('Escape');
    assert.deepEqual(await openDialogs(page), []);
  }
});

for (const path of [PLAYING, '?course']) {
  test(`each dialog reopens before and after the browser reports that it was closed: ${path}`, async () => {
    const page = await openPage({ path });
    for (const [dialog, name] of DIALOGS.filter(([, , own = PLAYING]) => own === path)) {
      const opener = page.getByRole('button', { name, exact: true }).first();
      const inMenu = IN_MENU.includes(dialog);
      const open = () => (inMenu ? command(page, name) : opener.click());
      await open();
      // The menu opens behind the dialog, so that its command can follow Escape in the same task.
      if (inMenu) await page.locator('.main-menu > .button').dispatchEvent('click');
      await opener.evaluate((button) => {
        // What Escape does.
        const element = document.querySelector('dialog[open]');
        element.dispatchEvent(new Event('cancel'));
        element.close();
        button.click();
      });
      await idle(page);
      assert.deepEqual(await openDialogs(page), [dialog]);

      await page.locator('dialog[open]').evaluate((element) => element.close());
      await idle(page);
      assert.deepEqual(await openDialogs(page), []);
      await open();
      assert.deepEqual(await openDialogs(page), [dialog]);
      await page.keyboard.press('Escape');
    }
  });
}

test('cancelling the file picker leaves its dialog open', async () => {
  const page = await openPage({ path: '?autoplay=0' });
  await page.keyboard.press('d');
  await page.locator('#file-in').dispatchEvent('cancel');
  assert.deepEqual(await openDialogs(page), ['files']);
});
