// The first screen of gossip.

import { test } from 'node:test';
import { openPage, scenarioOf } from './harness.mjs';

test('another data type converts the scripted updates', async () => {
  const page = await openPage({ path: '?preset=gossip-naive-set&autoplay=0' });
  await page.locator('.primary-settings').getByLabel('Data type').selectOption('pn-counter');
  await scenarioOf(page, (it) => it.script.some((action) => action.op === 'decrement'));
});
