// The live tally loads with a system that votes, and follows the selection.

import { test } from 'node:test';
import { openPage } from './harness.mjs';

test('the tally has the votes cast, and then those of the selected node', async () => {
  const page = await openPage({ path: '?protocol=paxos&n=16&t=0.06&autoplay=0', fresh: true });
  const told = (/** @type {RegExp} */ text) => page.getByLabel(text).or(page.getByText(text)).first().waitFor({ state: 'attached' });
  await told(/Promises so far, quorum 9 of 16; \(1, P16\): 16 votes/);
  await page.getByRole('button', { name: /^Acceptor 2\./ }).first().press('Enter');
  await told(/Promises counted by A2, quorum 9 of 16/);
});
