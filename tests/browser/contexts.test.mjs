// A reused context carries nothing from one page to the next.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { closePage, openHost } from './harness.mjs';

const FRAME = '<iframe title="The site" src="{page}icon.svg"></iframe>';
const inFrames = (page, read) => Promise.all(page.frames().map((frame) => frame.evaluate(read)));

test('storage and emulation are reset, also for what a page stores as it closes', async () => {
  const first = await openHost(FRAME, { dark: true, width: 400 });
  await inFrames(first, () => {
    localStorage.early = sessionStorage.early = 'kept';
    addEventListener('pagehide', () => { localStorage.late = 'kept'; });
  });
  await closePage(first);
  const second = await openHost(FRAME);
  assert.ok(second.context() === first.context());
  assert.deepEqual(await inFrames(second, () => Object.keys({ ...localStorage, ...sessionStorage })), [[], []]);
  assert.deepEqual(await second.evaluate(() => [innerWidth, matchMedia('(prefers-color-scheme: dark)').matches]), [1280, false]);
});

test('a context that is in use or was changed is not reused', async () => {
  const [first, second] = [await openHost(''), await openHost('')];
  assert.ok(first.context() !== second.context());
  await first.context().setOffline(true);
  await closePage(first);
  assert.equal(await (await openHost('')).evaluate(() => navigator.onLine), true);
});
