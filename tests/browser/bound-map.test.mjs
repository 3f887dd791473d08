// The view "Which n and f work?": it fills from real runs, follows the settings, and plays a cell's worst run.

import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { command } from './controls.mjs';
import { accessible, becomes, fitsSideways, openPage, scenarioOf } from './harness.mjs';

const TITLE = 'Which n and f work?';

const cell = (page, n, f) => page.locator(`#map-${n}-${f}`);
const marked = (page, n, f, mark) => page.locator(`#map-${n}-${f}[data-mark="${mark}"]`).waitFor();
const button = (page, name) => page.getByRole('button', { name, exact: true });
const complete = (page) => page.locator('.map-progress[data-state=done]').waitFor({ state: 'attached' });

test('the line about 3f + 1 opens the map beside the sliders, a cell plays its worst run, and the map follows the quorum', async () => {
  const page = await openPage({ path: '?autoplay=0' });
  await page.locator('.bound').getByRole('button', { name: TITLE }).click();
  await complete(page);
  assert.equal(await page.locator('.map-plot [aria-current]').getAttribute('id'), 'map-4-0');
  assert.equal(await cell(page, 7, 2).getAttribute('aria-label'), 'n = 7, f = 2: within the bound. Faults tolerated.');
  assert.match(await page.locator('.map-legend').innerText(), /n ≥ 3f \+ 1/);
  for (const part of ['.map-plot', '#traitors']) {
    const { y, height } = await page.locator(part).boundingBox();
    assert.ok(y >= 0 && y + height <= page.viewportSize().height, part);
  }
  await accessible(page);

  await cell(page, 4, 0).focus();
  await page.keyboard.press('ArrowUp');
  await page.keyboard.press('ArrowUp');
  assert.match(await page.locator('.map-reading').innerText(), /^n = 4, f = 2: beyond the bound.*Agreement violated.*No quorum/s);
  await page.keyboard.press('Enter');
  await scenarioOf(page, ({ script }) => script?.filter((it) => it.behaviour === 'two-faced').length === 2);
  await page.locator('#map-4-2[aria-current]:focus').waitFor();
  await page.keyboard.press('ControlOrMeta+z');
  await becomes(() => page.locator('#traitors').inputValue(), '0');

  await button(page, 'Messages per response').click();
  await becomes(async () => /^\d+$/.test(await cell(page, 4, 1).innerText()), true);
  assert.equal(await cell(page, 4, 2).locator('svg').count(), 1, 'a cell that fails keeps its sign');
  assert.match(await page.locator('.map-subject').innerText(), /^Messages per response .* under the attack “/);
  const saved = page.waitForEvent('download');
  await button(page, 'Save as CSV').click();
  assert.match(await readFile(await (await saved).path(), 'utf8'), /^\uFEFFn,f,behaviour,seed,messages_per_answer,/);

  await button(page, 'Decrease Quorum').click();
  await marked(page, 4, 1, 'violated');
});

test('on a phone, signatures move the bound of the generals, and a tap plays a cell', async () => {
  const page = await openPage({ path: '?protocol=generals&autoplay=0', width: 390, height: 844, touch: true });
  await command(page, TITLE);
  await marked(page, 3, 1, 'violated');
  await page.locator('.bound-map').getByRole('button', { name: 'Signed messages (SM)' }).tap();
  await marked(page, 3, 1, 'tolerated');
  await complete(page);
  assert.match(await page.locator('.map-legend').innerText(), /n ≥ f \+ 2/);
  await accessible(page);
  await fitsSideways(page);
  await cell(page, 5, 3).tap();
  await scenarioOf(page, ({ nodes, settings }) => nodes === 5 && settings.algorithm === 'sm' && settings.m === 3);
});

test('an exercise and a locked page withhold the map', async () => {
  for (const query of ['reveal=0', 'editable=0']) {
    const page = await openPage({ path: `?n=4&f=1&autoplay=0&view=bound&${query}` });
    await page.locator('.bound-map.withheld').waitFor();
    await page.keyboard.press('/');
    await page.locator('.search input').fill(TITLE);
    assert.equal(await button(page, TITLE).count(), 0, query);
  }
});

test('as a figure, the map gains a row with each step, and the audit a message', async () => {
  for (const [path, point, first] of [
    ['?preset=normal-case&figure=n:2..10,f:0..3&view=bound', 'exactly where n ≥ 3f + 1', 'no traitor'],
    ['?preset=two-faced-held&figure=none&view=audit', 'Its own signatures prove', 'a message from replica 0'],
  ]) {
    const page = await openPage({ path, width: 360, height: 400 });
    await page.locator('main[data-drawn="true"]').waitFor();
    await page.locator('.sentence p', { hasText: point }).waitFor();
    await accessible(page);
    const pixels = () => page.locator('.table-figure').evaluate((canvas) => canvas.toDataURL());
    const whole = await pixels();
    await page.getByRole('slider', { name: 'Step' }).press('Home');
    await page.locator('.sentence p', { hasText: first }).waitFor();
    await becomes(async () => await pixels() !== whole, true, path);
  }
});
