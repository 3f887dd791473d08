// Systems come when they are asked for: what runs one at first, what else there is to see of it soon after.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { openPanel } from './controls.mjs';
import { openPage } from './harness.mjs';
import { SPLIT_ONLY } from './split.mjs';

/** Which parts of the program were fetched whole, by their names. */
const fetched = (page) => page.evaluate(() => {
  const files = performance.getEntriesByType('resource').map(({ name }) => name.split('/').pop());
  const came = ([, needs]) => needs.every((file) => files.includes(file));
  return Object.entries(globalThis.quorumscope.needs).filter(came).map(([part]) => part);
});

/** The prepared runs that the gallery offers, once there are any. */
async function gallery(page) {
  await openPanel(page, 'Scenarios');
  await page.locator('.card.run').first().waitFor();
  return page.locator('.card.run');
}

test('another system is fetched only when it is chosen, and measures what it is about', SPLIT_ONLY, async () => {
  const page = await openPage({ calm: true, fresh: true });
  const parts = await fetched(page);
  assert.ok(parts.includes('outcome') && !parts.includes('service'), parts.join(', '));

  await openPanel(page, 'Settings');
  await page.getByRole('combobox', { name: 'System' }).selectOption('service');
  await page.getByLabel('Servers', { exact: true }).waitFor();
  await page.getByRole('row', { name: /^Server availability/ }).waitFor();
});

test('another system is fetched by its name in the address, and its gallery follows', async () => {
  const page = await openPage({ path: '?protocol=service&autoplay=0' });
  await page.getByLabel('Servers', { exact: true }).waitFor();
  const cards = await gallery(page);
  assert.ok(await cards.count() > 10);
  await cards.first().click();
  await page.locator('.card.run[aria-pressed="true"]').waitFor();
});

test('twelve scenarios are listed at first, and the keyboard and the search reach the others', async () => {
  const page = await openPage({ path: '?autoplay=0' });
  const cards = await gallery(page);
  assert.equal(await cards.count(), 12);
  const search = page.getByRole('searchbox', { name: 'Search scenarios' });
  await search.fill('replay attack');
  await cards.filter({ hasText: 'A replay attack' }).waitFor();
  await search.fill('');

  const more = page.getByText(/^More scenarios \(\d+\)$/);
  const hidden = Number(/\d+/.exec(await more.innerText())[0]);
  await cards.last().focus();
  for (const key of ['Tab', 'Enter']) await page.keyboard.press(key);
  await cards.nth(12).waitFor();
  assert.equal(await cards.count(), 12 + hidden);
  for (const key of ['Tab', 'Enter']) await page.keyboard.press(key);
  await page.locator('.more-scenarios .card.run[aria-pressed="true"]:focus').waitFor();
});

test('a prepared run of another system opens by its name', async () => {
  const page = await openPage({ path: '?preset=one-door&autoplay=0' });
  await page.getByLabel('Servers', { exact: true }).waitFor();
  await openPanel(page, 'Scenarios');
  await page.getByText('Watch for:').waitFor();
});
