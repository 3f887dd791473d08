// Parameter sweeps in the page: from a setting to its chart, from a point to its run, links and exports.

import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { openMenu, openPanel } from './controls.mjs';
import { accessible, becomes, fitsSideways, hasStarted, openHost, openPage, scenarioOf } from './harness.mjs';
import { native } from './native.mjs';

/** @typedef {import('playwright-core').Page} Page */

const quorumscope = native('--bin', 'quorumscope');
const RAFT = '{"protocol":"raft","until_ms":4000}';
const ELECTION = ['--vary', 'settings.election_min_ms=300,400,900', '--seeds', '3'];

/**
 * What `quorumscope sweep` prints.
 * @param {string} scenario
 * @param {string[]} flags
 */
const command = (scenario, ...flags) => quorumscope(['sweep', '-', ...flags], scenario).stdout;

/**
 * Waits until a sweep of so many runs is complete.
 * @param {Page | import('playwright-core').FrameLocator} page
 * @param {number} runs
 */
const complete = (page, runs) => page.locator('.sweep-progress[data-state=done]', { hasText: `${runs} of ${runs} runs` }).waitFor();

/**
 * The text of the file that a button saves.
 * @param {Page} page
 * @param {string} name
 */
async function saved(page, name) {
  const [download] = await Promise.all([page.waitForEvent('download'), page.getByRole('button', { name }).click()]);
  return readFile(await download.path(), 'utf8');
}

/**
 * @param {Page} page
 * @param {string} id
 * @param {string} text
 */
async function enter(page, id, text) {
  await page.locator(id).fill(text);
  await page.locator(id).press('Enter');
}

/**
 * @param {Page} page
 * @param {string} text
 */
const reads = (page, text) => page.locator('#sweep-reading', { hasText: text }).waitFor();

test('a setting opens its sweep, a point opens its run, and there is a way back', async () => {
  const page = await openPage({ path: '?n=4&autoplay=0' });
  await openPanel(page, 'Settings');
  await page.locator('.field:has(#nodes)').getByRole('button', { name: 'Plot against this' }).click();
  await complete(page, 200);
  await page.locator('.sweep-chart').focus();
  await page.keyboard.press('End');
  await reads(page, 'Replicas = 12. Median 277, band from 277 to 277. Closed form: 277.');
  await page.keyboard.press('ArrowLeft');
  await reads(page, 'Replicas = 11.');
  await page.locator('.sweep-table summary').click();
  await becomes(() => page.locator('.sweep-table tbody tr').count(), 10);
  await accessible(page);
  await page.locator('.sweep-chart').press('Enter');
  await scenarioOf(page, ({ nodes, view }) => nodes === 11 && !view?.sweep);
  await page.getByRole('button', { name: 'Back to the sweep' }).click();
  await reads(page, 'Replicas = 11.');
  await complete(page, 200);
  await page.keyboard.press('Escape');
  await page.locator('dialog.sweep').waitFor({ state: 'hidden' });
  await (await openMenu(page)).getByRole('button', { name: 'Undo' }).click();
  await becomes(() => page.locator('#nodes').inputValue(), '4');
});

test('the link of the command opens the sweep, whose exports equal its output', async () => {
  const page = await openPage({ path: command(RAFT, ...ELECTION, '--link').trim() });
  await complete(page, 9);
  assert.equal(await saved(page, 'Save as CSV'), '\uFEFF' + command(RAFT, ...ELECTION));
  assert.equal(await saved(page, 'Save as SVG'), command(RAFT, ...ELECTION, '--svg'));
  await page.locator('.sweep-chart').press('End');
  await reads(page, 'Not a valid scenario');
  await page.locator('#sweep-metric').selectOption('leaders');
  await scenarioOf(page, ({ view }) => view?.sweep?.metrics[0] === 'leaders');
  await page.reload();
  await hasStarted(page);
  await complete(page, 9);
  assert.equal(await page.locator('#sweep-metric').inputValue(), 'leaders');
});

test('a second setting gives lines or a heat map, and bad values are explained', async () => {
  const page = await openPage({ path: '?vary=nodes=4,7&seeds=2&metric=answered' });
  await complete(page, 4);
  await enter(page, '#sweep-values-0', '7..4');
  await page.getByRole('alert').filter({ hasText: 'a range must not end below its start' }).waitFor();
  assert.equal(await page.locator('#sweep-values-0').getAttribute('aria-invalid'), 'true');
  await enter(page, '#sweep-values-0', '4..6');
  await complete(page, 6);
  await page.locator('#sweep-field-1').selectOption('clients');
  await enter(page, '#sweep-values-1', '1,3');
  await complete(page, 12);
  await page.locator('.sweep-chart').getByText('10th to 90th percentile').waitFor();
  await page.getByLabel('Heat map').check();
  await becomes(() => page.locator('.sweep-chart').getByText('10th to 90th percentile').count(), 0);
  await page.locator('.sweep-chart').press('Home');
  await reads(page, 'Replicas = 4, Clients = 1.');
  await page.keyboard.press('ArrowUp');
  await reads(page, 'Replicas = 4, Clients = 3. Median 15,');
});

test('a long sweep can be cancelled and continued', async () => {
  const page = await openPage({ path: '?protocol=raft&vary=nodes=21..30&seeds=5000' });
  const done = async () => Number(await page.locator('.sweep-progress progress').getAttribute('value'));
  await page.locator('.sweep-progress progress:not([value="0"])').waitFor();
  await page.locator('.sweep-progress').getByRole('button', { name: 'Cancel' }).click();
  await page.locator('.sweep-progress[data-state=cancelled]').waitFor();
  const before = await done();
  assert.equal((await saved(page, 'Save as CSV')).trim().split('\n').length, before + 1);
  await page.locator('.sweep-progress').getByRole('button', { name: 'Continue' }).click();
  await becomes(async () => await done() > before, true);
});

test('a tap on a phone opens a violating run', async () => {
  const split = '{"clients":2,"script":[{"do":"partition","groups":[[0,1,4],[2,3,5]]}]}';
  const path = command(split, '--vary', 'quorum=2,3', '--seeds', '2', '--metric', 'violations', '--link').trim();
  const page = await openPage({ path, width: 390, height: 844, touch: true });
  await complete(page, 4);
  await fitsSideways(page);
  await page.locator('.sweep-chart').tap({ position: { x: 50, y: 120 } });
  await scenarioOf(page, ({ quorum }) => quorum === 2);
  await page.locator('.sweep-return', { hasText: 'seed 1' }).waitFor();
});

test('a sweep runs in a frame, with and without workers', async () => {
  const fragment = command(RAFT, ...ELECTION, '--link').trim();
  const page = await openHost(`<iframe title="Sweep" src="{page}?embed=1${fragment}" width="640" height="400"></iframe>`);
  await complete(page.frameLocator('iframe'), 9);
  await page.addInitScript(() => { Reflect.deleteProperty(globalThis, 'Worker'); });
  await page.reload();
  await complete(page.frameLocator('iframe'), 9);
});

test('link parameters are fields, and a title reaches the chart, the address and the slide', async () => {
  const page = await openPage({ path: '?vary=n=4,7&vary=loss=0,5&seeds=2' });
  await complete(page, 8);
  assert.deepEqual(await page.locator('[id^=sweep-field] option:checked').allTextContents(), ['Replicas', 'Message loss (%)']);
  await enter(page, '#sweep-title', 'Cost <b>');
  await page.locator('.sweep-chart').getByText('Cost <b>').waitFor();
  await scenarioOf(page, ({ view }) => view?.sweep?.title === 'Cost <b>');
  const flags = ['--vary', 'n=4,7', '--vary', 'loss=0,5', '--seeds', '2', '--title', 'Cost <b>', '--svg', '--size', 'slide'];
  assert.equal(await saved(page, 'Save for a slide'), command('{}', ...flags));
});
