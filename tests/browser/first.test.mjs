// What is seen before the program is there: the run's first picture, in its place, or none at all.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { theSite } from './chromium.mjs';
import { hasStarted, openPage } from './harness.mjs';

/** Opens the page with its program held up; the second thing returned lets that come. */
async function early(path, options) {
  const page = await openPage({ ...options, url: 'about:blank', started: false });
  let go;
  const gone = new Promise((done) => (go = done));
  await page.route('**/*.wasm', async (route) => {
    await gone;
    await route.continue();
  });
  const { origin, below } = await theSite();
  await page.goto(origin + below + path, { waitUntil: 'commit' });
  await page.locator('.deck').waitFor({ state: 'attached' });
  return [page, go];
}

/** The middles of all elements of this kind, in whole pixels. */
const middles = (page, selector) => page.locator(selector).evaluateAll((all) => all.map((element) => {
  const { x, y, width, height } = element.getBoundingClientRect();
  return [Math.round(x + width / 2), Math.round(y + height / 2)];
}));

for (const [name, path, options] of [
  ['on a desk', '?autoplay=0', { width: 1280, height: 800 }],
  ['on a phone', '?autoplay=0', { width: 390, height: 844, touch: true }],
  ['on a large screen', '?autoplay=0', { width: 2560, height: 1440 }],
  ['in a frame', '?embed=1&preset=crashed-primary', { width: 640, height: 400 }],
]) {
  test(`nodes stand where the run will have them, ${name}`, async () => {
    const [page, go] = await early(path, options);
    await page.locator('.still:visible').waitFor();
    const first = await middles(page, '.still:visible > path[fill="var(--node)"]');
    go();
    await hasStarted(page);
    assert.equal(await page.locator('.stills').count(), 0);
    const then = await middles(page, '.stage .actor');
    assert.equal(first.length, 5);
    const far = first.map(([x, y]) => Math.min(...then.map(([left, top]) => Math.hypot(left - x, top - y))));
    // A larger stage scales the desktop's picture, and its own layout differs a little.
    assert.ok(Math.max(...far) <= (options.width > 1280 ? options.width * 0.07 : 1.5), `${JSON.stringify(first)} became ${JSON.stringify(then)}`);
  });
}

for (const path of ['?n=7', '?preset=three-replicas', '#s=1.JcxBCoQwEETRu9Q6SLcZmSFXGURCDJpFOpIEN-LdbXBXPPh1IcqWJMKBBh4IBrnkKH3JDY7HiQxaqOnocP8L_vWJlNeiUai-7RpJWfXD3rNBrz7oZvpYHr9sfwZnrC0VUbwf']) {
  test(`a run that begins otherwise waits for its own picture: ${path.slice(0, 24)}`, async () => {
    const [page, go] = await early(path, { calm: true });
    assert.equal(await page.locator('.stills').isVisible(), false);
    go();
    await hasStarted(page);
  });
}
