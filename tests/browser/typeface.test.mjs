// The page's typeface: when it loads, how the canvas measures it, and the page without it.

import assert from 'node:assert/strict';
import { readFileSync, readdirSync } from 'node:fs';
import { test } from 'node:test';
import { theSite } from './chromium.mjs';
import { closePage, hasStarted, idle, openPage } from './harness.mjs';
import { SYSTEMS } from './registry.mjs';
import { DIST } from './site.mjs';

const FILE = 'source-sans-3.woff2';
const { origin, below } = await theSite();

/** Runs in the page: keeps each text of the stage's last picture, with its natural width and the width at which it is condensed. */
function recordTexts() {
  const { prototype } = CanvasRenderingContext2D;
  const { clearRect, fillText } = prototype;
  const isStage = (context) => context.canvas.dataset.picture === 'ring';
  globalThis.texts = [];
  prototype.clearRect = function clear(...values) {
    if (isStage(this)) globalThis.texts = [];
    clearRect.apply(this, values);
  };
  prototype.fillText = function record(text, x, y, limit) {
    if (isStage(this)) globalThis.texts.push({ text, limit, width: this.measureText(text).width });
    fillText.call(this, text, x, y, limit);
  };
}

/** Opens a paused run with the texts of its stage recorded. `answer` handles the request for the typeface. */
async function open(query, answer) {
  const page = await openPage({ url: 'about:blank', started: false, calm: true });
  await page.addInitScript(recordTexts);
  if (answer) await page.route(`**/${FILE}`, answer);
  await page.goto(`${origin}${below}?autoplay=0&${query}`);
  await hasStarted(page);
  return page;
}

const texts = (page) => page.evaluate(() => globalThis.texts);
const total = (all, key) => all.reduce((sum, text) => sum + text[key], 0);
const nodes = (page) => page.locator('.stage .actor').evaluateAll((all) => all.map((node) => node.getBoundingClientRect().toJSON()));

test('the run does not wait for the typeface, and is painted again in the same places when it arrives', async () => {
  const { promise: released, resolve: release } = Promise.withResolvers();
  const page = await open('t=0.1', (route) => released.then(() => route.continue()));
  const early = await texts(page);
  const places = await nodes(page);
  assert.ok(early.length > 4);
  release();
  await page.waitForFunction(() => document.fonts.size === 1);
  await idle(page);
  assert.notDeepEqual(await texts(page), early);
  assert.deepEqual(await nodes(page), places);
  const downloads = await page.evaluate(() => performance.getEntriesByType('resource').map((entry) => entry.toJSON()));
  const [program, typeface] = ['quorumscope-web_bg.wasm', FILE].map((file) => downloads.find(({ name }) => name.endsWith(file)));
  assert.ok(typeface.startTime >= program.responseEnd, 'the typeface competes with the program');
});

test('the stage of every system measures its text by the real widths, and squeezes none', async () => {
  for (const system of SYSTEMS) {
    const page = await open(`protocol=${system}&t=0.1&lang=de`);
    const all = await texts(page);
    assert.deepEqual(all.filter(({ width, limit }) => width > limit), [], system);
    // A limit has a few pixels of tolerance, whereas an estimate errs by a share of the width.
    const spare = (total(all, 'limit') - total(all, 'width')) / all.length;
    assert.ok(spare < 4, `${system} has ${spare} px to spare for each text`);
    await closePage(page);
  }
});

test('without the typeface the page works, and the canvas keeps each text to a limit', async () => {
  const page = await open('t=0.1', (route) => route.fulfill({ contentType: 'font/woff2', body: '' }));
  assert.equal(await page.evaluate(() => document.fonts.size), 0);
  const all = await texts(page);
  assert.ok(all.length > 4 && all.every(({ limit }) => limit > 0));
  assert.equal(await page.getByRole('alert').count(), 0);
});

test('the site has at most 35 kB of fonts, and their licence', () => {
  const files = readdirSync(DIST, { recursive: true }).filter((name) => /^[0-9a-f]{16}\b/.test(name));
  const read = (end) => files.filter((name) => name.endsWith(end)).map((name) => readFileSync(`${DIST}/${name}`));
  const bytes = Buffer.concat(read('.woff2')).length;
  assert.ok(bytes > 0 && bytes <= 35_000, `${bytes} bytes`);
  assert.match(String(read('source-sans-3-licence.txt')), /Adobe.*SIL Open Font License/s);
});
