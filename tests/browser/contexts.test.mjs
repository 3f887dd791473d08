// A reused context carries nothing from one page to the next.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { theSite } from './chromium.mjs';
import { closePage, openHost, openPage } from './harness.mjs';

const FRAME = '<iframe title="The site" src="{page}icon.svg"></iframe>';

/** A blank page of the site's own origin. */
async function openOwn(options) {
  const { origin, pages } = await theSite();
  pages.set('/blank', '<!doctype html><link rel="icon" href="data:,">');
  return openPage({ ...options, url: `${origin}/blank`, started: false });
}

/** The frames that may store. A browser that blocks third-party cookies refuses a frame of another site. */
async function framesWithStorage(page) {
  const frames = [page.mainFrame()];
  for (const frame of page.mainFrame().childFrames()) {
    const refusal = await frame.evaluate(() => {
      try {
        return void localStorage.length;
      } catch (error) {
        return error.name;
      }
    });
    if (refusal !== 'SecurityError') frames.push(frame);
  }
  return frames;
}

for (const [place, open] of [['the site', openOwn], ['a host and its frame', (options) => openHost(FRAME, options)]]) {
  test(`storage and emulation of ${place} are reset, also for what a page stores as it closes`, async () => {
    const first = await open({ dark: true, width: 400 });
    for (const frame of await framesWithStorage(first)) {
      await frame.evaluate(() => {
        localStorage.early = sessionStorage.early = 'kept';
        addEventListener('pagehide', () => { localStorage.late = 'kept'; });
      });
    }
    await closePage(first);
    const second = await open();
    assert.ok(second.context() === first.context());
    for (const frame of await framesWithStorage(second)) {
      assert.deepEqual(await frame.evaluate(() => Object.keys({ ...localStorage, ...sessionStorage })), []);
    }
    assert.deepEqual(await second.evaluate(() => [innerWidth, matchMedia('(prefers-color-scheme: dark)').matches]), [1280, false]);
  });
}

test('a context that is in use or was changed is not reused', async () => {
  const [first, second] = [await openHost(''), await openHost('')];
  assert.ok(first.context() !== second.context());
  await first.context().setOffline(true);
  await closePage(first);
  assert.equal(await (await openHost('')).evaluate(() => navigator.onLine), true);
});
