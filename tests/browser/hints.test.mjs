// Notices and hints that must neither mislead nor repeat themselves.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { openPage } from './harness.mjs';

test('a suggestion for a mistyped preset ends with its question mark', async () => {
  const page = await openPage({ path: '?preset=nakamoto-frok&autoplay=0' });
  await page.getByText('"nakamoto-fork"? It was ignored.').first().waitFor();
});

test('the verdict is neutral before the run starts', async () => {
  const page = await openPage({ path: '?autoplay=0' });
  await page.locator('.phase-bar .verdict.open', { hasText: 'No decision' }).waitFor();
});

test('the search finds a command by a two-letter abbreviation', async () => {
  const page = await openPage({ path: '?autoplay=0' });
  await page.getByRole('button', { name: 'Search' }).click();
  await page.locator('dialog[open] input').fill('qr');
  await page.locator('.result').getByRole('button', { name: /Share/ }).waitFor();
});

test('a term that a step defines opens no second definition', async () => {
  const page = await openPage({ path: '?chapter=one-service&step=1' });
  const term = page.locator('.new-terms strong').first();
  await term.waitFor();
  assert.equal(await term.locator('*').count(), 0);
});
