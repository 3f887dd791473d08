// Another system is a click away, and its charts are read by hand, by keyboard and as a table.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { command, showBelow } from './controls.mjs';
import { accessible, fitsSideways, openPage } from './harness.mjs';

test('a newcomer chooses a system and reads its charts by keyboard', async () => {
  const page = await openPage({ calm: true });
  await page.getByRole('button', { name: 'PBFT' }).click();
  const systems = page.getByRole('dialog', { name: 'Choose a system' });
  await accessible(page, 'dialog[open]');
  await systems.getByRole('button', { name: /^Load balancing and scaling/ }).click();
  await showBelow(page, 'Load');
  await command(page, 'To the end', 'playback-options');
  await page.locator('.clock b').getByText(/^1\d\.\d+ s$/).waitFor();
  const chart = page.locator('.chart canvas');
  await chart.focus();
  await page.keyboard.press('ArrowRight');
  await page.keyboard.press('ArrowRight');
  await page.locator('.chart output').getByText(/^time [\d.]+ ms: offered [\d.]+/).waitFor();
  await page.getByText('As a table').click();
  await page.getByRole('columnheader', { name: 'goodput, /s' }).waitFor();
  await accessible(page);
});

test('every chart of Hadoop fits a phone and says what it shows', async () => {
  const page = await openPage({ path: '?protocol=hadoop&autoplay=0', width: 390, height: 844, touch: true, dark: true });
  await page.keyboard.press('End');
  for (const [name, says] of [
    ['Blocks', /\d+ blocks, each with 3 live replicas/],
    ['Tasks', /^0 tasks are running/],
    ['Shuffle', /16 of 16 map output partitions have been fetched/],
    ['Word counts', /All counts are correct/],
  ]) {
    await showBelow(page, name);
    await page.locator('.chart .asks').getByText(says).waitFor();
    await fitsSideways(page);
  }
  await accessible(page);
  assert.match(await page.locator('.chart canvas').getAttribute('aria-label'), /All counts/);
});
