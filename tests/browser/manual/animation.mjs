// The README's animations, made of screenshots.

import gifenc from 'gifenc';
import { holdFrames } from '../held-frames.mjs';

/** @typedef {import('playwright-core').Page} Page */
/** @typedef {{ pixels: Buffer, delay: number }} Frame */

/** The page's frames between two pictures, and how many milliseconds a picture is shown. */
const [STEPS, DELAY] = [27, 345];
const COLOURS = 63;
/** A scene that takes more pictures than this has missed its end. */
const MAX_PICTURES = 300;

/** @type {Record<string, import('./run.mjs').Picture>} */
export const PICTURES = {
  'pbft-traitor': { path: '?embed=1&view=stage,overview&latency=40', width: 760, height: 450, gif: filmFaults },
  'figure-steps': { path: '?figure=n,f,latency&preset=lying-primary', width: 640, height: 400, gif: filmSteps },
};

/**
 * Holds the page's clock, and returns what films it.
 * @param {Page} page
 */
async function camera(page) {
  /** @type {Frame[]} */
  const frames = [];
  const take = async (/** @type {number} */ delay) => {
    const now = await pixels(page);
    if (frames.at(-1)?.pixels.equals(now)) frames.at(-1).delay += delay;
    else frames.push({ pixels: now, delay });
  };
  const playUntil = async (/** @type {string} */ end, isFilmed = true) => {
    // The code of the story or of the attack is loaded first.
    await page.waitForTimeout(2500);
    let pictures = 0;
    do {
      pictures += 1;
      if (pictures > MAX_PICTURES) throw new Error(`playback never reaches ${end}`);
      await page.evaluate(async (steps) => {
        while (steps-- && document.querySelector('button[aria-label="Pause"]')) await globalThis.step();
      }, STEPS);
      if (isFilmed) await take(DELAY);
    } while (!await page.locator(end).count());
    await take(2000);
  };
  const finish = async () => {
    await page.evaluate(() => globalThis.release());
    await take(4000);
    return encode(frames, page.viewportSize());
  };
  await page.waitForLoadState('networkidle');
  await page.evaluate(holdFrames);
  return { take, playUntil, finish };
}

/**
 * A figure plays its steps.
 * @param {Page} page
 */
async function filmSteps(page) {
  const { playUntil, finish } = await camera(page);
  await page.getByRole('button', { name: 'Play' }).dispatchEvent('click');
  await playUntil('button[aria-label="Play"]');
  return finish();
}

/**
 * A frame recovers from a crash, and then the slider for f passes the bound.
 * @param {Page} page
 */
async function filmFaults(page) {
  const slider = page.getByRole('slider', { name: 'Traitors, f' });
  const { take, playUntil, finish } = await camera(page);
  await take(800);
  await page.locator('.actor[data-node="0"]').dispatchEvent('click');
  await page.locator('.deeds').waitFor();
  await take(1200);
  await page.getByRole('menuitem', { name: 'Crash', exact: true }).dispatchEvent('click', { detail: 1 });
  await playUntil('.caption:has-text("is answered")');
  await page.locator('.reset').dispatchEvent('click');
  // Of the tolerated traitor only the result is shown, which keeps the file small.
  await slider.press('ArrowRight');
  await playUntil('.caption:has-text("Why?")', false);
  await slider.press('ArrowRight');
  await playUntil('.caption.reason');
  return finish();
}

/**
 * A screenshot as RGBA.
 * @param {Page} page
 */
async function pixels(page) {
  const png = await page.screenshot({ animations: 'disabled' });
  const base64 = await page.evaluate(async (file) => {
    const image = await createImageBitmap(new Blob([Uint8Array.fromBase64(file)]));
    const canvas = new OffscreenCanvas(image.width, image.height).getContext('2d');
    canvas.drawImage(image, 0, 0);
    return new Uint8Array(canvas.getImageData(0, 0, image.width, image.height).data.buffer).toBase64();
  }, png.toString('base64'));
  return Buffer.from(base64, 'base64');
}

/**
 * A GIF with one palette, in which unchanged pixels are transparent.
 * @param {Frame[]} frames
 * @param {{ width: number, height: number }} size
 */
function encode(frames, { width, height }) {
  const all = new Uint8Array(Buffer.concat(frames.map((it) => it.pixels)));
  const palette = gifenc.quantize(all, COLOURS);
  const [indices, size, gif] = [gifenc.applyPalette(all, palette), width * height, gifenc.GIFEncoder()];
  const transparentIndex = palette.push([0, 0, 0]) - 1;
  for (const [n, { delay }] of frames.entries()) {
    const changes = indices.subarray(n * size, (n + 1) * size).map((it, at) => (it === indices[(n - 1) * size + at] ? transparentIndex : it));
    gif.writeFrame(changes, width, height, { palette: n ? null : palette, colorDepth: 6, delay, transparent: true, transparentIndex, dispose: 1 });
  }
  gif.finish();
  return Buffer.from(gif.bytes());
}
