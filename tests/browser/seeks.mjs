// How long it takes to go anywhere in a run of a million events, by cluster size.
//
// Run after a build: node tests/browser/seeks.mjs [PART OF A NAME].
//
// The scrubber is moved as a hand would. "Run" is the way of the run to the instant and the new tree
// of the page; "picture" is what the main thread does in the next frame: canvas, style, layout, paint.

import { deflateRawSync } from 'node:zlib';
import { closeAll, newPage } from './chromium.mjs';

const SEEKS = 100;
const SIZES = [[4, 11_500], [31, 420], [100, 47]];
const PLACES = [['page', '', { width: 1280, height: 800 }], ['frame', '&embed=1', { width: 640, height: 400 }]];

try {
  for (const [n, requests] of SIZES) {
    for (const [place, more, viewport] of PLACES) {
      const name = `${n} replicas, ${place}`;
      if (!name.includes(process.argv[2] ?? '')) continue;
      const scenario = { nodes: n, until_ms: 3e6, workload: { requests, gap_ms: 0 } };
      const link = deflateRawSync(JSON.stringify(scenario)).toString('base64url');
      const page = await newPage({ viewport, path: `?autoplay=0${more}#s=1.${link}` });
      const begun = performance.now();
      await page.keyboard.press('End');
      const events = await page.locator('main[data-ended="true"]').getAttribute('data-events');
      const first = Math.round(performance.now() - begun);
      const { run, picture } = await page.evaluate(measure, SEEKS);
      console.log(`${name.padEnd(20)} ${events} events in ${first} ms; run: ${says(run)}; picture: ${says(picture)}`);
      await page.context().close();
    }
  }
} finally {
  await closeAll();
}

function says(times) {
  times.sort((a, b) => a - b);
  return `median ${times[times.length >> 1].toFixed(1)} ms, longest ${times.at(-1).toFixed(1)} ms`;
}

/** Goes back and forth, by the golden ratio: far each time, and never to the same place. */
async function measure(seeks) {
  const scrubber = document.querySelector('.scrub > input');
  const frame = () => new Promise(requestAnimationFrame);
  const [run, picture] = [[], []];
  for (let seek = 1; seek <= seeks; seek++) {
    // Asked for first, so it comes before the page's own.
    const next = frame().then(() => performance.now());
    const begun = performance.now();
    scrubber.value = Math.round(scrubber.max * ((seek * 0.618034) % 1));
    scrubber.dispatchEvent(new InputEvent('input', { bubbles: true }));
    await new Promise(queueMicrotask);
    run.push(performance.now() - begun);
    const painting = await next;
    await scheduler.yield();
    picture.push(performance.now() - painting);
    for (let rest = 0; rest < 4; rest++) await frame();
  }
  return { run, picture };
}
