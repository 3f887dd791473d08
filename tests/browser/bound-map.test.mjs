// The map of the bound: it fills from real runs, follows the settings, and plays a cell's worst run.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { command } from './controls.mjs';
import { accessible, becomes, fitsSideways, openPage, scenarioOf } from './harness.mjs';

const cell = (page, n, f) => page.locator(`#map-${n}-${f}`);
const marked = (page, n, f, mark) => page.locator(`#map-${n}-${f}[data-mark="${mark}"]`).waitFor();
const button = (page, name) => page.getByRole('button', { name, exact: true });

test('the menu opens the map of the bound, a cell plays its worst run, and the map follows the quorum', async () => {
  const page = await openPage({ path: '?autoplay=0' });
  await command(page, 'Map of the bound');
  await page.locator('.map-progress[data-state=done]').waitFor();
  assert.equal(await page.locator('.map-plot [aria-current]').getAttribute('id'), 'map-4-0');
  assert.equal(await cell(page, 7, 2).getAttribute('aria-label'), 'n = 7, f = 2: within the bound. Faults tolerated.');
  assert.match(await page.locator('.map-legend').innerText(), /n ≥ 3f \+ 1/);
  await accessible(page);

  await cell(page, 4, 0).focus();
  await page.keyboard.press('ArrowUp');
  await page.keyboard.press('ArrowUp');
  assert.match(await page.locator('.map-reading').innerText(), /^n = 4, f = 2: beyond the bound.*Agreement violated.*No quorum/s);
  await page.keyboard.press('Enter');
  await scenarioOf(page, ({ script }) => script?.filter((it) => it.behaviour === 'two-faced').length === 2);
  await page.keyboard.press('End');
  await page.locator('.violation').waitFor();
  await page.keyboard.press('ControlOrMeta+z');
  await becomes(() => page.locator('#traitors').inputValue(), '0');

  await command(page, 'Map of the bound');
  assert.equal(await cell(page, 4, 1).getAttribute('data-mark'), 'tolerated');
  await button(page, 'Decrease Quorum').click();
  await marked(page, 4, 1, 'violated');
});

test('on a phone, signatures move the bound of the generals, and a tap plays a cell', async () => {
  const page = await openPage({ path: '?protocol=generals&autoplay=0', width: 390, height: 844, touch: true });
  await command(page, 'Map of the bound');
  await marked(page, 3, 1, 'violated');
  await button(page, 'Signed messages (SM)').tap();
  await page.locator('.map-progress[data-state=done]').waitFor();
  await marked(page, 3, 1, 'tolerated');
  assert.match(await page.locator('.map-legend').innerText(), /n ≥ f \+ 2/);
  await accessible(page);
  await fitsSideways(page);
  await cell(page, 5, 3).tap();
  await scenarioOf(page, ({ nodes, settings }) => nodes === 5 && settings.algorithm === 'sm' && settings.m === 3);
});

test('an exercise and a locked page offer no map', async () => {
  for (const query of ['reveal=0', 'editable=0']) {
    const page = await openPage({ path: `?n=4&f=1&autoplay=0&${query}` });
    await page.keyboard.press('/');
    await page.locator('.search input').fill('Map of the bound');
    assert.equal(await button(page, 'Map of the bound').count(), 0, query);
  }
});
