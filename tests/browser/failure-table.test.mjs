// The table of failure models: its ways in, its rows, its second column and its files.

import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { openPanel } from './controls.mjs';
import { accessible, becomes, fitsSideways, idle, openPage, scenarioOf } from './harness.mjs';

const row = (page, name) => page.locator(`tr[data-failure="${name}"]`);
const results = (page, name) => row(page, name).locator('.result').allInnerTexts();
const complete = (page) => page.locator('.failure-table[aria-busy=false] table').waitFor();
const button = (page, name) => page.getByRole('button', { name, exact: true });

test('Faults leads to the table, a key plays a row, and a reload keeps the row and the node', async () => {
  const page = await openPage({ path: '?autoplay=0' });
  await openPanel(page, 'Faults');
  await button(page, 'Compare the failure models').click();
  await complete(page);
  assert.equal(await page.locator('th[scope=row]').count(), 10);
  assert.deepEqual(await page.locator('th[scope=rowgroup]').allInnerTexts(), ['The node fails', 'Its network fails']);
  assert.match((await results(page, 'timing'))[0], /Replaced, though alive/);
  assert.match(await row(page, 'partition').getByRole('cell').first().textContent(), /like a crash until/);
  await accessible(page);

  await page.getByLabel('Who fails').selectOption({ label: 'Replica 2' });
  await complete(page);
  assert.match((await results(page, 'fail-stop'))[0], /Tolerated/);
  await row(page, 'fail-stop').getByRole('button').focus();
  await page.keyboard.press('Enter');
  await scenarioOf(page, ({ script }) => script?.[0].do === 'crash' && script[0].node === 2);
  await page.reload();
  await complete(page);
  assert.equal(await page.locator('tr.playing').getAttribute('data-failure'), 'fail-stop');
  assert.equal(await page.locator('.left-out').innerText(), '');
});

test('on a phone, Search leads to the table, and a tap plays a row', async () => {
  const page = await openPage({ path: '?protocol=raft&autoplay=0', width: 390, height: 844, touch: true });
  await page.keyboard.press('/');
  await page.locator('.search input').fill('types of failures');
  await button(page, 'Failure models').tap();
  await complete(page);
  await fitsSideways(page);
  await accessible(page);
  await row(page, 'byzantine').locator('.result').tap();
  await scenarioOf(page, ({ script }) => script?.[0].do === 'corrupt');
  await becomes(() => page.locator('tr.playing').getAttribute('data-failure'), 'byzantine');
});

test('on a phone, the link opens with both groups of rows in sight, and a tap shows the stage', async () => {
  const page = await openPage({ path: '?view=failures&autoplay=0', width: 390, height: 844, touch: true });
  await complete(page);
  /** @param {import('playwright-core').Locator} part */
  const isInSight = (part) => part.evaluate((element) => {
    const { top, bottom } = element.getBoundingClientRect();
    return top > -1 && bottom < innerHeight + 1;
  });
  await becomes(() => isInSight(page.locator('.failure-table table')), true);
  await row(page, 'partition').locator('.result').tap();
  await becomes(() => isInSight(page.locator('.stages')), true);
});

test('a second system gets a column, which the files have too', async () => {
  const page = await openPage({ path: '?view=failures&beside=raft&autoplay=0' });
  await complete(page);
  const [pbft, raft] = await results(page, 'byzantine');
  assert.match(pbft, /^✓/);
  assert.match(raft, /^✕ Violates/);
  for (const format of ['SVG', 'CSV']) {
    const [download] = await Promise.all([page.waitForEvent('download'), button(page, `Save the table as ${format}`).click()]);
    assert.equal(download.suggestedFilename(), `pbft-failure-models.${format.toLowerCase()}`);
    const file = await readFile(await download.path(), 'utf8');
    // A cell of the figure may take several lines.
    assert.ok(file.replaceAll(/<\/text>\n<text[^>]*>/g, ' ').includes(raft.slice(2)));
    assert.equal(file.startsWith('\uFEFF'), format === 'CSV');
  }
});

test('a frame names the faults that it leaves out, a read-only one plays nothing, and an exercise has no table', async () => {
  const frame = (query) => openPage({ path: `?embed=1&view=stage,failures&preset=crashed-primary${query}`, width: 640, height: 400 });
  const page = await frame('');
  await complete(page);
  assert.match(await page.locator('.left-out').innerText(), /leaves out .*crashes/);
  await fitsSideways(page);
  await row(page, 'timing').getByRole('button').click();
  await becomes(() => page.locator('tr.playing').getAttribute('data-failure'), 'timing');

  const locked = await frame('&editable=0');
  await complete(locked);
  assert.equal(await locked.locator('tr.playable').count(), 0);
  const exercise = await frame('&reveal=0');
  await exercise.locator('.failure-table.concealed').waitFor();
});

test('as a figure, a key adds one row, a switch measures again, and Open leads to the table', async () => {
  const page = await openPage({ path: '?preset=normal-case&figure=n:3..4&view=failures', width: 360, height: 400, dark: true });
  await page.locator('main[data-drawn="true"]').waitFor();
  const picture = page.getByRole('img', { name: /^Failure models/ });
  const says = (words) => page.locator('.sentence p', { hasText: words }).waitFor();
  const pixels = () => picture.evaluate((canvas) => canvas.toDataURL());
  await says('survives 9 of 9 failures');
  await fitsSideways(page);
  await accessible(page);

  await page.getByRole('slider', { name: 'Step' }).press('Home');
  await says('does not fail');
  const first = await pixels();
  await page.keyboard.press('PageDown');
  await says(/^Fail-stop.*New primary/);
  await becomes(async () => await pixels() !== first, true, 'the row is drawn');
  assert.match(await picture.getAttribute('aria-label'), /Crash \(fail-stop\): [^:]*survived: New primary; [\d.]+.s late\.$/);

  await page.getByRole('switch').click();
  await says('every failure but one: Byzantine failure');
  const full = await openPage({ url: await page.getByRole('link').getAttribute('href') });
  await complete(full);
  assert.match((await results(full, 'byzantine'))[0], /^✕ Violates/);
});

test('Share draws the still of that figure, in a page that has not opened the table', async () => {
  const page = await openPage({ path: '?protocol=raft&autoplay=0' });
  for (const name of ['Share', 'Web page']) await button(page, name).click();
  await page.getByLabel('Shows').selectOption({ label: 'Failure models' });
  const snippet = () => page.locator('#share-text[aria-busy=false]').inputValue();
  await becomes(async () => /view="failures".*alt="Failure models: Raft.*but one: Byzantine failure/s.test(await snippet()), true);
});

test('the last step of a chapter has the table, and plays its rows', async () => {
  const page = await openPage({ path: '?chapter=it-stops&step=7' });
  await complete(page);
  await row(page, 'fail-silent').getByRole('button').click();
  await idle(page);
  assert.equal(await page.locator('tr.playing').getAttribute('data-failure'), 'fail-silent');
  assert.match(page.url(), /chapter=it-stops/);
});
