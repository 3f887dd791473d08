// Compares the main thread's CPU time in two builds of the page, which take turns in one browser.
//
// node tests/browser/cpu.mjs OLD_FOLDER NEW_FOLDER [ROUNDS] [PART OF A NAME]

import { resolve } from 'node:path';
import { closeAll, newPage } from './chromium.mjs';
import { holdFrames } from './held-frames.mjs';
import { idle } from './idle.mjs';
import { serveSite } from './site.mjs';

/** @import { Page } from 'playwright-core' */
/** @typedef {(work: () => Promise<unknown>) => Promise<number>} Meter Gives the milliseconds of CPU time. */

const FRAMES = 420;
const MOVES = 4;

/**
 * The mean frame of the first seven seconds of playback.
 * @param {Page} page
 * @param {Meter} cpu
 */
async function frame(page, cpu) {
  await page.evaluate(holdFrames);
  await page.locator('.transport .play').evaluate((it) => it.click());
  const play = async (frames) => {
    for (let count = 0; count < frames; count++) await globalThis.step();
  };
  return await cpu(() => page.evaluate(play, FRAMES)) / FRAMES;
}

/**
 * From a move of the latency's slider to the end of the next frame.
 * @param {Page} page
 * @param {Meter} cpu
 */
async function answer(page, cpu) {
  const slider = await page.getByRole('slider', { name: /Latency/ }).elementHandle();
  const times = [];
  for (let move = 0; move <= MOVES; move++) {
    await page.evaluate(holdFrames);
    times.push(await cpu(() => slider.evaluate((it) => {
      it.stepUp();
      for (const type of ['input', 'change']) it.dispatchEvent(new Event(type, { bubbles: true }));
      return globalThis.step();
    })));
    await page.evaluate(() => globalThis.release());
    await idle(page, 120_000);
  }
  // The first move also loads and compiles code.
  return median(times.slice(1));
}

/** @param {number[]} values */
const median = (values) => values.toSorted((a, b) => a - b)[values.length >> 1];

const CASES = [
  { name: 'a frame of five Raft servers', query: 'protocol=raft', measure: frame },
  { name: 'a frame at n = 31', query: 'n=31', measure: frame },
  { name: 'a frame on the map', query: 'preset=round-the-world', measure: frame },
  ...['scaling', 'caching', 'parallelism', 'write-then-read'].map((preset) => (
    { name: `a frame of the schematic of ${preset}`, query: `preset=${preset}&n=3`, measure: frame }
  )),
  { name: 'the answer to a slider at n = 64', query: 'n=64', measure: answer },
];

/**
 * @param {(typeof CASES)[number]} benchmark
 * @param {{ origin: string, below: string }} site
 */
async function run({ query, measure }, { origin, below }) {
  const page = await newPage({ url: `${origin}${below}?${query}&autoplay=0` });
  await idle(page, 120_000);
  const session = await page.context().newCDPSession(page);
  await session.send('Performance.enable');
  const read = async () => (await session.send('Performance.getMetrics')).metrics.find((it) => it.name === 'ThreadTime').value;
  const result = await measure(page, async (work) => {
    const before = await read();
    await work();
    return (await read() - before) * 1000;
  });
  await page.context().close();
  return result;
}

const [older, newer, rounds = '3', filter = ''] = process.argv.slice(2);
if (!newer) throw new Error('usage: cpu.mjs OLD_FOLDER NEW_FOLDER [ROUNDS] [PART OF A NAME]');
const sites = await Promise.all([older, newer].map((it) => serveSite({ folder: resolve(it) })));
try {
  for (const benchmark of CASES.filter((it) => it.name.includes(filter))) {
    const pairs = [];
    while (pairs.length < Number(rounds)) pairs.push([await run(benchmark, sites[0]), await run(benchmark, sites[1])]);
    const [before, after] = [0, 1].map((side) => median(pairs.map((it) => it[side])).toFixed(1));
    const ratios = pairs.map((it) => it[1] / it[0]);
    console.log(`${benchmark.name}: old ${before} ms, new ${after} ms, ratio ${median(ratios).toFixed(2)} (${ratios.map((it) => it.toFixed(2)).join(', ')})`);
  }
} finally {
  await Promise.all([closeAll(), ...sites.map((it) => it.close())]);
}
