// The page and the visitor both change the address.

import { test } from 'node:test';
import { openPage, scenarioOf } from './harness.mjs';

test('a new fragment wins over a write of the address that comes before its event', async () => {
  const other = await openPage({ path: '?n=7&autoplay=0' });
  await other.keyboard.press('ArrowRight');
  await scenarioOf(other);
  const page = await openPage({ path: '?autoplay=0' });
  await page.evaluate((hash) => {
    const before = location.href;
    location.hash = hash;
    history.replaceState(null, '', before);
  }, new URL(other.url()).hash);
  await page.getByText('n = 7 tolerates 2 traitors').waitFor();
});
