// Two runs side by side: one clock, one hand, and what differs is said.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { command } from './controls.mjs';
import { openPage } from './harness.mjs';

const other = (page) => page.getByRole('region', { name: 'The second run' });
const table = (page) => page.getByRole('region', { name: 'How the two runs compare so far' });

test('what is done to one run happens in the other, too, at the same instant', async () => {
  const page = await openPage({ path: '?beside=nodes:7&autoplay=0&t=0.7', calm: true });
  await other(page).getByRole('img', { name: /^7 replicas\. 7 replicas in a ring, and/ }).waitFor();
  await page.getByRole('button', { name: 'Crash the primary' }).first().click();
  await other(page).getByRole('img', { name: /1 of them down/ }).waitFor();
  await command(page, 'To the end', 'playback-options');
  await other(page).getByText(/^5 of 5 answered/).waitFor();
  await command(page, 'Undo');
  await other(page).getByRole('img', { name: /^7 replicas\. 7 replicas in a ring, and/ }).waitFor();
});

test('another system is chosen, compared, and comes back with the link', async () => {
  const page = await openPage({ path: '?traitors=1&behaviour=lying-state&autoplay=0' });
  await command(page, 'Side by side');
  await page.getByLabel('Compare with').selectOption({ label: 'Raft consensus' });
  await table(page).getByText('Left out:').waitFor();
  await command(page, 'To the end', 'playback-options');
  await table(page).getByRole('row', { name: /^Answered 5 of 5 5 of 5/ }).waitFor();
  await page.waitForURL(/[?&#].*v=|#s=/);
  await page.reload();
  await other(page).getByRole('img', { name: /^Raft/ }).waitFor();
  await command(page, 'Side by side');
  await page.getByLabel('Compare with').selectOption('');
  await other(page).waitFor({ state: 'hidden' });
});

test('a frame has both', async () => {
  const page = await openPage({ path: '?embed=1&beside=raft&autoplay=0', width: 640, height: 400 });
  await other(page).waitFor();
});

test('another system beside has a legend of its own, and the same system needs none', async () => {
  const page = await openPage({ path: '?beside=raft&autoplay=0&t=0.7' });
  const legend = page.getByRole('region', { name: /^Raft consensus: Message types/ });
  assert.match(await legend.innerText(), /append/i);
  const same = await openPage({ path: '?beside=quorum:4&autoplay=0' });
  await same.getByRole('region', { name: 'The second run' }).waitFor();
  assert.equal(await same.getByRole('region', { name: /Message types/ }).count(), 1);
});
