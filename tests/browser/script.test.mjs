// A script that names the leader, writes a value or does nothing, as the page shows it.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { deflateRawSync } from 'node:zlib';
import { openPanel } from './controls.mjs';
import { openPage, scenarioOf } from './harness.mjs';

/**
 * Opens a scenario from its link, paused at a moment.
 * @param {object} scenario
 * @param {number} ms
 */
function openAt(scenario, ms) {
  const code = deflateRawSync(JSON.stringify({ ...scenario, moment_ms: ms })).toString('base64url');
  return openPage({ path: `?autoplay=0#s=1.${code}` });
}

test('the leader is named once its isolation has begun, and stays a word in the link', async () => {
  const script = [
    { at_ms: 2000, do: 'isolate', node: 'leader', until_ms: 5000 },
    { at_ms: 6000, do: 'crash', node: 'leader' },
  ];
  const page = await openAt({ protocol: 'raft', script }, 2000);
  await openPanel(page, 'Faults');
  const list = page.getByRole('list', { name: 'Faults in this run' });
  await list.getByText('The leader (server 4) is cut off from all other nodes.').waitFor();
  await list.getByText('The leader crashes. Not yet.').waitFor();
  await page.getByRole('slider', { name: 'The leader (server 4) is cut off from all other nodes.' }).waitFor();
  await page.getByRole('slider', { name: 'The leader crashes.', exact: true }).waitFor();
  await page.locator('[data-fault="write"]').click();
  await page.getByLabel('Key', { exact: true }).fill('y');
  await page.getByLabel('Value', { exact: true }).fill('apple');
  await page.getByRole('button', { name: /^Apply now/ }).click();
  await list.getByText('The first client sends a write of "apple" to y.').waitFor();
  const linked = await scenarioOf(page, (found) => found.script.length === 3);
  assert.deepEqual(linked.script.slice(0, 2), script);
});

test('an action of an opened scenario that does nothing has a warning', async () => {
  const script = [{ at_ms: 100, do: 'cut', from: 0, to: 1 }, { at_ms: 30000, do: 'crash', node: 'R1' }];
  const page = await openAt({ protocol: 'store', script }, 100);
  await page.locator('.caption .effect').getByText(/it affected no message/).waitFor();
  assert.equal((await page.locator('.caption').innerText()).match(/link from replica 0/g)?.length, 1, 'the caption names the action once');
  await openPanel(page, 'Faults');
  const list = page.getByRole('list', { name: 'Faults in this run' });
  await list.getByText('No effect: it affected no message.').waitFor();
  await list.getByText('No effect: the run ends before it').waitFor();
});
