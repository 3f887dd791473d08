// What the tests of the page are written with: open it, use it, and nothing may go wrong meanwhile.

import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { after, afterEach } from 'node:test';
import { inflateRawSync } from 'node:zlib';
import { closeAll, hasStarted as hasLoaded, newPage, shot, theSite } from './chromium.mjs';
import { acquire, release } from './contexts.mjs';
import { FONTS } from './fonts.mjs';
import { idle, waitAfterActions, withoutWaiting } from './idle.mjs';

export { idle, shot, withoutWaiting };

const AXE = createRequire(import.meta.url).resolve('axe-core/axe.min.js');
const open = new Set();
let font;

/** Opens the page for the running test (options: see `newPage`), and closes it after. */
export async function openPage(options) {
  const page = await newPage({ font, ...options }, acquire);
  open.add(page);
  waitAfterActions(page);
  if (options?.started !== false) await idle(page);
  return page;
}

/**
 * Closes a page before its test ends, so that the next one can reuse its context.
 * @param {import('playwright-core').Page} page
 */
export async function closePage(page) {
  const problems = [...page.problems];
  open.delete(page);
  await release(page.context());
  assert.deepEqual(problems, []);
}

/**
 * Makes a test of fit run once in each of the pinned fonts.
 * @param {(context: import('node:test').TestContext) => Promise<void>} body
 */
export const inEachFont = (body) => async (context) => {
  try {
    for (font of FONTS) {
      await body(context);
      for (const page of open) await closePage(page);
    }
  } catch (error) {
    context.diagnostic(`in the font ${font}`);
    throw error;
  } finally {
    font = undefined;
  }
};

/** Waits until a page or a frame has started and is idle. */
export async function hasStarted(frame) {
  await hasLoaded(frame);
  await idle(frame.page?.() ?? frame);
}

/**
 * Waits until the service worker is active, and has saved the parts that a page has downloaded.
 * @param {import('playwright-core').Page} page
 */
export const hasSavedDownloads = (page) => becomes(() => page.evaluate(async () => {
  if (!navigator.serviceWorker.controller) return 'no service worker';
  const parts = performance.getEntriesByType('resource').filter(({ name }) => /\/[0-9a-f]{16}\//.test(name));
  return (await Promise.all(parts.map(async ({ name }) => (await caches.match(name) ? [] : name)))).flat().join();
}), '');

/** Slows the page's processor by a factor. */
export async function slowDown(page, rate) {
  const session = await page.context().newCDPSession(page);
  await session.send('Emulation.setCPUThrottlingRate', { rate });
}

/** Opens a page of another site that holds `body`, where `{page}` stands for our address. */
export async function openHost(body, options = {}) {
  const { origin, foreign, below, pages } = await theSite();
  const head = '<!doctype html><html lang="en"><title>A host</title><link rel="icon" href="data:,">';
  pages.set('/host', head + body.replaceAll('{page}', origin + below));
  return openPage({ ...options, url: `${foreign}/host`, started: false });
}

/** The scenario in the page's address, once it is one that `fits`. */
export async function scenarioOf(page, fits = () => true) {
  let found;
  await becomes(async () => {
    // An address with parameters has its packed form in the history entry.
    const link = await page.evaluate(() => location.hash || JSON.parse(history.state)?.explore);
    const [, code] = /^#s=1\.([^&]+)/.exec(link) ?? [];
    found = code && JSON.parse(inflateRawSync(Buffer.from(code, 'base64url')));
    return found !== undefined && Boolean(fits(found));
  }, true, 'the scenario in the address');
  return found;
}

/** Waits until a frame has been painted so many times. */
export const painted = (frame, times) => frame.evaluate(async (count) => {
  for (let n = 0; n < count; n += 1) await new Promise(requestAnimationFrame);
}, times);

/**
 * Fails unless `read` gives `wanted` within ten seconds. What a key or a click
 * changes may show a moment later: long work is done in pieces between frames.
 */
export async function becomes(read, wanted, what) {
  const until = performance.now() + 10_000;
  let found = await read();
  while (found !== wanted && performance.now() < until) {
    await new Promise((resolve) => { setTimeout(resolve, 20); });
    found = await read();
  }
  assert.equal(found, wanted, what ?? `${found} is not ${wanted}`);
}

/** Fails with a line for each rule of accessibility that the page breaks, or its parts that match a selector. */
export async function accessible(page, selector) {
  if (!await page.evaluate(() => 'axe' in globalThis)) await page.evaluate(await readFile(AXE, 'utf8'));
  const run = async (part) => (await globalThis.axe.run(part ?? document, { resultTypes: ['violations'] })).violations;
  const violations = await page.evaluate(run, selector);
  const lines = violations.map(({ id, help, nodes }) => {
    const places = nodes.map(({ target }) => target.join(' ')).join(', ');
    return `${id}: ${help} (${places})`;
  });
  assert.deepEqual(lines, []);
}

/** Fails if the page is wider than its window: it must never scroll sideways. */
export async function fitsSideways(page) {
  const [wide, seen] = await page.evaluate(() => {
    const { scrollWidth, clientWidth } = document.documentElement;
    return [scrollWidth, clientWidth];
  });
  assert.ok(wide <= seen, `the page is ${wide} px wide in a window of ${seen} px`);
}

afterEach(async () => {
  const pages = [...open];
  open.clear();
  const problems = pages.flatMap((page) => page.problems);
  for (const page of pages) await release(page.context());
  assert.deepEqual(problems, []);
});

after(closeAll);
