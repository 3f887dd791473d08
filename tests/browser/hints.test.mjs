// Hints that must not repeat themselves.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { openPage } from './harness.mjs';

test('a term that a step defines opens no second definition', async () => {
  const page = await openPage({ path: '?chapter=one-service&step=1' });
  const term = page.locator('.new-terms strong').first();
  await term.waitFor();
  assert.equal(await term.locator('*').count(), 0);
});
