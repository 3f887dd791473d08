// The caption agrees with the stage and the clock.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { becomes, openPage } from './harness.mjs';
import { linkTo } from './scenarios.mjs';

test('before the first timeout, the caption claims no messages', async () => {
  const page = await openPage({ calm: true });
  await page.locator('.head .system').click();
  await page.getByRole('button', { name: 'Raft consensus' }).click();
  await becomes(() => page.locator('.caption .says').innerText(), 'The nodes are waiting.');
});

test('a late event has its time in seconds, like the clock', async () => {
  const page = await openPage({ calm: true, path: linkTo({ until_ms: 30_000, script: [{ at_ms: 20_000, do: 'crash', node: 3 }] }) });
  await page.keyboard.press('End');
  await page.locator('.caption', { hasText: 'crashes' }).waitFor();
  assert.equal(await page.locator('.caption .when').innerText(), '20.00 s');
});
