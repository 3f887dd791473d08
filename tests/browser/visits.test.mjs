// The measured visits of xtask/release/src/visits.rs need no file beyond those that are counted.

import assert from 'node:assert/strict';
import { readFile, readdir } from 'node:fs/promises';
import { test } from 'node:test';
import { TARGET } from './built.mjs';
import { theSite } from './chromium.mjs';
import { hasStarted, openHost, openPage } from './harness.mjs';
import { button } from './scenarios.mjs';
import { DIST } from './site.mjs';

const FILES = await readdir(DIST, { recursive: true });
const SHIPPED = { skip: !FILES.some((name) => name.endsWith('parts.js')) && 'needs the split build' };
const VISITS = SHIPPED.skip || JSON.parse(await readFile(new URL('visits.json', TARGET))).files;
const CHAPTER = '?chapter=raft&step=1';
const { origin, below } = await theSite();

const fileOf = (url) => new URL(url).pathname.split('/').pop() || 'index.html';

/** Opens an address. A file that the visit does not count never arrives. */
async function openOnly(visit, query) {
  const page = await openPage({ url: 'about:blank', started: false, calm: true });
  await page.route((url) => !VISITS[visit].includes(fileOf(url)), () => new Promise(() => {}));
  await page.addInitScript(() => {
    const { prototype } = CanvasRenderingContext2D;
    const { fillText } = prototype;
    globalThis.drawn = new Set();
    prototype.fillText = function record(...values) {
      globalThis.drawn.add(values[0]);
      fillText.apply(this, values);
    };
  });
  // The harness's own navigation would wait for the other files.
  await page.evaluate((url) => { location.href = url; }, origin + below + query);
  return page;
}

test('the counted files show the first screen', SHIPPED, async () => {
  const page = await openOnly('the first screen', '');
  await button(page, 'Crash the primary').waitFor();
  await hasStarted(page);
});

test('the counted files make a preset\'s figure live, and play its steps', SHIPPED, async () => {
  const page = await openOnly('a preset\'s figure, in all', '?preset=normal-case&figure');
  await page.locator('main[data-drawn="true"]').waitFor();
  await button(page, 'Play').click();
  await page.getByText('Request: a client submits an operation.').waitFor();
});

test('a figure of the primer that is no preset is live without a replay', SHIPPED, async () => {
  const page = await openPage({ url: 'about:blank', started: false, calm: true });
  await page.route(/split_(replays|layout)/, () => new Promise(() => {}));
  await page.evaluate((url) => { location.href = url; }, `${origin}${below}primer/`);
  const figure = page.locator('quorumscope-run').first();
  assert.doesNotMatch(await figure.getAttribute('scenario'), /preset=/);
  await figure.frameLocator('iframe').locator('main[data-drawn="true"]').waitFor();
});

test('the counted files show a chapter\'s question', SHIPPED, async () => {
  const page = await openOnly('a chapter\'s question is readable', CHAPTER);
  await page.getByText('At what time does a server become leader?').waitFor();
});

test('the counted files put its run on the stage', SHIPPED, async () => {
  const page = await openOnly('its run is on the stage', CHAPTER);
  await page.waitForFunction(() => globalThis.drawn?.has('S4'));
});

test('the counted files grade its answer', SHIPPED, async () => {
  const page = await openOnly('it can be graded', CHAPTER);
  await page.locator('#number-answer').fill('190');
  await page.keyboard.press('Enter');
  await page.locator('.reply.good').waitFor();
  await page.locator('.deck canvas').waitFor();
});

test('the counted files play the tour, and those of its text show its first screen', SHIPPED, async () => {
  const early = await openOnly('the tour is readable', '?tour');
  await button(early, 'Pay').waitFor();
  const page = await openOnly('the tour can be played', '?tour');
  await button(page, 'Pay').click();
  await page.getByText('What if it crashes first?').waitFor();
  await page.getByRole('button', { name: /^Step 5/ }).click();
  await button(page, '7').click();
  await page.getByText('Lies win').waitFor();
});

test('the counted files show a QR code', SHIPPED, async () => {
  const page = await openOnly('a QR code', '');
  await button(page, 'Share').click();
  await button(page, 'QR code').click();
  await page.getByRole('img', { name: 'QR code of the link' }).waitFor();
});

test('a frame requests each counted file once and no other, while a page fetches features ahead', SHIPPED, async () => {
  const host = await openHost('<iframe title="A run" width="640" height="400"></iframe>', { fresh: true });
  const requested = [];
  host.on('request', (request) => requested.push(fileOf(request.url())));
  const [, frame] = host.frames();
  await frame.goto(`${origin}${below}?embed=1&preset=crashed-primary`);
  await hasStarted(frame);
  await frame.getByRole('button').first().press('End');
  await frame.locator('.main[data-ended=true]').waitFor();
  // The frame is idle for as long as a page that starts later needs to fetch ahead.
  const saving = await openPage({ path: '?autoplay=0' });
  const page = await openPage({ path: '?autoplay=0', fresh: true });
  const hasEditing = () => performance.getEntriesByType('resource').some(({ name }) => name.endsWith('split_editing.wasm'));
  await page.waitForFunction(hasEditing);
  assert.equal(await saving.evaluate(hasEditing), false, 'Save-Data is ignored');
  assert.deepEqual(requested.sort(), VISITS['a frame with a preset, in all']);
});
