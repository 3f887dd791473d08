// Takes the pictures that previews of links show of presets, into dist/presets/NAME/picture.png.
// The presets are on standard input, as `quorumscope presets --json` prints them.

import { readFileSync } from 'node:fs';
import { closeAll, newPage, shot, written } from './chromium.mjs';

/** The instant that tells most: a promise breaks, or many messages are under way after the last order. */
function telling(events) {
  const broken = events.find(({ what }) => what === 'broken');
  if (broken) return broken.at_ms;
  const from = events.findLast(({ what }) => what === 'ordered')?.at_ms ?? 0;
  const flights = events.filter(({ what, sent_at_ms: sent }) => what === 'delivered' && sent >= from && sent < from + 3000);
  const instants = flights.map(({ sent_at_ms: sent, at_ms: lands }) => (sent + lands) / 2);
  const underWay = countInFlight(flights, instants);
  return instants.reduce((best, at) => (underWay.get(at) > underWay.get(best) ? at : best), instants[0] ?? from);
}

/**
 * Counts the messages in flight at each instant, in one pass over the sorted times.
 * @param {{ sent_at_ms: number, at_ms: number }[]} flights
 * @param {number[]} instants
 * @returns {Map<number, number>}
 */
function countInFlight(flights, instants) {
  const sends = Float64Array.from(flights, (flight) => flight.sent_at_ms).sort();
  const arrivals = Float64Array.from(flights, (flight) => flight.at_ms).sort();
  const counts = new Map();
  let [sent, arrived] = [0, 0];
  for (const at of Float64Array.from(instants).sort()) {
    while (sent < sends.length && sends[sent] <= at) sent += 1;
    while (arrived < arrivals.length && arrivals[arrived] <= at) arrived += 1;
    counts.set(at, sent - arrived);
  }
  return counts;
}

/** Two at a time: a browser mostly waits. */
const WORKERS = 2;

/** Takes pictures until none is left to take. */
async function work(page, left) {
  for (let line = left.shift(); line; line = left.shift()) {
    const { name, document } = JSON.parse(line);
    const lines = await written(page, JSON.stringify(document), 'events-jsonl');
    const at = telling(lines.trim().split('\n').map((event) => JSON.parse(event)));
    const run = await newPage({ path: `?preset=${name}&t=${(at / 1000).toFixed(6)}&autoplay=0&editable=0&hide=side,deck,controls&theme=light`, width: 1200, height: 630 });
    await shot(run, name, new URL(`../../dist/presets/${name}/picture.png`, import.meta.url));
    await run.context().close();
  }
}

try {
  const page = await newPage({ path: '?autoplay=0' });
  await page.evaluate(async () => {
    if (await globalThis.quorumscope.loadEngine()) await globalThis.quorumscope.loadPolyfills();
  });
  const left = readFileSync(0, 'utf8').trim().split('\n');
  await Promise.all(Array.from({ length: WORKERS }, () => work(page, left)));
} finally {
  await closeAll();
}
