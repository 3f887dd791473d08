// Measures the CPU time of a frame of playback, and compares it with RaftScope's in the same browser.
//
// node tests/browser/frame-cost.mjs frames [ADDRESS OF A COPY OF RAFTSCOPE] [ROUNDS]
// node tests/browser/frame-cost.mjs rest
// node tests/browser/frame-cost.mjs memory [QUERY]
//
// All times are CPU times, so other work on the machine changes them little. Both pages get their
// frames from a clock that advances as at 60 Hz, so they show the same instants in every round.

import { closeAll, newPage } from './chromium.mjs';
import { holdFrames } from './held-frames.mjs';
import { idle } from './idle.mjs';

/** @import { Page } from 'playwright-core' */
/**
 * @typedef {object} Cost Milliseconds of CPU time.
 * @property {number} thread The renderer's main thread.
 * @property {number} process All threads of the renderer, which include those that rasterize the DOM.
 * @property {number} script The part of the main thread's time in which JavaScript or wasm runs.
 */

const WARM_UP_FRAMES = 60;
const FRAMES = 360;
const REST_SECONDS = 3;
const PLAYED_MINUTES = 10;
/** RaftScope has elected a leader by this simulated time, in microseconds, and sends heartbeats. */
const RAFTSCOPE_ELECTED = 400_000;

/** @param {number[]} values */
const median = (values) => values.toSorted((a, b) => a - b)[values.length >> 1];

/**
 * The CPU time that a page takes while `work` runs, divided by `count`.
 * @param {Page} page
 * @param {number} count
 * @param {() => Promise<unknown>} work
 * @returns {Promise<Cost>}
 */
async function cost(page, count, work) {
  const session = await page.context().newCDPSession(page);
  await session.send('Performance.enable', { timeDomain: 'threadTicks' });
  const read = async () => {
    const { metrics } = await session.send('Performance.getMetrics');
    return Object.fromEntries(metrics.map(({ name, value }) => [name, value]));
  };
  const before = await read();
  await work();
  const after = await read();
  /** @param {string} name */
  const spent = (name) => (after[name] - before[name]) * 1000 / count;
  const browserWork = spent('LayoutDuration') + spent('RecalcStyleDuration') + spent('TaskOtherDuration');
  return { thread: spent('ThreadTime'), process: spent('ProcessTime'), script: spent('TaskDuration') - browserWork };
}

/**
 * The cost of a frame in a playing page whose frames are held. The page is closed afterwards.
 * @param {Page} page
 */
async function frameCost(page) {
  /** @param {number} frames */
  const play = (frames) => page.evaluate(async (count) => {
    for (let frame = 0; frame < count; frame++) await globalThis.step();
  }, frames);
  await play(WARM_UP_FRAMES);
  const result = await cost(page, FRAMES, () => play(FRAMES));
  await page.context().close();
  return result;
}

/** Runs in the page: makes all drawing on canvases do nothing. */
function disableCanvases() {
  const { prototype } = CanvasRenderingContext2D;
  for (const [name, { value, set }] of Object.entries(Object.getOwnPropertyDescriptors(prototype))) {
    if (set) Object.defineProperty(prototype, name, { set() {} });
    else if (typeof value === 'function' && !['constructor', 'measureText'].includes(name)) prototype[name] = () => {};
  }
}

/**
 * Opens a run, and waits until it is paused at its start.
 * @param {string} query
 */
async function openPaused(query) {
  const page = await newPage({ path: `?${query}&autoplay=0` });
  await idle(page, 120_000);
  return page;
}

/**
 * @param {string} query
 * @param {{ paints?: boolean }} options
 */
async function ourFrame(query, { paints = true } = {}) {
  const page = await openPaused(query);
  if (!paints) await page.evaluate(disableCanvases);
  await page.evaluate(holdFrames);
  await page.locator('.transport .play').evaluate((button) => button.click());
  return frameCost(page);
}

/** @param {string} address */
async function raftScopeFrame(address) {
  const page = await newPage({ url: address, started: false });
  await page.evaluate((micros) => globalThis.state.seek(micros), RAFTSCOPE_ELECTED);
  await page.evaluate(holdFrames);
  return frameCost(page);
}

/**
 * Prints the cost of a frame and its shares. The canvases' share is what a run saves that does not paint.
 * @param {string} name
 * @param {string} query
 * @param {number} thread The main thread's time for a painted frame.
 */
async function printShares(name, query, thread) {
  const unpainted = await ourFrame(query, { paints: false });
  const shares = { wasm: unpainted.script, canvas: thread - unpainted.thread, DOM: unpainted.thread - unpainted.script };
  const parts = Object.entries(shares).map(([part, ms]) => `${part} ${ms.toFixed(1)}`);
  console.log(`${name}: ${thread.toFixed(1)} ms a frame on the main thread (${parts.join(', ')})`);
}

/**
 * @param {string} [address] Where a copy of RaftScope is served.
 * @param {string} [rounds]
 */
async function frames(address, rounds = '3') {
  // Both runs have a leader by then.
  const raft = 'protocol=raft&n=5&t=0.6';
  /** @type {Cost[]} */
  const ours = [];
  /** @type {Cost[]} */
  const theirs = [];
  while (ours.length < Number(rounds)) {
    ours.push(await ourFrame(raft));
    if (address) theirs.push(await raftScopeFrame(address));
  }
  await printShares('Raft, 5 servers', raft, median(ours.map(({ thread }) => thread)));
  for (const [key, name] of address ? [['thread', 'main thread'], ['process', 'all threads']] : []) {
    const ratios = ours.map((our, round) => our[key] / theirs[round][key]);
    const all = ratios.map((ratio) => ratio.toFixed(2)).join(', ');
    const ms = median(theirs.map((their) => their[key])).toFixed(1);
    console.log(`RaftScope, ${name}: ${ms} ms a frame; ours takes ${median(ratios).toFixed(2)} of that (${all})`);
  }
  await printShares('pBFT, 100 replicas', 'n=100', (await ourFrame('n=100')).thread);
}

/** Prints the CPU time of pages in which nothing moves, and how many frames they ask for. */
async function rest() {
  const cases = [
    ['an empty page', () => newPage({ url: 'about:blank', started: false })],
    ['a paused page', () => openPaused('protocol=raft&n=5&t=0.3')],
    ['a figure at rest', () => openPaused('preset=crashed-primary&figure=1')],
  ];
  for (const [name, open] of cases) {
    const page = await open();
    // The page fetches and compiles what the visitor is likely to need next.
    await page.waitForTimeout(REST_SECONDS * 1000);
    await page.evaluate(() => {
      const request = requestAnimationFrame;
      globalThis.requested = 0;
      globalThis.requestAnimationFrame = (callback) => ++globalThis.requested && request(callback);
    });
    const { thread } = await cost(page, REST_SECONDS, () => page.waitForTimeout(REST_SECONDS * 1000));
    console.log(`${name}: ${thread.toFixed(1)} ms a second, ${await page.evaluate(() => globalThis.requested)} frames`);
    await page.context().close();
  }
}

/**
 * Runs in the page: defines `playMinute`, which grants a minute's frames without waiting for the
 * screen. The frames are 50 ms apart on the page's clock, since playback shortens longer ones.
 */
function hurryFrames() {
  let wall = performance.now();
  /** @type {(() => void) | undefined} */
  let onRequest;
  /** @type {FrameRequestCallback[]} */
  const held = [];
  globalThis.requestAnimationFrame = (callback) => {
    onRequest?.();
    return held.push(callback);
  };
  globalThis.playMinute = async () => {
    for (let frame = 0; frame < 1200; frame++) {
      // Playback pauses by itself at the event that decides the run.
      document.querySelector('.transport .play[aria-label=Play]')?.click();
      if (!held.length) await new Promise((resolve) => { onRequest = resolve; });
      await scheduler.postTask(() => {});
      wall += 50;
      for (const callback of held.splice(0)) callback(wall);
    }
  };
}

/**
 * Prints the size of the wasm's memory after each minute of playback. A run that ends begins again.
 * @param {string} [query]
 */
async function memory(query = 'protocol=raft&n=5') {
  const page = await openPaused(`${query}&loop=1`);
  await page.evaluate(disableCanvases);
  await page.evaluate(hurryFrames);
  for (let minute = 0; minute <= PLAYED_MINUTES; minute++) {
    if (minute > 0) await page.evaluate(() => globalThis.playMinute());
    const [bytes, clock] = await page.evaluate(() => (
      [globalThis.hasStarted.memory.buffer.byteLength, document.querySelector('.transport .clock').textContent]
    ));
    console.log(`after ${minute} min: ${(bytes / 1e6).toFixed(1)} MB, at ${clock}`);
  }
}

const [mode, ...parameters] = process.argv.slice(2);
const MODES = { frames, rest, memory };
if (!Object.hasOwn(MODES, mode)) throw new Error('usage: frame-cost.mjs frames [ADDRESS] [ROUNDS] | rest | memory [QUERY]');
try {
  await MODES[mode](...parameters);
} finally {
  await closeAll();
}
