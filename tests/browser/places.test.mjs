// Back, Forward and a reload move between places, and neither lose nor reveal anything.

import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { command, showAllFormats } from './controls.mjs';
import { accessible, becomes, hasStarted, idle, openHost, openPage, scenarioOf, shot } from './harness.mjs';
import { fragment, publish } from './lessons.mjs';
import { native } from './native.mjs';

const FILE = 'tests/browser/homework.md';
const HOMEWORK = await readFile(new URL('homework.md', import.meta.url), 'utf8');
const SECRET = /votes twice|double-vote|[,(] ?Byzantine/;
const quorumscope = native('--bin', 'quorumscope');

const button = (page, name) => page.getByRole('button', { name, exact: true });
const tab = (page, name) => button(page.locator('.modes'), name);
const step = (page, number) => page.getByRole('button', { name: new RegExp(`^Step ${number} of`) });
const entries = (page) => page.evaluate(() => history.length);
const focused = (page) => page.evaluate(() => document.activeElement.ariaLabel ?? document.activeElement.tagName);

async function reload(page) {
  await page.reload();
  await hasStarted(page);
}

async function predict(page) {
  await page.getByRole('radio', { name: /Yes, by/ }).check();
  await button(page, 'Submit answer').click();
}

async function crash(page, node) {
  await page.locator('.actor').nth(node).click({ button: 'right' });
  await page.getByRole('menuitem', { name: /^Crash/ }).first().click();
}

test('on a phone, a student answers, explores, opens a lab, reloads, goes back, finishes and hands in', async () => {
  const { stdout } = quorumscope(['lesson', 'variants', FILE, '-', '--keyword', 'ds27', '--withhold'], 'ID,Name\ns2,Student B\n');
  const [, , link, traitor] = stdout.split('\r\n')[1].split(',');
  const page = await openPage({ path: link.slice(link.indexOf('?')), calm: true, width: 390, height: 844, touch: true });
  await button(page, 'Start the assignment').tap();
  await page.locator('.accusation').getByRole('checkbox', { name: `R${traitor}` }).check();
  await button(page, 'Submit answer').tap();
  await button(page, 'Share').tap();
  assert.match(await page.locator('#share-text').inputValue(), /\?step=1&keyword=ds27#l=/);
  await shot(page, 'places-share');
  await button(page, 'Close').tap();

  await tab(page, 'Explore').tap();
  assert.doesNotMatch(await page.locator('body').ariaSnapshot(), SECRET);
  assert.deepEqual([(await scenarioOf(page)).script, new URL(page.url()).search], [undefined, '?latency=40']);
  await command(page, 'Labs');
  await page.getByRole('button', { name: '1 · Echo' }).tap();
  await reload(page);
  await page.locator('.cm-line').first().waitFor();
  for (let count = 0; count < 3; count += 1) await page.goBack();
  await becomes(() => page.title(), 'Step 1 · Who broke consensus? · Quorumscope');
  await page.getByText(`Your first answer: R${traitor}`).waitFor();
  await shot(page, 'places-back');

  await step(page, 2).tap();
  await predict(page);
  await step(page, 3).tap();
  await page.locator('.lesson input:visible').fill('5');
  await page.keyboard.press('Enter');
  await step(page, 4).tap();
  await crash(page, 1);
  await tab(page, 'Explore').tap();
  await reload(page);
  await tab(page, 'Course').tap();
  await crash(page, 2);
  await page.locator('body').press('End');
  await button(page, 'Continue').tap();
  const code = await page.locator('.code textarea[readonly]').inputValue();
  const marks = quorumscope(['check', '-', '--lesson', FILE, '--keyword', 'ds27'], code).stdout;
  assert.match(marks, /4 of 4/);
  assert.doesNotMatch(marks, /flag/);
});

test('Back and Forward need no reload, the focus follows, and an edit adds no entry', async () => {
  const page = await openPage({ path: '?protocol=raft&n=7', calm: true });
  const before = await entries(page);
  await crash(page, 0);
  const own = await scenarioOf(page, (it) => it.script);
  await tab(page, 'Course').click();
  await page.getByRole('button', { name: /· Raft consensus/ }).click();
  assert.equal(await entries(page), before + 2);
  await reload(page);
  await page.evaluate(() => { globalThis.isSameDocument = true; });
  await page.goBack();
  assert.equal(await focused(page), 'H2');
  await page.goBack();
  assert.deepEqual([await scenarioOf(page), await focused(page)], [own, 'MAIN']);
  await page.goForward();
  await page.locator('.chapters').first().waitFor();
  assert.deepEqual([await page.evaluate(() => globalThis.isSameDocument), await entries(page)], [true, before + 2]);
});

test('the game and the editor are places, and a draft outlasts a reload', async () => {
  const page = await openPage({ calm: true });
  await command(page, 'Find the traitor');
  assert.equal(await focused(page), 'H2');
  await page.goBack();
  assert.equal(await page.locator('dialog[open]').count(), 0);
  await command(page, 'Edit scenario');
  const title = page.locator('dialog[open]').getByLabel('Title', { exact: true });
  await title.fill('Unfinished');
  await reload(page);
  await page.locator('dialog[open]').getByRole('button', { name: /^Restore/ }).click();
  await becomes(() => title.inputValue(), 'Unfinished');
});

test('the first key skips to the run', async () => {
  const page = await openPage();
  await page.keyboard.press('Tab');
  await shot(page, 'places-skip');
  await page.keyboard.press('Enter');
  assert.match(await focused(page), /^(Play|Pause)$/);
});

test('a frame adds no entry to its host, and does not tell it what a step hides', async () => {
  const host = await openHost(`<iframe src="{page}?embed=1&step=2${fragment(HOMEWORK)}" title="A lesson" width="640" height="400"></iframe>`);
  const frame = host.frames()[1];
  await hasStarted(frame);
  const before = await entries(host);
  await step(frame, 1).click();
  await frame.locator('.accusation').waitFor();
  await idle(host);
  await shot(host, 'places-frame');
  const call = (method, params) => host.evaluate((request) => new Promise((resolve) => {
    addEventListener('message', ({ data }) => data.id === 1 && resolve(data));
    globalThis.frames[0].postMessage({ context: 'quorumscope', v: 1, id: 1, ...request }, '*');
  }), { method, params });
  const { result } = await call('getScenario');
  assert.deepEqual([result.scenario.script, result.link], [[], null]);
  assert.doesNotMatch((await call('exportTrace', { format: 'mermaid' })).result.text, /Byzantine/);
  assert.equal((await call('exportTrace', { format: 'trace' })).error.code, 'refused');
  assert.match(await frame.locator('.home').getAttribute('href'), /\?step=1#l=/);
  assert.equal(await entries(host), before);
});

test('an exercise exports its own run without the faults', async () => {
  const link = '?preset=two-of-four&reveal=0';
  const page = await openPage({ path: link, calm: true });
  await command(page, 'Files: save, open');
  await showAllFormats(page);
  await shot(page, 'places-files');
  assert.equal(await page.locator('.files').getByRole('button', { name: /^(Scenario|Recorded|Metrics)/ }).count(), 0);
  const [file] = await Promise.all([page.waitForEvent('download'), page.getByRole('button', { name: /Mermaid/ }).click()]);
  const text = await readFile(await file.path(), 'utf8');
  assert.ok(text.length > 500 && quorumscope(['export', 'mermaid', link]).stdout.startsWith(text));
});

test('a hosted lesson asks again once its options have changed', async () => {
  await publish({ 'homework.md': HOMEWORK });
  const page = await openPage({ path: '?lesson=homework.md&step=2', calm: true, dark: true });
  await predict(page);
  await button(page, 'Key points').click();
  await publish({ 'homework.md': HOMEWORK.replace('- [ ] No', '- [ ] Never') });
  await reload(page);
  await page.getByText('Steps done: 0/4').waitFor();
  await shot(page, 'places-edited');
  await button(page.locator('.outdated'), 'Predict').click();
  await page.getByText('This step has changed').waitFor();
  await accessible(page, '.lesson');
  await shot(page, 'places-edited-step');
  await predict(page);
  await page.locator('.outdated').waitFor({ state: 'detached' });
});
