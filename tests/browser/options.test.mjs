// What the address says about the page itself: each parameter does what docs/reference/embedding.md promises.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { openMenu } from './controls.mjs';
import { accessible, becomes, closePage, fitsSideways, hasStarted, openHost, openPage } from './harness.mjs';

const events = async (page) => Number(await page.locator('main').getAttribute('data-events'));
const complaint = (page) => page.locator('.notice:not([hidden]) p').allTextContents();
const shown = (page, selector) => page.locator(selector).first().isVisible();

/** Fails if anything is cut off by the frame, up or down. */
async function fitsUpright(frame) {
  const [high, seen] = await frame.evaluate(() => [document.documentElement.scrollHeight, innerHeight]);
  assert.ok(high <= seen + 1, `${high} px high in a window of ${seen} px`);
}

test('hide= hides parts by name, and the rest takes their place', async () => {
  const page = await openPage({ path: '?autoplay=0&HIDE=phases,caption,Side,deck' });
  for (const part of ['.phases', '.phase-bar ol', '.caption', '.side', '.deck']) assert.equal(await shown(page, part), false, part);
  const stage = await page.locator('.stages').boundingBox();
  assert.ok(stage.width === 1280 && stage.height > 550, JSON.stringify(stage));
  await accessible(page);
  assert.deepEqual(await complaint(page), []);
});

test('hidden panels have no tab, and keys do not lead to them', async () => {
  const page = await openPage({ path: '?autoplay=0&hide=setup,log,gallery' });
  const tabs = page.getByRole('tablist', { name: 'Side panel' }).getByRole('tab');
  assert.deepEqual(await tabs.allTextContents(), ['Faults', 'Inspect']);
  await tabs.first().focus();
  await page.keyboard.press('ArrowRight');
  await becomes(() => tabs.nth(1).getAttribute('aria-selected'), 'true');
  await page.keyboard.press('ArrowRight');
  await becomes(() => tabs.first().getAttribute('aria-selected'), 'true');
});

test('controls=0 takes the transport away, and the run still plays', async () => {
  const page = await openPage({ path: '?embed=1&controls=0&autoplay=1', width: 320, height: 400 });
  assert.equal(await shown(page, '.transport'), false);
  await page.waitForFunction(() => Number(document.querySelector('main').dataset.events) > 3);
  await fitsSideways(page);
  await fitsUpright(page);
  await accessible(page);
});

test('editable=0 leaves a run to be watched: no set-up, no faults, no undo', async () => {
  const page = await openPage({ path: '?autoplay=0&editable=0&preset=crashed-primary' });
  const tabs = await page.getByRole('tablist', { name: 'Side panel' }).getByRole('tab').allTextContents();
  assert.deepEqual(tabs, ['Event log', 'Inspect']);
  await openMenu(page);
  assert.equal(await page.getByRole('button', { name: /Undo/ }).count(), 0);
  await page.keyboard.press('Escape');
  const address = page.url();
  await page.getByRole('button', { name: /^Replica 2/ }).click();
  await becomes(() => page.getByRole('button', { name: 'Actions' }).count(), 0);
  await page.keyboard.press('z');
  await page.getByRole('button', { name: 'Play', exact: true }).click();
  await page.waitForFunction(() => Number(document.querySelector('main').dataset.events) > 3);
  await accessible(page);
  assert.equal(new URL(page.url()).search, new URL(address).search);
});

test('view= names what is in front, on the page and in a frame', async () => {
  const page = await openPage({ path: '?autoplay=0&view=ledger,story' });
  const open = page.locator('[role="tab"][aria-selected="true"], #bottom-panel option:checked');
  assert.deepEqual((await open.allTextContents()).sort(), ['Event log', 'Table of replica logs']);
  const frame = await openPage({ path: '?embed=1&view=spacetime', width: 320, height: 400 });
  assert.equal(await shown(frame, '.stages'), false);
  assert.ok((await frame.locator('.spacetime canvas').boundingBox()).height > 100);
  assert.deepEqual(await frame.getByRole('tab').or(frame.locator('#bottom-panel')).allTextContents(), [], 'one view needs no tabs');
  const both = await openPage({ path: '?embed=1&view=ring,story', width: 640, height: 400 });
  assert.deepEqual(await both.locator('.side').locator('.tab').allTextContents(), ['Event log']);
  assert.ok((await shown(both, '.stages')) && (await shown(both, '.log')));
  for (const small of [frame, both]) {
    await fitsSideways(small);
    await fitsUpright(small);
    await accessible(small);
  }
});

test('reveal=0 keeps its secret: nothing in the page tells what was done, and no key brings it back', async () => {
  for (const path of ['?embed=1&reveal=0&preset=two-of-four&t=1.4', '?reveal=0&preset=two-of-four&t=1.4&view=story,inspect']) {
    const page = await openPage({ path, width: 1280, height: 800 });
    for (const key of ['s', 'z', 'm']) await page.keyboard.press(key);
    assert.equal(await page.locator('dialog[open]').count(), 0);
    await page.keyboard.press('d');
    const told = await page.evaluate(() => {
      const names = [...document.querySelectorAll('[aria-label], [title], [href]')];
      const said = names.flatMap((one) => ['aria-label', 'title', 'href'].map((name) => one.getAttribute(name) ?? ''));
      return `${document.querySelector('#page').textContent} ${said.join(' ')}`;
    });
    // The protocol's own name is the same with and without traitors.
    assert.doesNotMatch(told, /traitor|(?<!Practical )Byzantine|two-faced|equivocat|\bliar|\bbroke|\bviolat|\blies\b|Two of four|#s=/i);
    assert.equal(await page.locator('.scrub .tick').count(), 0);
    assert.ok((await page.locator('.caption').innerText()).length > 10, 'what happens is told');
    await accessible(page);
    await closePage(page);
  }
});

test('motion=0 keeps still, and with keyboard=0 single letters are no keys, but players’ keys are', async () => {
  const page = await openPage({ path: '?motion=0&keyboard=0' });
  assert.equal(await events(page), 0);
  await page.getByRole('button', { name: 'Play', exact: true }).waitFor();
  assert.ok(await page.evaluate(() => document.documentElement.classList.contains('reduced-motion')));

  await page.keyboard.press('s');
  await page.keyboard.press('k');
  assert.equal(await page.locator('dialog[open]').count(), 0);
  await page.keyboard.press('ArrowRight');
  await page.waitForFunction(() => document.querySelector('main').dataset.events !== '0');
  await page.getByRole('button', { name: 'Play', exact: true }).waitFor();
});

test('theme= is worn at once, in any case, and auto is what the visitor likes', async () => {
  const worn = async (options) => (await openPage({ calm: true, ...options })).evaluate(() => document.documentElement.dataset.theme);
  assert.equal(await worn({ path: '?Theme=DARK' }), 'dark');
  assert.equal(await worn({ path: '?theme=light', dark: true }), 'light');
  assert.equal(await worn({ path: '?theme=auto', dark: true }), 'dark');
});

test('a bad value is said and left out, a strange name is only noted', async () => {
  const page = await openPage({ path: '?autoplay=perhaps&t=soon&hide=everything&origin=me&utm_source=mail', started: false });
  const noted = [];
  page.on('console', (message) => noted.push(message.text()));
  await page.reload();
  await hasStarted(page);
  const [said] = await complaint(page);
  for (const part of ['autoplay=perhaps is not 1 or 0', 't=soon is not a number', 'hide=everything is not one of: header', 'origin=me']) {
    assert.ok(said.includes(part), said);
  }
  assert.ok(!said.includes('utm_source'));
  assert.ok(noted.some((text) => text.includes('utm_source')));
  const small = await openPage({ path: '?embed=1&t=soon', width: 320, height: 400 });
  await fitsSideways(small);
  await fitsUpright(small);
  assert.equal((await complaint(small)).length, 1);
});

test('instance= comes back with every message of our dialect', async () => {
  const host = await openHost(`<iframe src="{page}?embed=1&instance=left" title="A run" width="640" height="400"></iframe>
    <script>heard = []; addEventListener('message', ({ data }) => heard.push(data));</script>`);
  await hasStarted(host.frames()[1]);
  await host.evaluate(() => frames[0].postMessage({ context: 'quorumscope', v: 1, id: 7, method: 'getState' }, '*'));
  await host.waitForFunction(() => heard.some(({ id }) => id === 7));
  const own = await host.evaluate(() => heard.filter(({ context }) => context === 'quorumscope'));
  assert.deepEqual([...new Set(own.map(({ instance }) => instance))], ['left']);
});

for (const [kind, sandbox] of Object.entries({ 'with all rights': '', sandboxed: 'sandbox="allow-scripts"' })) {
  test(`runonclick loads nothing until somebody clicks, then plays, ${kind}`, async () => {
    const host = await openHost(`<iframe ${sandbox} src="{page}?embed=1&runonclick&preset=crashed-primary" title="A run" width="320" height="400"></iframe>`);
    const frame = host.frames()[1];
    const run = frame.getByRole('button', { name: 'Run it' });
    await run.waitFor();
    await accessible(frame);
    await fitsSideways(frame);
    await fitsUpright(frame);
    assert.equal(await frame.evaluate(() => globalThis.hasStarted), undefined);
    const fetched = await frame.evaluate(() => performance.getEntriesByType('resource').filter(({ name, transferSize }) => /wasm/.test(name) && transferSize > 0).length);
    assert.equal(fetched, 0, 'the program was not loaded');
    await run.focus();
    await host.keyboard.press('Enter');
    await hasStarted(frame);
    assert.match(frame.url(), /autoplay=1/);
    await frame.waitForFunction(() => Number(document.querySelector('main').dataset.events) > 3);
    assert.match(frame.url(), /preset=crashed-primary/);
  });
}
