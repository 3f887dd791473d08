// The tally loads with a picture that shows a table of votes.

import { test } from 'node:test';
import { openPage } from './harness.mjs';

test('a figure loads the tally for its table of votes', async () => {
  const page = await openPage({ path: '?preset=paxos-normal&figure&view=votes', fresh: true });
  const text = /so far, quorum 2 of 3; .*: 3 votes \(A0–A2\)/;
  await page.getByLabel(text).or(page.getByText(text)).first().waitFor({ state: 'attached' });
});
