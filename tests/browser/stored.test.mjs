// What version 0.7.1 left in local storage still opens. Never change these keys and values.

import { test } from 'node:test';
import { theSite } from './chromium.mjs';
import { becomes, openPage } from './harness.mjs';
import { linkTo } from './scenarios.mjs';

async function openWith(stored, path = '') {
  const { origin } = await theSite();
  const localStorage = Object.entries(stored).map(([name, value]) => ({ name, value }));
  return openPage({ path, calm: true, storageState: { cookies: [], origins: [{ origin, localStorage }] } });
}

test('a saved draft opens with the program that it began as', async () => {
  const drafts = '[{"files":[["main.js","// edited"]],"origin":"5d190cb73a76567e","running":"","lesson":null,"edited_ms":1767225600000}]';
  const page = await openWith({ 'quorumscope.program-drafts.v1': drafts }, linkTo({ protocol: 'own', code: 'starter' }));
  await becomes(() => page.locator('.cm-line').innerText(), '// edited');
});
