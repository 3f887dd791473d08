// A system's own figure arrives with the system, and reaches exports and screen readers.

import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { command, showAllFormats } from './controls.mjs';
import { accessible, openPage } from './harness.mjs';

for (const [preset, second, drawn, spoken] of [
  ['chord-lookup', 0.06, />Fingers of N8</, /path N8, N42, N51, N56/],
  ['mutex-central', 0.03, />Critical section</, /Node 1 is in the critical section/],
  ['election-bully', 0.015, />no leader</, /Nodes 4, 5 and 6 take part in an election/],
  ['gossip-push', 1, />predicted</, /has reached \d+ of 64 nodes/],
  ['nakamoto-double-spend', 0.605, />pays merchant</, /secret branch of M3 is level/],
]) {
  test(`${preset} is illustrated`, async () => {
    const page = await openPage({ path: `?preset=${preset}&t=${second}&autoplay=0` });
    assert.match(await page.locator('.stage').first().ariaSnapshot(), spoken);
    await accessible(page);
    await command(page, 'Files: save, open');
    await showAllFormats(page);
    const download = page.waitForEvent('download');
    await page.getByRole('button', { name: /^Stage \(SVG\)/ }).click();
    assert.match(await readFile(await (await download).path(), 'utf8'), drawn);
  });
}

test('the help explains the shapes of the figure', async () => {
  const page = await openPage({ path: '?preset=nakamoto-fork&autoplay=0' });
  await page.keyboard.press('?');
  await page.getByRole('dialog').getByText('a block that an attacker withholds').waitFor();
  await accessible(page, 'dialog[open]');
});
