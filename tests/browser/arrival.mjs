// How soon somebody sees something who comes for the first time, on a slow phone with a slow line.
//
// Run after a build: node tests/browser/arrival.mjs [VISITS]. The line is that of slow 4G, the
// processor four times slower, files come gzipped, and nothing was kept. What is told is the
// median over the visits. Machines differ and are busy: compare rows of one sitting.

import { closeAll, hasStarted, theSite } from './chromium.mjs';
import { slowPhone } from './slow-phone.mjs';

const VISITS = Number(process.argv[2] ?? 5);
const LINK = '#s=1.JcxBCoQwEETRu9Q6SLcZmSFXGURCDJpFOpIEN-LdbXBXPPh1IcqWJMKBBh4IBrnkKH3JDY7HiQxaqOnocP8L_vWJlNeiUai-7RpJWfXD3rNBrz7oZvpYHr9sfwZnrC0VUbwf';

const ADDRESSES = {
  'the page': {},
  'a prepared run': { path: '?preset=crashed-primary' },
  'a link': { path: LINK },
  'a lesson': { path: '?chapter=1' },
  'a lesson step': { path: '?chapter=raft&step=1' },
  'the tour': { path: '?tour' },
};

/** Notes in the page when its program paints for the first time, and when its controls are there. */
function note() {
  const paint = CanvasRenderingContext2D.prototype.clearRect;
  const seen = (globalThis.arrival = {});
  CanvasRenderingContext2D.prototype.clearRect = function (...area) {
    requestAnimationFrame(() => (seen.runs ??= performance.now()));
    CanvasRenderingContext2D.prototype.clearRect = paint;
    return paint.apply(this, area);
  };
  new MutationObserver(() => {
    for (const [name, selector] of Object.entries({ controls: '.transport button', settings: '.primary-settings:not(.coming *)', text: '.lesson-page, .screen', lesson: ':is(.lesson-page, .screen):not(.coming *)' })) {
      if (!seen[name] && document.querySelector(selector)) seen[name] = performance.now();
    }
  }).observe(document, { childList: true, subtree: true });
}

/** One visit: milliseconds until there is a picture, until the run plays, until it has controls. */
async function visit(options) {
  const page = await slowPhone();
  await page.addInitScript(note);
  const { origin, below } = await theSite();
  await page.goto(origin + below + (options.path ?? ''));
  await page.waitForFunction(() => globalThis.arrival?.controls && globalThis.arrival.runs, null, { timeout: 60_000 });
  await hasStarted(page);
  if (/chapter=|tour/.test(options.path)) await page.waitForFunction(() => globalThis.arrival.lesson);
  const times = await page.evaluate(() => [
    performance.getEntriesByName('first-contentful-paint')[0]?.startTime ?? NaN,
    globalThis.arrival.runs,
    globalThis.arrival.controls,
    globalThis.arrival.settings ?? NaN,
    globalThis.arrival.text ?? NaN,
    globalThis.arrival.lesson ?? NaN,
  ]);
  await page.context().close();
  return times;
}

const median = (all) => all.toSorted((a, b) => a - b)[all.length >> 1];

try {
  await theSite({ packed: true });
  console.log('milliseconds until there is a picture, the run plays, and the controls, the settings, the text of a lesson and its controls appear');
  for (const [name, options] of Object.entries(ADDRESSES)) {
    const visits = [];
    for (let count = 0; count < VISITS; count += 1) visits.push(await visit(options));
    const medians = visits[0].map((_, column) => median(visits.map((times) => times[column])));
    console.log(name.padEnd(16), ...medians.map((ms) => (Number.isNaN(ms) ? '-' : ms.toFixed(0)).padStart(8)));
  }
} finally {
  await closeAll();
}
