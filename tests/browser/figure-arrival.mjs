// How soon a first visitor on a slow phone sees the primer, and a figure in a page of notes.
//
// Run after a build: node tests/browser/figure-arrival.mjs [VISITS]

import { closeAll, theSite } from './chromium.mjs';
import { native } from './native.mjs';
import { slowPhone } from './slow-phone.mjs';

const VISITS = Number(process.argv[2] ?? 3);
const PRESET = 'crashed-primary';
const HEAD = '<!doctype html><meta charset="utf-8"><meta name="viewport" content="width=device-width"><title>Notes</title><link rel="icon" href="data:,">';

/**
 * Runs in the host page: waits for the first figure's still, and then for its live frame.
 * @returns {Promise<number[]>} Milliseconds until the first text, the still and the live figure.
 */
async function watchFirstFigure() {
  /** @type {(isThere: () => unknown) => Promise<number>} */
  async function when(isThere) {
    while (!isThere()) await new Promise((resolve) => { requestAnimationFrame(resolve); });
    return performance.now();
  }
  const figure = () => document.querySelector('quorumscope-run');
  const firstPaint = () => performance.getEntriesByName('first-contentful-paint')[0];
  const still = await when(() => firstPaint() && figure()?.querySelector('img')?.complete);
  figure()?.scrollIntoView({ block: 'center' });
  const live = await when(() => figure()?.querySelector('iframe')?.checkVisibility({ opacityProperty: true }));
  return [firstPaint().startTime, still, live];
}

/** @type {(address: string) => Promise<number[]>} */
async function visit(address) {
  const page = await slowPhone();
  await page.goto(address, { waitUntil: 'commit' });
  const times = await page.evaluate(watchFirstFigure);
  await page.context().close();
  return times;
}

/** @param {number[]} values */
const median = (values) => values.toSorted((one, other) => one - other)[values.length >> 1];

try {
  const { origin, below, pages } = await theSite({ packed: true });
  const quorumscope = native('--bin', 'quorumscope');
  const { status, stdout, stderr } = quorumscope(['export', 'figure-html', `?preset=${PRESET}`, '--page', origin + below]);
  if (status !== 0) throw new Error(stderr);
  // The notes have the page's origin, because the throttle does not reach a frame in another process.
  pages.set('/notes', `${HEAD}<p>Notes</p>${stdout}`);
  console.log('| Seconds until | Text | Still | Live figure |\n|---|--:|--:|--:|');
  for (const [name, path] of [['the primer', `${below}primer/`], [`notes with \`${PRESET}\``, '/notes']]) {
    const visits = [];
    while (visits.length < VISITS) visits.push(await visit(origin + path));
    const medians = visits[0].map((_, column) => median(visits.map((times) => times[column])));
    console.log(`| ${name} | ${medians.map((milliseconds) => (milliseconds / 1000).toFixed(1)).join(' | ')} |`);
  }
} finally {
  await closeAll();
}
