// The lesson player: every type of task, two runs side by side, views, paper, and text that stays text.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { command, showBelow } from './controls.mjs';
import { accessible, becomes, fitsSideways, openPage } from './harness.mjs';
import { holdClock } from './held-frames.mjs';
import { withoutWaiting } from './idle.mjs';
import { fragment, printed } from './lessons.mjs';
import { STEP, TASKS } from './tasks.mjs';

const PHONE = { width: 390, height: 844, touch: true };

const button = (page, name) => page.getByRole('button', { name, exact: true });
const reply = (page, text) => page.locator('.reply', { hasText: text }).waitFor();
const shownBelow = (page) => page.locator('#bottom-panel :checked').innerText();
const clock = (page) => page.locator('.transport .clock b').innerText();
const saved = (page) => page.evaluate(() => JSON.parse(localStorage.getItem('quorumscope.progress.v1:tasks')));
const focused = (page) => page.evaluate(() => document.activeElement.textContent);

/** Opens the lesson at a step, or at its introduction. */
async function open(step, { query = '', ...options } = {}) {
  const page = await openPage({ path: `?${step ? `step=${step}` : ''}${query}${fragment(TASKS)}`, calm: true, ...options });
  await page.locator('.lesson').waitFor();
  return page;
}

async function choose(page, name) {
  await page.getByRole('radio', { name }).check();
  await button(page, 'Submit answer').click();
  await page.locator('.answer.right').waitFor();
}

async function enter(page, text) {
  await page.getByLabel('Your answer').fill(text);
  await page.keyboard.press('Enter');
}

async function crash(page, replica) {
  await page.keyboard.press('Escape');
  await page.getByRole('button', { name: new RegExp(`^Replica ${replica}`) }).click({ button: 'right' });
  await page.getByRole('menuitem', { name: /^Crash/ }).click();
}

test('a lesson opens with its introduction, which each step offers again', async () => {
  const page = await open();
  await accessible(page);
  await fitsSideways(page);
  await page.locator('.lesson [lang="en-GB"] .term').hover();
  await page.getByRole('tooltip').waitFor();
  assert.equal(await button(page, 'All chapters').count(), 0);
  await button(page, 'Start the lesson').click();
  await becomes(() => focused(page), 'Text stays text');
  await page.getByText('Introduction and definitions').click();
  await page.getByText('A write needs a').waitFor();
});

test('text stays text, and a step without a run shows no stage', async () => {
  const page = await open(STEP.text, { width: 320, height: 640, touch: true });
  await accessible(page);
  await fitsSideways(page);
  assert.match(await page.locator('.lesson .asks').innerText(), /<img src=x onerror=.+> and \{answered\}/);
  assert.equal(await page.locator('.lesson img').count(), 0);
  await page.getByRole('columnheader', { name: 'Quorum' }).waitFor();
  assert.match(await page.getByRole('link', { name: 'the paper' }).getAttribute('rel'), /noopener/);
  assert.equal(await page.locator('.stages').isVisible(), false);
  await button(page, 'Continue').click();
  await page.getByText('to 3 replicas').waitFor();
  assert.equal(await page.locator('.stages').isVisible(), true);
});

test('a step that is watched stops at its moment, and explains with the figures of its run', async () => {
  const page = await open(STEP.watch, { calm: false });
  assert.equal(await shownBelow(page), 'No diagram');
  await button(page, 'Watch the run').click();
  await reply(page, 'The write took 20 ms.');
  assert.equal(await clock(page), '20.0 ms');
  await button(page, 'Step 2 of 11, done').waitFor();
});

test('a choice withholds the charts, then opens its view and replies to the chosen option', async () => {
  const page = await open(STEP.choice);
  assert.equal(await shownBelow(page), 'Space-time diagram');
  await showBelow(page, 'Replica contents');
  await page.getByText('This chart is shown after you answer.').waitFor();
  await showBelow(page, 'Space-time diagram');
  await choose(page, 'Two');
  assert.match(await page.locator('.reply.bad').innerText(), /That updates one replica\.\s+There are 6 messages\./);
  assert.equal(await shownBelow(page), 'Replica contents');
  await button(page, 'Restart step').click();
  await choose(page, 'Six');
  await page.locator('.reply.good .decided', { hasText: '20.0 ms' }).waitFor();
  assert.deepEqual((await saved(page)).steps['tasks.choice'], { first: 0, right: false, run: 'q2.3efcf6f5', tries: 2 });
  await button(page, 'Key points').click();
  await page.locator('.wrong').getByRole('button', { name: 'Choose' }).waitFor();
});

test('in front of a class, hands choose the answer and a remote turns the pages', async () => {
  const page = await open(STEP.choice, { query: '&projector=1' });
  await page.getByLabel('Show of hands').nth(3).fill('12');
  await page.getByLabel('Show of hands').nth(0).fill('5');
  await page.keyboard.press('PageDown');
  await reply(page, 'Correct.');
  await page.keyboard.press('PageDown');
  await page.getByRole('heading', { name: 'Count' }).waitFor();
  await page.keyboard.press('PageDown');
  await reply(page, 'Answer: 20 ms');
  assert.equal((await saved(page)).steps['tasks.number'], undefined);
});

test('an unreadable number is not counted, and one within the tolerance is correct', async () => {
  const page = await open(STEP.number, { dark: true });
  await accessible(page);
  await fitsSideways(page);
  await enter(page, 'twenty');
  await reply(page, 'not counted');
  assert.equal(await saved(page), null);
  await enter(page, '20,4 ms');
  await reply(page, 'Correct.');
  assert.equal((await saved(page)).words['tasks.number'], '20,4 ms');
  await button(page, 'Restart step').click();
  await enter(page, '21');
  await reply(page, 'Incorrect.');
});

test('a wrong event gets the hint, and the right one is accepted', async () => {
  const page = await open(STEP.point);
  await command(page, 'To the end', 'playback-options');
  for (const [entry, says] of [[/Replica 0 stores/, 'It happens at the client.'], [/completes/, 'Done.']]) {
    await page.getByRole('tab', { name: 'Event log' }).click();
    await page.locator('.log .entry', { hasText: entry }).first().click();
    await page.getByRole('tab', { name: 'Lesson' }).click();
    await button(page, 'Check selection').click();
    await reply(page, says);
  }
});

test('a goal is missed, then reached, and its verdict waits for the end of the run', async () => {
  const page = await open(STEP.goal);
  await page.getByText('Show a hint').click();
  await page.getByText('One crash is tolerated.').waitFor();
  await command(page, 'To the end', 'playback-options');
  await reply(page, 'does not reach the goal');
  await button(page, 'Restart step').click();
  await page.locator('.reply').waitFor({ state: 'detached' });
  for (const replica of [0, 1, 2]) await crash(page, replica);
  await reply(page, 'This goal allows at most 2 faults.');
  await button(page, 'Undo').click();
  await page.locator('.reply').waitFor({ state: 'detached' });
  assert.equal(await saved(page), null);
  await command(page, 'To the end', 'playback-options');
  await reply(page, /three stars.*You crashed 2 replicas\./s);
  assert.match((await saved(page)).steps['tasks.goal'].run, /^1\./);
});

test('a set-up is tested in many runs, and the one that fails is named', async () => {
  const page = await open(STEP.tested);
  await button(page, 'Test it').click();
  await reply(page, /The test fails in this run: .*crash/i);
  await page.getByRole('tab', { name: 'Settings' }).click();
  await page.getByLabel('Replicas, n').first().fill('4');
  await page.keyboard.press('Enter');
  await button(page, 'Back to the lesson').click();
  await button(page, 'Test it').click();
  await reply(page, 'Done.');
});

test('two runs stand side by side, with a chart for each and evidence in the second', async () => {
  const page = await open(STEP.pair, { calm: false });
  await accessible(page);
  await fitsSideways(page);
  await becomes(async () => (await page.locator('.run-label').allInnerTexts()).join(), 'Near replicas,Distant replicas');
  await page.getByRole('radio', { name: 'The distant one' }).check();
  const release = await page.evaluateHandle(holdClock);
  await button(page, 'Submit answer').click();
  // The page becomes idle only once its time runs.
  await withoutWaiting(page, () => button(page, 'Skip to the result').click());
  await release.evaluate((resume) => resume());
  await reply(page, 'Distant replicas · 80.0 ms');
  assert.equal(await clock(page), '80.0 ms');
  await page.locator('.stage.beside .sums', { hasText: '1 of 1 answered' }).waitFor();
  assert.equal(await page.locator('.deck .chart canvas:visible').count(), 2);
  await button(page, 'Continue').click();
  await page.locator('.stage.beside').waitFor({ state: 'hidden' });
});

test('own words are saved before the model answer is shown', async () => {
  const page = await open(STEP.words);
  assert.equal(await button(page, 'Save and show the model answer').isDisabled(), true);
  await page.getByLabel('Your answer').fill('They overlap.');
  await button(page, 'Save and show the model answer').click();
  await reply(page, 'Any two majorities intersect.');
  await page.reload();
  await becomes(() => page.getByLabel('Your answer').inputValue(), 'They overlap.');
});

test('a false claim and an invalid query are shown, and the lesson goes on', async () => {
  const page = await open(STEP.wrong);
  await choose(page, 'Yes');
  await page.locator('.step-error', { hasText: '"messages == 7" is false' }).waitFor();
  await button(page, 'Continue').click();
  await page.locator('.step-error', { hasText: 'no_such_metric' }).waitFor();
  await enter(page, '1');
  await reply(page, 'yours was not counted');
});

test('a lesson is printed with its figures and runs, with or without answers', async () => {
  const page = await open(STEP.broken + 1, PHONE);
  await accessible(page);
  await fitsSideways(page);
  await page.getByText('For instructors', { exact: true }).click();
  const questions = await printed(page, 'Print the questions');
  assert.match(questions.text, /to 3 replicas.*☐ Six/s);
  assert.doesNotMatch(questions.text, /There are 6 messages|majorities intersect/);
  assert.equal(questions.images, 10);
  assert.match((await printed(page, 'Print with answers')).text, /☒ Six.*There are 6 messages.*Answer: 20 ms.*majorities intersect/s);
});

for (const [name, step] of [['two runs', STEP.pair], ['a goal', STEP.goal]]) {
  test(`a lesson is accessible and fits a phone: ${name}`, async () => {
    const page = await open(step, PHONE);
    await accessible(page);
    await fitsSideways(page);
  });
}

test('on a phone the question, its run and the transport are in sight together', async () => {
  const page = await open(STEP.choice, PHONE);
  for (const part of ['.stages', '.lesson .asks', '.answer', '.transport']) {
    const box = await page.locator(part).first().boundingBox();
    assert.ok(box.y >= 0 && box.y + box.height <= PHONE.height, `${part}: ${JSON.stringify(box)}`);
  }
});
