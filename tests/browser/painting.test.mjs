// A canvas is painted only if it is in view and has changed. The tests count its context's calls.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { command } from './controls.mjs';
import { becomes, idle, openPage, painted } from './harness.mjs';

/** @import { Page } from 'playwright-core' */

const PHONE = { width: 390, height: 600 };

/**
 * How often each picture calls a method during an action. Every painting has one `clearRect`.
 * @param {Page} page
 * @param {() => Promise<unknown>} action
 * @returns {Promise<Record<string, number>>}
 */
async function calls(page, action, method = 'clearRect') {
  const stop = await page.evaluateHandle((name) => {
    const { prototype } = CanvasRenderingContext2D;
    const [original, counts] = [prototype[name], {}];
    prototype[name] = function count(...values) {
      const { picture = 'other' } = this.canvas.dataset;
      counts[picture] = (counts[picture] ?? 0) + 1;
      original.apply(this, values);
    };
    return () => {
      prototype[name] = original;
      return counts;
    };
  }, method);
  await action();
  await idle(page);
  return stop.evaluate((it) => it());
}

/** @type {(page: Page, name: string) => import('playwright-core').Locator} */
const canvas = (page, name) => page.locator(`canvas[data-picture=${name}]`);
/** @type {(page: Page, action: () => Promise<unknown>) => Promise<string[]>} */
const repainted = async (page, action) => Object.keys(await calls(page, action)).sort();

test('a diagram out of view waits until it is printed or scrolled to', async () => {
  const page = await openPage({ path: '?t=0.1&autoplay=0', ...PHONE });
  assert.deepEqual(await repainted(page, () => page.keyboard.press('ArrowRight')), ['ring']);
  assert.ok((await calls(page, () => page.pdf())).diagram);
  assert.deepEqual(await repainted(page, () => page.keyboard.press('ArrowRight')), ['ring']);
  const pixels = () => canvas(page, 'diagram').evaluate((it) => it.toDataURL());
  const before = await pixels();
  await canvas(page, 'diagram').scrollIntoViewIfNeeded();
  await becomes(async () => await pixels() === before, false);
});

test('a paused picture is painted again only for another size or theme', async () => {
  const page = await openPage({ path: '?t=0.1&autoplay=0' });
  assert.deepEqual(await calls(page, () => canvas(page, 'ring').hover({ position: { x: 2, y: 100 } })), {});
  assert.deepEqual(await repainted(page, () => page.setViewportSize({ width: 1200, height: 800 })), ['diagram', 'ring']);
  assert.deepEqual(await repainted(page, () => command(page, 'Dark theme')), ['diagram', 'ring']);
  assert.deepEqual(await calls(page, () => canvas(page, 'diagram').evaluate((it) => { it.style.maxWidth = '500px'; }).then(() => painted(page, 3))), { diagram: 1 });
});

test('playback repaints only what has changed, and a pause paints the whole picture', async () => {
  const page = await openPage({ path: '?protocol=raft&t=0.6&autoplay=0' });
  const toggle = () => page.locator('.transport .play').evaluate((button) => button.click());
  const pixels = () => canvas(page, 'ring').evaluate((ring) => ring.toDataURL());
  await toggle();
  await idle(page);
  assert.ok((await calls(page, () => painted(page, 10), 'clip')).ring > 0);
  await toggle();
  await idle(page);
  const paused = await pixels();
  await command(page, 'Dark theme');
  await command(page, 'Light theme');
  assert.ok(await pixels() === paused);
});

test('the tour does not paint the stage that it hides', async () => {
  const page = await openPage({ path: '?tour&step=5' });
  const choose = () => page.locator('.screen').getByRole('button', { name: '7', exact: true }).click();
  assert.deepEqual(await repainted(page, choose), ['other']);
});

test('the land is not traced anew, and its copy has the same pixels', async () => {
  const page = await openPage({ path: '?preset=round-the-world&autoplay=0' });
  const step = () => page.keyboard.press('ArrowRight');
  await step();
  await step();
  const { ring: copied } = await calls(page, step, 'lineTo');
  const pixels = () => canvas(page, 'ring').evaluate((it) => it.toDataURL());
  const before = await pixels();
  await command(page, 'Dark theme');
  const { ring: traced } = await calls(page, () => command(page, 'Light theme'), 'lineTo');
  assert.ok(copied * 4 < traced, `${copied} of ${traced} lines`);
  assert.ok(await pixels() === before);
});
