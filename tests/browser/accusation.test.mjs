// A lesson's accusation: the traitor stays hidden, and the answer is judged by the logs.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { openPanel } from './controls.mjs';
import { accessible, fitsSideways, openPage } from './harness.mjs';
import { native } from './native.mjs';

const LESSON = 'cli/tests/accusations.md';
const quorumscope = native('--bin', 'quorumscope');

const button = (page, name) => page.getByRole('button', { name, exact: true });
const box = (page, name) => page.locator('.accusation').getByRole('checkbox', { name });
const logs = (page) => page.locator('.hearing .testimony').first().waitFor();

async function openStep(step, options) {
  const page = await openPage({ path: `?chapter=accountability&step=${step}`, calm: true, ...options });
  await logs(page);
  return page;
}

async function accuse(page, ...names) {
  for (const name of names) await box(page, name).check();
  await button(page, 'Submit answer').click();
  await page.locator('.reply').getByText(/Correct\.|Incorrect\.|is saved/).waitFor();
  return page.locator('.reply').innerText();
}

/** A student's personal link to the test lesson, and the answer to its first step. */
function variant(...flags) {
  const { status, stdout, stderr } = quorumscope(['lesson', 'variants', LESSON, '-', '--keyword', 'ds27', ...flags], 'ID,Name\ns101,A\ns102,B\ns103,C\ns104,D\n');
  assert.equal(status, 0, stderr);
  // Not the lesson's own traitor.
  const [, , link, answer] = stdout.trim().split('\r\n').slice(1).map((row) => row.split(',')).find((row) => row[3] !== '2');
  return { path: link.slice(link.indexOf('?')), answer };
}

test('no panel and no screen-reader text names the traitor before the answer', async () => {
  const page = await openStep(6);
  const spoken = () => page.locator('body').ariaSnapshot();
  const SECRET = /two-faced|is Byzantine|[,(] ?Byzantine|equivocat/i;
  await page.locator('body').press('End');
  for (const panel of ['Faults', 'Event log', 'Inspect', 'Lesson']) {
    await openPanel(page, panel);
    assert.doesNotMatch(await spoken(), SECRET, panel);
  }
  await logs(page);
  assert.equal(await page.locator('.evidence .proof').count(), 0);
  assert.match(await accuse(page, 'R3'), /Incorrect\.[^]*proof against R0\. You accused R3/);
  await page.locator('.evidence .proof[data-culprit="0"]').waitFor();
  await openPanel(page, 'Faults');
  assert.match(await spoken(), SECRET);
});

test('the evidence has the main area, and picking messages accuses their sender', async () => {
  const page = await openStep(7);
  assert.equal(await page.locator('.stage canvas').first().isVisible(), false);
  for (const message of await page.locator('.hearing tbody').first().locator('.said').all()) await message.click();
  assert.equal(await box(page, 'R0').isChecked(), true);
  await accessible(page);
  assert.match(await accuse(page, 'R2', 'R5'), /^Correct\./);
  await page.locator('.actor[aria-label*="position 1: no-op"][data-node="6"]').waitFor();
});

test('the settings do not count the hidden traitors', async () => {
  const page = await openStep(7);
  await page.locator('body').press('End');
  await openPanel(page, 'Settings');
  assert.equal(await page.getByRole('row', { name: /^Culprits/ }).locator('td').innerText(), 'not known');
  assert.doesNotMatch(await page.locator('.theory').first().textContent(), /Byzantine nodes (now|among)/);
});

test('a lucky guess is wrong, and only the first answer counts', async () => {
  const page = await openStep(1, { width: 390, height: 844, touch: true });
  await fitsSideways(page);
  await box(page, 'Cannot tell').tap();
  await box(page, 'R0').tap();
  assert.equal(await box(page, 'Cannot tell').isChecked(), false);
  assert.match(await accuse(page), /Incorrect\.[^]*lucky guess/);
  await button(page, 'Restart step').click();
  await page.getByText('Your first answer: R0').waitFor();
  assert.match(await accuse(page, 'Cannot tell'), /^Correct\./);
  await page.getByRole('button', { name: /^Step 1 of \d+, answered/ }).waitFor();
});

test('three culprits are accused by keyboard', async () => {
  const page = await openStep(7, { dark: true });
  await accessible(page);
  await box(page, 'R0').focus();
  for (const key of 'Space Tab Tab Space Tab Tab Tab Space Tab Tab Tab Enter'.split(' ')) await page.keyboard.press(key);
  await page.locator('.reply.good').waitFor();
  await page.waitForFunction(() => document.activeElement.matches('.replies'));
  await page.waitForFunction(() => {
    const verdict = document.querySelector('.reply b').getBoundingClientRect();
    return verdict.top >= document.querySelector('.pane').getBoundingClientRect().top && verdict.bottom < innerHeight;
  });
  await page.locator('.stages .proof[data-culprit="5"]').first().waitFor();
  await accessible(page);
});

test('a withheld variant reveals nothing, and its code is marked natively and in the page', async () => {
  const { path, answer } = variant();
  const page = await openPage({ path, calm: true });
  await button(page, 'Start the assignment').click();
  await logs(page);
  assert.match(await accuse(page, `R${answer}`), /is saved/);
  assert.equal(await page.locator('.evidence .proof, .answer.right').count(), 0);
  const code = await page.locator('.code textarea[readonly]').inputValue();
  const marks = quorumscope(['check', '-', '--csv', '--keyword', 'ds27', '--lesson', LESSON], code);
  assert.match(marks.stdout, /audit\.votes,reproduced,,yes,/);
  const original = variant('--practice').path;
  const checker = await openPage({ path: `?checker${original.slice(original.indexOf('#'))}`, calm: true });
  await checker.getByLabel('Or paste result codes').fill(code);
  await button(checker, 'Check codes').click();
  assert.equal(await checker.locator('.checker-steps .right').innerText(), 'Right answer');
});

test('the explanation quotes the audit of the student\'s own case', async () => {
  const { path, answer } = variant('--practice');
  const page = await openPage({ path, calm: true });
  await button(page, 'Start the assignment').click();
  await logs(page);
  assert.match(await accuse(page, `R${answer}`), new RegExp(`^Correct\\.[^]*finds 1\\sculprit: R${answer}\\.`));
});

test('the worksheet has the logs, and the proofs only with the answers', async () => {
  const page = await openPage({ path: '?chapter=accountability&step=12', calm: true });
  await page.evaluate(() => {
    globalThis.print = () => { globalThis.printed = document.querySelector('.sheet').cloneNode(true); };
  });
  await page.getByText('For instructors', { exact: true }).click();
  for (const [name, solved] of [['Print the questions', false], ['Print with answers', true]]) {
    await button(page, name).click();
    await page.waitForFunction(() => globalThis.printed);
    const [tables, proofs] = await page.evaluate(() => ['.evidence:has(table.logs)', '.proof'].map((it) => globalThis.printed.querySelectorAll(it).length));
    assert.deepEqual([tables, proofs > 0], [8, solved]);
    await page.evaluate(() => {
      globalThis.printed = null;
      dispatchEvent(new Event('afterprint'));
    });
    await page.locator('.sheet').waitFor({ state: 'detached' });
  }
});
