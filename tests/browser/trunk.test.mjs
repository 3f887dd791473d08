// The page that `trunk build` makes is complete. `cargo xtask test trunk` builds it and runs this file.

import assert from 'node:assert/strict';
import { readFile, readdir } from 'node:fs/promises';
import { test } from 'node:test';
import { TARGET } from './built.mjs';
import { theSite } from './chromium.mjs';
import { command } from './controls.mjs';
import { openPage } from './harness.mjs';

const BUILT = new URL('trunk/', TARGET);

/** Opens Trunk's page; the harness fails the test on any missing file or console error. */
async function open(query) {
  const { origin, pages } = await theSite();
  for (const entry of await readdir(BUILT, { withFileTypes: true })) {
    if (entry.isFile()) pages.set(`/trunk/${entry.name}`, await readFile(new URL(entry.name, BUILT)));
  }
  return openPage({ url: `${origin}/trunk/index.html${query}` });
}

test('it exports a run, and imports the export', async () => {
  const page = await open('?protocol=raft&seed=77&autoplay=0');
  await command(page, 'Files: save, open');
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('dialog', { name: 'Files' }).getByRole('button', { name: /^Scenario/ }).click(),
  ]);
  const buffer = await readFile(await download.path());
  assert.equal(JSON.parse(buffer).seed, 77);

  const other = await open('?autoplay=0');
  await command(other, 'Files: save, open');
  await other.locator('#file-in').setInputFiles({ name: 'run.json', mimeType: 'application/json', buffer });
  await other.getByRole('button', { name: /^Server 0/ }).waitFor();
});

test('it speaks German, in the course too', async () => {
  const page = await open('?lang=de&chapter=1');
  await page.getByRole('button', { name: 'Teilen', exact: true }).waitFor();
  assert.match(await page.locator('.lesson').innerText(), /\b(der|die|das)\b/);
});
