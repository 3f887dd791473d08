// How long the page computes: after a change, by the size of the cluster, and for each panel and
// dialog, by the length of the run.
//
// Run after a build: node tests/browser/answers.mjs

import { closeAll, newPage } from './chromium.mjs';
import { command, openPanel, showBelow } from './controls.mjs';
import { idle } from './idle.mjs';

/** @import { Page } from 'playwright-core' */
/** @typedef {(page: Page) => Promise<unknown>} Change */

const SIZES = [4, 31, 100];
const REQUESTS = [100, 1000];
const ROUNDS = 3;
const TIMEOUT_MS = 120_000;

/** @type {(name: RegExp) => Change} */
const slide = (name) => (page) => page.locator('.primary-settings').getByRole('slider', { name }).evaluate((slider) => {
  slider.stepUp();
  for (const type of ['input', 'change']) slider.dispatchEvent(new Event(type, { bubbles: true }));
});

/** @type {Record<string, Change>} */
const CHANGES = {
  'the latency': slide(/Latency/),
  'a crash': (page) => page.getByRole('button', { name: /^Crash the/ }).first().evaluate((button) => button.click()),
};

/** @type {(names: string[], open: (page: Page, name: string) => Promise<unknown>) => [string, Change][]} */
const openers = (names, open) => names.map((name) => [name, (page) => open(page, name)]);

const VIEWS = [
  ...openers(['Table of replica logs', 'Consistency', 'Message complexity', 'Where the time goes', 'Failure models'], showBelow),
  ...openers(['Settings', 'Faults', 'Event log', 'Inspect'], openPanel),
  ...openers(['Edit scenario', 'Files: save, open', 'Side by side', 'Audit this run', 'Present as slides'], command),
  ...openers(['Share'], (page, name) => page.getByRole('button', { name, exact: true }).click()),
];

/** Runs in the page: notes the longest task, and pauses playback, whose frames are no part of an answer. */
function watch() {
  globalThis.longest = 0;
  new PerformanceObserver((list) => {
    globalThis.longest = Math.max(globalThis.longest, ...list.getEntries().map(({ duration }) => duration));
  }).observe({ type: 'longtask' });
  const play = document.querySelector('.transport .play');
  new MutationObserver(() => play?.ariaLabel === 'Pause' && play.click()).observe(play, { attributeFilter: ['aria-label'] });
}

/**
 * Opens a paused run. `time` gives the main thread's CPU time from a change until the page is
 * idle, and its longest task, in milliseconds.
 * @param {string} query
 */
async function open(query) {
  const page = await newPage({ path: `?${query}&autoplay=0` });
  await idle(page, TIMEOUT_MS);
  const session = await page.context().newCDPSession(page);
  await session.send('Performance.enable');
  const cpu = async () => 1000 * (await session.send('Performance.getMetrics')).metrics.find(({ name }) => name === 'ThreadTime').value;
  await page.evaluate(watch);
  /** @type {(change: Change) => Promise<number[]>} */
  async function time(change) {
    await page.evaluate('longest = 0');
    const before = await cpu();
    await change(page);
    await idle(page, TIMEOUT_MS);
    return [await cpu() - before, Number(await page.evaluate('longest'))];
  }
  return { page, time };
}

/** @param {number[]} times Browsers report only the tasks of over 50 ms. */
const cell = ([cpu, longest]) => `${Math.round(cpu)}${longest ? ` (${longest})` : ''}`;

/** @type {(query: string, change: Change) => Promise<string>} */
async function answer(query, change) {
  const { page, time } = await open(query);
  const rounds = [];
  while (rounds.length <= ROUNDS) {
    rounds.push(await time(change));
    await time(() => command(page, 'Undo'));
  }
  await page.context().close();
  // The first round also loads and compiles code.
  const sorted = (/** @type {number} */ column) => rounds.slice(1).map((round) => round[column]).toSorted((one, other) => one - other);
  return cell([0, 1].map((column) => sorted(column)[ROUNDS >> 1]));
}

/** @type {(requests: number, view: Change) => Promise<number[]>} At the end of the run, with the time to load its code. */
async function opening(requests, view) {
  const { page, time } = await open(`n=7&requests=${requests}&until_ms=1000000&t=1000`);
  const times = await time(view);
  await page.context().close();
  return times;
}

try {
  console.log(`| Change | ${SIZES.map((size) => `n = ${size}`).join(' | ')} |\n|---|${'--:|'.repeat(SIZES.length)}`);
  for (const system of ['pbft', 'raft']) {
    for (const [name, change] of Object.entries(CHANGES)) {
      const cells = [];
      for (const size of SIZES) cells.push(await answer(`protocol=${system}&n=${size}`, change));
      console.log(`| ${system}: ${name} | ${cells.join(' | ')} |`);
    }
  }
  console.log(`\n| Panel or dialog | ${REQUESTS.join(' requests | ')} requests | Ratio |\n|---|--:|--:|--:|`);
  for (const [name, view] of VIEWS) {
    const [usual, large] = [await opening(REQUESTS[0], view), await opening(REQUESTS[1], view)];
    console.log(`| ${name} | ${cell(usual)} | ${cell(large)} | ${(large[0] / usual[0]).toFixed(1)} |`);
  }
} finally {
  await closeAll();
}
