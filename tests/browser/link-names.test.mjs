// A link takes the page's words.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { openPage } from './harness.mjs';

test('the name of an algorithm loads its system and its labels', async () => {
  const page = await openPage({ path: '?protocol=3pc&participants=5', calm: true });
  assert.equal(await page.getByRole('button', { name: /^Participant \d/ }).count(), 5);
  assert.equal(await page.getByText('was ignored').count(), 0);
});
