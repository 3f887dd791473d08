// Another system is a click away, and its charts are read by hand, by keyboard and as a table.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { command, showBelow } from './controls.mjs';
import { accessible, becomes, fitsSideways, openPage } from './harness.mjs';

test('a newcomer chooses a system and reads its charts by keyboard', async () => {
  const page = await openPage({ calm: true });
  await page.getByRole('button', { name: 'PBFT' }).click();
  const systems = page.getByRole('dialog', { name: 'Choose a system' });
  await accessible(page, 'dialog[open]');
  await systems.getByRole('button', { name: /^Load balancing and scaling/ }).click();
  await showBelow(page, 'Load');
  await command(page, 'To the end', 'playback-options');
  await page.locator('.clock b').getByText('9000.0 ms').waitFor();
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

test('a press on the curve moves the slider, and the move reports its gain and its price', async () => {
  const page = await openPage({ calm: true });
  await page.getByRole('button', { name: 'PBFT' }).click();
  await page.getByRole('dialog', { name: 'Choose a system' }).getByRole('button', { name: /^Load balancing and scaling/ }).click();
  const curve = page.locator('.chart canvas');
  const servers = () => page.getByRole('textbox', { name: 'Servers' }).inputValue();
  await page.locator('.chart .asks').getByText(/Failed requests.+Servers/).waitFor();
  await page.getByText('As a table').click();
  await becomes(() => page.locator('.chart tbody tr').count(), 8);
  await page.getByText('As a table').click();
  const { width, height } = await curve.boundingBox();
  await curve.click({ position: { x: width * 0.4, y: height / 2 } });
  await becomes(servers, '3');
  await page.locator('.what-changed').getByText(/Failed requests: 0, was [1-9]\d+ · Cores to pay for: 3, was 1/).waitFor();
  await accessible(page);

  await page.waitForURL(/n=3/);
  await page.reload();
  await becomes(servers, '3');
  await page.getByRole('slider', { name: /^Cores/ }).press('ArrowRight');
  await page.locator('.chart .asks').getByText(/Failed requests.+Cores/).waitFor();
});
