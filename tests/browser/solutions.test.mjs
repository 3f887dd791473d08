// A right answer is never called wrong: one stored solution of each kind is played in the page.
// The model's tests play all of them.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { command } from './controls.mjs';
import { becomes, openPage } from './harness.mjs';
import { native } from './native.mjs';

const SOLUTIONS = JSON.parse(native('--example', 'solutions')([]).stdout);
const FAILURE = /does not reach the goal|The test fails|This goal|A setting was changed|must stay as they are/;

const button = (within, name) => within.getByRole('button', { name, exact: true });
const focused = (page) => page.evaluate(() => `${document.activeElement.tagName} ${document.activeElement.textContent}`);

/** Enters a scenario in the editor, and returns to the lesson. */
async function enter(page, scenario) {
  await command(page, 'Edit scenario');
  const editor = page.getByRole('dialog', { name: 'Edit scenario' });
  await editor.getByRole('tab', { name: 'Source' }).click();
  await editor.getByRole('textbox', { name: 'Scenario as YAML or JSON' }).fill(scenario);
  await button(editor, 'Apply').click();
  await editor.waitFor({ state: 'hidden' });
  await page.getByRole('tab', { name: 'Lesson' }).click();
}

test('the course has solutions to play', () => {
  assert.ok(SOLUTIONS.length >= 10, `only ${SOLUTIONS.length}`);
});

const EXAMPLES = [false, true].map((tested) => SOLUTIONS.find((it) => it.tested === tested));

for (const { chapter, step, tested, solved } of EXAMPLES) {
  test(`the solution of ${chapter}, step ${step}, is accepted at the first attempt`, async () => {
    const page = await openPage({ path: `?chapter=${chapter}&step=${step}`, calm: true });
    await page.locator('.lesson .asks').waitFor();
    await enter(page, solved);
    await page.evaluate(() => {
      globalThis.replies = new Set();
      const note = () => globalThis.replies.add(document.querySelector('.lesson .reply')?.textContent);
      new MutationObserver(note).observe(document.body, { subtree: true, childList: true, characterData: true });
    });
    await (tested ? button(page, 'Test it').click() : command(page, 'To the end', 'playback-options'));
    await page.locator('.reply.good').waitFor({ timeout: 60_000 });
    assert.doesNotMatch(await page.evaluate(() => [...globalThis.replies].join('\n')), FAILURE);
  });
}

test('the traitor game gives its odds only after the first move', async () => {
  const page = await openPage({ path: '?protocol=generals&n=4&f=2&behaviour=puppet&autoplay=1&speed=400' });
  const odds = page.locator('.puppet .odds');
  await odds.waitFor();
  assert.equal(await odds.innerText(), 'You win if a property is violated.');
  await button(page, 'Send all unchanged').click();
  await odds.filter({ hasText: 'strategies' }).waitFor();
});

test('the focus follows the course from its button to a step and to the key points', async () => {
  const page = await openPage({ path: '?autoplay=0', calm: true });
  await button(page, 'Course').press('Enter');
  await becomes(() => focused(page), 'H2 The course');
  await page.getByRole('button', { name: /^1 · / }).press('Enter');
  await becomes(() => focused(page), 'H3 A first request');
  await button(page, 'Key points').press('Enter');
  await becomes(async () => (await focused(page)).startsWith('H2 1 · '), true);
});
