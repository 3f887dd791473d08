// The README's animation: screenshots of a frame in which the slider for f passes the bound.

import gifenc from 'gifenc';
import { holdFrames } from '../held-frames.mjs';

/** @typedef {import('playwright-core').Page} Page */
/** @typedef {{ pixels: Buffer, delay: number }} Frame */

const [WIDTH, HEIGHT] = [760, 450];
/** The page's frames between two pictures, and how many milliseconds a picture is shown. */
const [STEPS, DELAY] = [9, 150];
const COLOURS = 63;

/** @type {Record<string, import('./run.mjs').Picture>} */
export const PICTURES = {
  'pbft-traitor': { path: '?embed=1&view=stage,overview&latency=40', width: WIDTH, height: HEIGHT, gif: film },
};

/** @param {Page} page */
async function film(page) {
  const slider = page.getByRole('slider', { name: 'Traitors, f' });
  const frames = [];
  const take = async (/** @type {number} */ delay) => {
    const now = await pixels(page);
    if (frames.at(-1)?.pixels.equals(now)) frames.at(-1).delay += delay;
    else frames.push({ pixels: now, delay });
  };
  await page.waitForLoadState('networkidle');
  await page.evaluate(holdFrames);
  await take(800);
  for (const end of ['.verdict:not(.open)', '.caption.reason']) {
    await slider.press('ArrowRight');
    // The attack's code is loaded, and the run begins again.
    await page.waitForTimeout(2500);
    do {
      await page.evaluate(async (steps) => {
        while (steps-- && !document.querySelector('.caption.reason')) await globalThis.step();
      }, STEPS);
      await take(DELAY);
    } while (!await page.locator(end).count());
    await take(1500);
  }
  await page.evaluate(() => globalThis.release());
  await take(4000);
  return encode(frames);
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
 */
function encode(frames) {
  const all = new Uint8Array(Buffer.concat(frames.map((it) => it.pixels)));
  const palette = gifenc.quantize(all, COLOURS);
  const [indices, size, gif] = [gifenc.applyPalette(all, palette), WIDTH * HEIGHT, gifenc.GIFEncoder()];
  const transparentIndex = palette.push([0, 0, 0]) - 1;
  for (const [n, { delay }] of frames.entries()) {
    const changes = indices.subarray(n * size, (n + 1) * size).map((it, at) => (it === indices[(n - 1) * size + at] ? transparentIndex : it));
    gif.writeFrame(changes, WIDTH, HEIGHT, { palette: n ? null : palette, colorDepth: 6, delay, transparent: true, transparentIndex, dispose: 1 });
  }
  gif.finish();
  return Buffer.from(gif.bytes());
}
