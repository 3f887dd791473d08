// The live tally loads with a system that votes, and follows the selection.

import { test } from 'node:test';
import { openPage } from './harness.mjs';

test('the tally has the votes cast, and then those of the selected node', async () => {
  const page = await openPage({ path: '?protocol=paxos&n=16&t=0.03&autoplay=0', fresh: true });
  const told = (/** @type {RegExp} */ text) => page.getByLabel(text).or(page.getByText(text)).first().waitFor({ state: 'attached' });
  await told(/PREPARE votes cast, quorum 7 of 10; m1: \d+ votes/);
  await page.getByRole('button', { name: /^Replica 2/i }).first().press('Enter');
  await told(/counted by R2, quorum 7 of 10/);
});
