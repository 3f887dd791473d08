// The README's animations, made of screenshots.

import gifenc from 'gifenc';
import { hasStarted } from '../chromium.mjs';
import { holdFrames } from '../held-frames.mjs';
import { idle } from '../idle.mjs';

/** @typedef {import('playwright-core').Page} Page */
/** @typedef {{ pixels: Buffer, delay: number }} Frame */

/** The page's frames between two pictures, and how many milliseconds a picture is shown. */
const [STEPS, DELAY] = [27, 345];
const COLOURS = 63;
/** A scene that takes more pictures than this has missed its end. */
const MAX_PICTURES = 300;

/** The frame of the README's first animation. */
const FRAME = '?embed=1&view=stage&latency=40';
/**
 * The scenes of that animation: a quorum closes, a lie fails, and a lie succeeds. Each scene shows
 * the simulated milliseconds `from` to `to`, and then holds its last picture.
 */
const SCENES = [
  { query: '', from: 40, to: 200 },
  { query: '&f=1&attack=two-faced', from: 40, to: 168 },
  { query: '&f=2&attack=two-faced', from: 40, to: 168 },
];
/** The simulated milliseconds between two pictures of a scene, and how long each picture is shown. */
const SCENE_STEP = 8;
const SCENE_DELAY = 160;
const SCENE_HOLD = 1900;

/** @type {Record<string, import('./run.mjs').Picture>} */
export const PICTURES = {
  'pbft-traitor': { path: `${FRAME}&t=0`, width: 760, height: 450, gif: filmLies },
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
  const playUntil = async (/** @type {string} */ end) => {
    // The code of the story or of the attack is loaded first.
    await page.waitForTimeout(2500);
    let pictures = 0;
    do {
      pictures += 1;
      if (pictures > MAX_PICTURES) throw new Error(`playback never reaches ${end}`);
      await page.evaluate(async (steps) => {
        while (steps-- && document.querySelector('button[aria-label="Pause"]')) await globalThis.step();
      }, STEPS);
      await take(DELAY);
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
  return { playUntil, finish };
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
 * Films the scenes one instant at a time, so that the animation's length does not depend on playback.
 * @param {Page} page
 */
async function filmLies(page) {
  /** @type {Frame[]} */
  const frames = [];
  for (const { query, from, to } of SCENES) {
    for (let ms = from; ms <= to; ms += SCENE_STEP) {
      await page.goto(new URL(`${FRAME}${query}&t=${ms / 1000}`, page.url()).href);
      await hasStarted(page);
      await idle(page);
      frames.push({ pixels: await pixels(page), delay: ms < to ? SCENE_DELAY : SCENE_HOLD });
    }
  }
  return encode(frames, page.viewportSize());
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
