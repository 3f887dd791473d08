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

const asks = (page, text) => page.locator('.asks', { hasText: text }).waitFor();

test('who comes by the bare address takes the course, and a wrong answer is answered', async () => {
  const page = await openPage();
  await page.getByRole('button', { name: 'Take the course' }).first().click();
  await page.getByRole('button', { name: /One service, four computers/ }).click();
  await page.getByRole('button', { name: /Step 2 of 5/ }).click();
  await asks(page, 'How many messages');
  // What is asked for is not to be seen before.
  assert.equal(await page.locator('.scrub .tick').count(), 0);
  await page.getByRole('radio', { name: /^5/ }).check();
  await page.getByRole('button', { name: 'Submit answer' }).click();
  const reply = page.getByRole('status').filter({ hasText: 'a service is one server with copies' });
  await reply.waitFor();
  assert.match(await page.locator('.answer.right').innerText(), /^29/);
  await page.getByRole('button', { name: 'Continue', exact: true }).click();
  await asks(page, 'How many equal answers');
  await page.waitForFunction(() => location.search === '?chapter=one-service&step=3');
});

test('a question is answered by keyboard alone', async () => {
  const page = await lesson('?chapter=it-stops&step=3&motion=0');
  await asks(page, 'Two of four have stopped');
  await page.waitForFunction(() => document.activeElement.matches('legend'));
  await page.keyboard.press('Tab');
  await page.keyboard.press('Space');
  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('ArrowUp');
  await page.keyboard.press('Tab');
  await page.keyboard.press('Enter');
  await page.locator('.reply.good').waitFor();
});

test('a goal is reached by breaking the run, and its event is named', async () => {
  const page = await lesson('?chapter=1&step=5');
  await page.getByRole('button', { name: /^Replica 2/ }).click({ button: 'right' });
  await page.getByRole('menu', { name: 'Actions: Replica 2' }).getByRole('menuitem', { name: /^Crash/ }).click();
  await page.getByRole('button', { name: 'To the end' }).click();
  await page.getByRole('tab', { name: 'Lesson' }).click();
  await page.locator('.reply.good .decided').waitFor();
});

test('a set-up is tried in many runs, and what breaks it is said', async () => {
  const page = await lesson('?chapter=available-or-reliable&step=5');
  await page.getByRole('button', { name: 'Test it' }).click();
  await page.locator('.reply.bad').waitFor();
  await page.getByRole('tab', { name: 'Settings' }).click();
  await page.getByLabel('Replicas, n').first().fill('3');
  await page.keyboard.press('Enter');
  await page.getByRole('button', { name: 'Back to the lesson' }).click();
  await page.getByRole('button', { name: 'Test it' }).click();
  await page.getByText('with three stars').waitFor();
});

test('what was done is kept, and handed in as a code that another page takes up', async () => {
  const page = await lesson('?chapter=one-service&step=3&motion=0');
  await page.getByRole('radio', { name: /^2:/ }).check();
  await page.getByRole('button', { name: 'Submit answer' }).click();
  await page.locator('.reply.good').waitFor();
  await page.getByRole('button', { name: 'All chapters' }).click();
  await page.getByText('1 of 5').waitFor();
  await page.getByText('Hand in, or continue on another device').click();
  const code = await page.getByRole('textbox', { name: 'Your result code', exact: true }).inputValue();
  assert.match(code, /^#r=1\.[\w-]+$/);
  await page.reload();
  await page.getByText('1 of 5').waitFor();
  const other = await lesson('?course');
  await other.getByText('Hand in, or continue on another device').click();
  await other.getByLabel('Your result code from another device').fill(code);
  await other.getByRole('button', { name: 'Restore progress' }).click();
  await other.getByText('1 of 5').waitFor();
  await other.getByText('For teachers: check codes').click();
  await other.getByLabel('Result codes, one per line').fill(code);
  await other.getByRole('button', { name: 'Check codes' }).click();
  await other.getByRole('cell', { name: 'claimed' }).waitFor();
});

for (const [name, path, options] of [
  ['the map', '?course', {}], ['a question on a phone', '?chapter=2&step=2', PHONE],
  ['a question in the dark', '?chapter=11&step=3', { dark: true }], ['a goal at 320 pixels', '?chapter=4&step=4', { width: 320, height: 640, touch: true }],
]) {
  test(`the course is accessible and fits: ${name}`, async () => {
    const page = await lesson(path, options);
    await accessible(page);
    await fitsSideways(page);
  });
}

test('on a phone the question, its run and the transport are in sight together', async () => {
  const page = await lesson('?chapter=4&step=3', PHONE);
  for (const part of ['.stages', '.asks', '.answer:last-of-type', '.transport']) {
    const box = await page.locator(part).first().boundingBox();
    assert.ok(box.y >= 0 && box.y + box.height <= 844, `${part}: ${JSON.stringify(box)}`);
  }
});
