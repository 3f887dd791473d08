// What version 0.7.1 left in local storage still opens. Never change these keys and values.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { theSite } from './chromium.mjs';
import { becomes, openPage } from './harness.mjs';
import { linkTo } from './scenarios.mjs';

async function openWith(stored, path = '') {
  const { origin } = await theSite();
  const localStorage = Object.entries(stored).map(([name, value]) => ({ name, value }));
  return openPage({ path, calm: true, storageState: { cookies: [], origins: [{ origin, localStorage }] } });
}

for (const [side, tab, bottom, choice] of [
  ['setup', 'Settings', 'ledger', 'Table of replica logs'],
  ['break', 'Faults', 'hidden', 'No diagram'],
  ['story', 'Event log', 'chart-1', 'Consistency'],
  ['inspect', 'Inspect', 'spacetime', 'Space-time diagram'],
  ['gallery', 'Scenarios', 'unknown', 'Space-time diagram'],
]) {
  test(`the saved panels "${side}" and "${bottom}" open`, async () => {
    const page = await openWith({ 'quorumscope-panel': side, 'quorumscope-view-pbft': bottom });
    assert.equal(await page.locator('.side [aria-selected="true"]').innerText(), tab);
    assert.equal(await page.locator('#bottom-panel :checked').innerText(), choice);
  });
}

test('a saved draft opens with the program that it began as', async () => {
  const drafts = '[{"files":[["main.js","// edited"]],"origin":"5d190cb73a76567e","running":"","lesson":null,"edited_ms":1767225600000}]';
  const page = await openWith({ 'quorumscope.program-drafts.v1': drafts }, linkTo({ protocol: 'own', code: 'starter' }));
  await becomes(() => page.locator('.cm-line').innerText(), '// edited');
});
