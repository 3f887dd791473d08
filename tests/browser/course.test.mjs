// The course: predicted, watched, broken, pointed at and handed in, with nothing but the page.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { accessible, fitsSideways, openPage } from './harness.mjs';

const PHONE = { width: 390, height: 844, touch: true };

/** The page at a place of the course. */
async function lesson(path, options = {}) {
  const page = await openPage({ path, ...options });
  await page.locator('.lesson').waitFor();
  return page;
}

const question = (page) => page.getByRole('radio').first().waitFor();

test('who comes by the bare address takes the course, and an answer is answered', async () => {
  const page = await openPage();
  await page.getByRole('button', { name: 'Course', exact: true }).click();
  await page.getByRole('button', { name: /^1 · / }).click();
  await page.getByRole('button', { name: /^Step 2 of/ }).click();
  await question(page);
  // What is asked for is not to be seen before.
  assert.equal(await page.locator('.scrub .tick').count(), 0);
  await page.getByRole('radio').first().check();
  await page.getByRole('button', { name: 'Submit answer' }).click();
  await page.locator('.reply:is(.good, .bad)').waitFor();
  assert.equal(await page.locator('.answer.right').count(), 1);
  await page.getByRole('button', { name: 'Continue', exact: true }).click();
  await page.waitForFunction(() => location.search === '?chapter=one-service&step=3');
});

test('chapters are listed by topic, and the last page of one leads to the next in that order', async () => {
  const page = await lesson('?course', { calm: true });
  await accessible(page);
  await fitsSideways(page);
  const titles = page.locator('.chapters b');
  await titles.first().waitFor();
  const numbers = (await titles.allTextContents()).map((title) => parseInt(title, 10));
  assert.deepEqual(numbers, numbers.map((_, index) => index + 1));
  const recap = await lesson('?chapter=23&step=8');
  await recap.getByRole('heading', { name: '10 · Remote procedure calls' }).waitFor();
  await recap.getByRole('button', { name: 'Next: Timeouts and failure detection' }).click();
  await recap.waitForFunction(() => location.search.startsWith('?chapter=we-guess'));
});

test('a goal is reached with the controls under it', async () => {
  const page = await lesson('?chapter=many-or-one&step=6', { calm: true });
  const balancers = page.getByRole('group', { name: 'Parameters of this goal' }).locator('#balancers');
  await balancers.fill('2');
  await balancers.press('Enter');
  await accessible(page, '.goal-settings');
  await page.getByRole('button', { name: 'Test it' }).click();
  await page.locator('.reply.good').waitFor();
});

test('a question is answered by keyboard alone', async () => {
  const page = await lesson('?chapter=one-service&step=3&motion=0', { dark: true });
  await accessible(page);
  await fitsSideways(page);
  await question(page);
  await page.waitForFunction(() => document.activeElement.matches('.lesson h3'));
  while (!await page.evaluate(() => document.activeElement.matches('[type="radio"]'))) await page.keyboard.press('Tab');
  await page.keyboard.press('Space');
  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('ArrowUp');
  await page.keyboard.press('Tab');
  await page.keyboard.press('Enter');
  await page.locator('.answer.right').waitFor();
  await page.waitForFunction(() => document.activeElement.matches('.replies'));
});

test('progress of an earlier version is kept whole, and the revision sheet has every chapter', async () => {
  const page = await lesson('?course', { calm: true });
  const old = { version: 1, who: 'A', course: '', steps: { 'one-service.2': { first: 1, right: true, tries: 1 } }, words: { 'one-service': 'Mine.' } };
  await page.evaluate((text) => localStorage.setItem('quorumscope.progress.v1', text), JSON.stringify(old));
  await page.reload();
  await page.getByText('also keeps one step of an earlier version').waitFor();
  await page.getByText('Hand in, or continue on another device').click();
  await page.getByLabel('Your name').fill('B');
  // The new layout renders the page while the name is still being typed.
  await page.setViewportSize({ width: 1200, height: 700 });
  await page.evaluate(() => new Promise((done) => { requestAnimationFrame(() => requestAnimationFrame(done)); }));
  await page.keyboard.press('Tab');
  assert.deepEqual(await page.evaluate(() => JSON.parse(localStorage.getItem('quorumscope.progress.v1'))), { ...old, who: 'B' });
  await page.evaluate(() => { globalThis.print = () => {}; });
  await page.getByRole('button', { name: 'Print the revision sheet' }).click();
  await page.locator('.sheet').waitFor({ state: 'attached' });
  assert.equal(await page.locator('.sheet section:has(h3)').count(), await page.locator('.chapters li').count());
});

test('what was done is kept, and handed in as a code that another page takes up', async () => {
  const page = await lesson('?chapter=one-service&step=3&motion=0');
  await page.getByRole('radio').first().check();
  await page.getByRole('button', { name: 'Submit answer' }).click();
  await page.locator('.answer.right').waitFor();
  await page.getByRole('button', { name: 'All chapters' }).click();
  await page.locator('.chapters .state', { hasText: /^1 of / }).waitFor();
  await page.getByText('Hand in, or continue on another device').click();
  const code = await page.getByRole('textbox', { name: 'Your result code', exact: true }).inputValue();
  assert.match(code, /^r=1\.[\w-]+$/);
  await page.reload();
  await page.locator('.chapters .state', { hasText: /^1 of / }).waitFor();
  const other = await lesson('?course', { calm: true });
  await other.getByText('Hand in, or continue on another device').click();
  await other.getByLabel('Your result code from another device').fill(code);
  await other.getByRole('button', { name: 'Restore progress' }).click();
  await other.locator('.chapters .state', { hasText: /^1 of / }).waitFor();
  await other.getByText('For instructors: check result codes').click();
  await other.getByLabel('Or paste result codes').fill(code);
  await other.getByRole('button', { name: 'Check codes' }).click();
  await other.getByRole('cell', { name: /^(Right|Wrong) answer$/ }).waitFor();
});

for (const [name, path, options] of [
  ['a question on a phone', '?chapter=1&step=2', PHONE],
  ['a goal at 320 pixels', '?chapter=1&step=5', { width: 320, height: 640, touch: true }],
]) {
  test(`the course is accessible and fits: ${name}`, async () => {
    const page = await lesson(path, options);
    await accessible(page);
    await fitsSideways(page);
  });
}

test('the short route skips steps, and ends on the revision sheet of its chapters', async () => {
  const page = await lesson('?course', { calm: true });
  await page.getByRole('button', { name: /^Short route/ }).click();
  await page.getByRole('heading', { name: 'Short route' }).waitFor();
  const chapters = await page.locator('.chapters li').count();
  await page.locator('.chapters button').first().click();
  await page.getByRole('button', { name: 'Skip', exact: true }).click();
  await page.waitForFunction(() => location.search.includes('step=4&route'));
  await page.reload();
  await page.getByText('Short route: step 2 of').waitFor();
  const last = await lesson('?chapter=pbft&step=5&route', { calm: true });
  await last.getByRole('button', { name: 'Skip', exact: true }).click();
  await last.evaluate(() => { globalThis.print = () => {}; });
  await last.getByRole('button', { name: 'Print the revision sheet' }).click();
  await last.locator('.sheet').waitFor({ state: 'attached' });
  assert.equal(await last.locator('.sheet section:has(h3)').count(), chapters);
});
