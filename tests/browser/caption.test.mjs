// The caption agrees with the stage and the clock.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { becomes, inEachFont, openPage } from './harness.mjs';
import { linkTo } from './scenarios.mjs';

test('before the first timeout, the caption claims no messages', async () => {
  const page = await openPage({ calm: true });
  await page.locator('.head .system').click();
  await page.getByRole('button', { name: 'Raft consensus' }).click();
  await becomes(() => page.locator('.caption .says').innerText(), 'No message is in flight.');
});

test('a late event has its time in seconds, like the clock', async () => {
  const page = await openPage({ calm: true, path: linkTo({ until_ms: 30_000, script: [{ at_ms: 20_000, do: 'crash', node: 3 }] }) });
  await page.keyboard.press('End');
  await becomes(() => page.locator('.caption .says').innerText(), 'All 5 requests were answered. Replica 3 crashed at 20 s.');
  assert.equal(await page.locator('.caption .when').innerText(), '20 s');
});

test('on a phone, the caption of a violation is whole', inEachFont(async () => {
  const page = await openPage({ calm: true, path: '?autoplay=0&preset=two-of-four', width: 320, height: 640 });
  await page.keyboard.press('End');
  await page.getByRole('button', { name: /^Agreement violated at/ }).click();
  await page.locator('.caption.bad').getByText(/tolerate only one traitor.* executes m\d/).waitFor();
  assert.ok(await page.locator('.caption .says').evaluate((says) => says.scrollHeight <= says.clientHeight + 1));
}));
