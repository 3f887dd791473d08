// Reuses browser contexts. A blank page keeps each one's renderer and compiled wasm; its storage is
// cleared before every use.

/** @import { BrowserContext } from 'playwright-core' */

import { theBrowser, theSite } from './chromium.mjs';

/** The methods whose effects outlast a page. A context is not reused after one of them. */
const LASTING = ['addInitScript', 'close', 'exposeFunction', 'grantPermissions', 'newCDPSession', 'route', 'setOffline'];

/** @type {Map<BrowserContext, { hasTouch: boolean, inUse: boolean, reset: () => Promise<unknown> }>} */
const pool = new Map();

/**
 * A context without stored data, which no other page of the test shares.
 * @param {boolean} hasTouch
 * @returns {Promise<BrowserContext>}
 */
export async function acquire(hasTouch) {
  for (const [context, entry] of pool) {
    if (entry.inUse || entry.hasTouch !== hasTouch) continue;
    entry.inUse = true;
    await entry.reset();
    return context;
  }
  return create(hasTouch);
}

/**
 * Closes a context's pages, and the context too unless it can be reused.
 * @param {BrowserContext} context
 */
export async function release(context) {
  const entry = pool.get(context);
  if (!entry) return context.close();
  context.removeAllListeners('page');
  for (const page of context.pages().slice(1)) await page.close();
  entry.inUse = false;
}

/** @param {boolean} hasTouch */
async function create(hasTouch) {
  const { origin, foreign, pages } = await theSite();
  const context = await (await theBrowser()).newContext({ hasTouch, serviceWorkers: 'block' });
  // With Save-Data, the page loads only the features that the test uses.
  await context.addInitScript(() => Object.defineProperty(navigator.connection, 'saveData', { value: true }));
  const keeper = await context.newPage();
  pages.set('/keeper', '<!doctype html><link rel="icon" href="data:,">');
  await keeper.goto(`${origin}/keeper`);
  const session = await context.newCDPSession(keeper);
  const modules = new Set();
  context.on('request', (request) => {
    if (request.url().startsWith(origin) && request.url().endsWith('.wasm')) modules.add(request.url());
  });
  const reset = async () => {
    // A test may have replaced a file with an answer that never ends.
    await keeper.evaluate(keepCompiled, [...modules].filter((url) => !pages.has(new URL(url).pathname)));
    for (const site of [origin, foreign]) {
      await session.send('Storage.clearDataForOrigin', { origin: site, storageTypes: 'cookies,local_storage,indexeddb,cache_storage' });
    }
  };
  pool.set(context, { hasTouch, inUse: true, reset });
  for (const name of LASTING) {
    const method = context[name].bind(context);
    context[name] = (...args) => {
      pool.delete(context);
      return method(...args);
    };
  }
  return context;
}

/**
 * Runs in the blank page. V8 shares the machine code of equal modules while one of them is alive.
 * @param {string[]} urls
 */
async function keepCompiled(urls) {
  const kept = (globalThis.kept ??= {});
  const compile = async (url) => WebAssembly.compile(await (await fetch(url)).arrayBuffer());
  await Promise.allSettled(urls.map((url) => (kept[url] ??= compile(url))));
}
