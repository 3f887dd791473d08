// The worker module has all systems, so only what needs them downloads it.

import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { command, showAllFormats } from './controls.mjs';
import { openPage } from './harness.mjs';

test('a QR code, the editor and a picture need no worker module, and an export of the run does', async () => {
  const page = await openPage({ fresh: true, path: '?autoplay=0' });
  let isRequested = false;
  page.on('request', (request) => { isRequested ||= request.url().endsWith('/worker_bg.wasm'); });
  /** @param {RegExp} name */
  const save = (name) => Promise.all([page.waitForEvent('download'), page.getByRole('button', { name }).click()]);

  await page.getByRole('button', { name: 'Share', exact: true }).click();
  await page.getByRole('button', { name: 'QR code' }).click();
  await page.getByRole('img', { name: 'QR code of the link' }).waitFor();
  await page.keyboard.press('Escape');

  await command(page, 'Edit scenario');
  await page.getByRole('tab', { name: 'Source' }).click();
  await page.getByRole('textbox', { name: 'Scenario as YAML or JSON' }).fill('protocol: Raft\nnodes: many\n');
  await page.locator('#editor-check .invalid', { hasText: 'nodes' }).waitFor();
  await page.getByRole('textbox', { name: 'Scenario as YAML or JSON' }).fill('nodes: 3\nattacker_percent: 30\n');
  await page.locator('#editor-check .invalid', { hasText: 'with the protocol "nakamoto"' }).waitFor();
  await save(/^Download/);
  await page.keyboard.press('Escape');

  await command(page, 'Files: save, open');
  await save(/^Stage \(PNG\)/);
  assert.equal(isRequested, false);
  await showAllFormats(page);
  const [table] = await save(/^Events \(CSV\)/);
  assert.match(await readFile(await table.path(), 'utf8'), /^\uFEFF\w+,/);
  assert.equal(isRequested, true);
});
