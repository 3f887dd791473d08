// Frames: every documented choice of views fits, and a slide deck keeps its keys.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { theSite } from './chromium.mjs';
import { accessible, becomes, fitsSideways, hasStarted, inEachFont, openHost, openPage } from './harness.mjs';
import { SPLIT_ONLY } from './split.mjs';

const STAGE = '.stage:not(.beside) canvas';
const DECK = '.deck .body';
const SIDE = '.side .pane';
/** The least width and height at which each place is of use. */
const LEAST = { [STAGE]: [300, 180], [DECK]: [300, 100], [SIDE]: [230, 100] };

/** Parameters of a frame, and the places that they ask for. */
const FRAMES = [
  ['', STAGE],
  ['view=stage&controls=0', STAGE],
  ['hide=phases,caption,speed,home,header', STAGE],
  ['view=stage,settings&editable=0', STAGE],
  ['view=stage,log,table&hide=side,bottom', STAGE],
  ['hide=stage', DECK],
  ...['spacetime', 'table', 'charts', 'spacetime,table,charts'].flatMap((view) => [[`view=${view}`, DECK], [`view=stage,${view}`, STAGE, DECK]]),
  ...['settings', 'faults', 'log', 'inspect', 'scenarios'].flatMap((view) => [[`view=${view}`, SIDE], [`view=stage,${view}`, STAGE, SIDE]]),
  ['view=stage,log&controls=0', STAGE, SIDE],
  ['view=spacetime,log', DECK, SIDE],
  ['view=stage,charts,log,inspect', STAGE, DECK, SIDE],
];

/** The edges of each visible part of the page, by its selector. */
const edges = (page, selectors) => page.evaluate((all) => Object.fromEntries(all.flatMap((selector) => {
  const part = document.querySelector(selector);
  return part?.checkVisibility() ? [[selector, part.getBoundingClientRect().toJSON()]] : [];
})), selectors);

const overlap = (a, b) => Math.min(a.right, b.right) - Math.max(a.left, b.left) > 1 && Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 1;

/** Fails unless just these places fill the frame, each large enough and none over another. */
async function fits(page, places, width, height) {
  await page.setViewportSize({ width, height });
  await fitsSideways(page);
  const found = await edges(page, [STAGE, DECK, SIDE, '.headline', '.caption', '.transport']);
  const what = `${new URL(page.url()).search} at ${width} by ${height}: ${JSON.stringify(found)}`;
  assert.deepEqual([STAGE, DECK, SIDE].filter((place) => place in found), places, what);
  assert.equal('.headline' in found, !places.includes(STAGE), what);
  for (const place of places) assert.ok(found[place].width >= LEAST[place][0] && found[place].height >= LEAST[place][1], what);
  const all = Object.values(found);
  assert.ok(all.every((one) => all.every((other) => one === other || !overlap(one, other))), what);
  const furthest = (edge) => Math.round(Math.max(...all.map((one) => one[edge])));
  assert.deepEqual([furthest('right'), furthest('bottom')], [width, height], what);
}

for (const [query, ...places] of FRAMES) {
  test(`a frame fits 640 by 400 and a phone, also for a projector: ${query || 'the default'}`, inEachFont(async () => {
    const page = await openPage({ path: `?embed=1&protocol=raft&t=1&${query}`, width: 640, height: 400 });
    for (const size of [[640, 400], [390, places.length > 2 ? 600 : 400], [1280, 720]]) {
      await fits(page, places, ...size);
      await page.evaluate(() => document.documentElement.classList.toggle('projector'));
      await fits(page, places, ...size);
    }
  }));
}

test('projector=1 gives the stage the whole width of a frame, in larger type', async () => {
  const page = await openPage({ path: '?embed=1&projector=1', width: 1280, height: 720 });
  await fits(page, [STAGE], 1280, 720);
  assert.equal(await page.evaluate(() => getComputedStyle(document.documentElement).fontSize), '22.4px');
});

test('a frame without the stage has its title and figures, and an exercise the title alone', async () => {
  const page = await openPage({ path: '?embed=1&protocol=raft&t=1&view=spacetime', width: 640, height: 400 });
  assert.match(await page.locator('.headline h2').innerText(), /Raft/);
  assert.ok((await page.locator('.headline dt').allTextContents()).includes('term'));
  await accessible(page);
  const exercise = await openPage({ path: '?embed=1&protocol=raft&t=1&view=spacetime&reveal=0', width: 640, height: 400 });
  assert.match(await exercise.locator('.headline').innerText(), /^Raft\D*$/);
});

const RUN = '<iframe src="{page}?embed=1" title="A run" width="640" height="400"></iframe>';
/** A deck that listens on its own window. */
const DECK_KEYS = '<script>keys = []; addEventListener("keydown", ({ keyCode }) => keys.push(keyCode));</script>';
/** The part of reveal.js's postMessage interface that the frame uses. */
const REVEAL = `<script>addEventListener('message', ({ data }) => {
  const { method, args } = typeof data === 'string' ? JSON.parse(data) : {};
  if (method === 'triggerKey') keys.push(args[0]);
});</script>`;
const SCRIPT = '<script src="{page}embed.js"></script>';
const [PAGE_UP, PAGE_DOWN, RIGHT] = [33, 34, 39];

/** Hosts of another origin, and whether they get the first key after a click. */
const DECKS = {
  'reveal.js': [`<div class="reveal">${RUN}</div>${REVEAL}`, true],
  'reveal.js with embed.js': [`${SCRIPT}<div class="reveal">${RUN}</div>${REVEAL}`, true],
  'the element': [`${SCRIPT}<quorumscope-run height="400"></quorumscope-run>`, true],
  'a sandboxed frame with embed.js': [SCRIPT + RUN.replace('<iframe', '<iframe sandbox="allow-scripts"'), true],
  'a frame without any script': [RUN, false],
};

for (const [name, [body, getsFirst]] of Object.entries(DECKS)) {
  test(`a slide deck gets Page Up and Page Down, and all keys after Escape: ${name}`, async () => {
    const host = await openHost(body + DECK_KEYS);
    const frame = await (await host.waitForSelector('iframe')).contentFrame();
    await hasStarted(frame);
    const events = () => frame.locator('main').getAttribute('data-events');
    const wanted = [];
    const heard = () => becomes(() => host.evaluate(() => globalThis.keys.join()), wanted.join());
    for (const [key, code] of [['PageDown', PAGE_DOWN], ['PageUp', PAGE_UP], ['Escape']]) {
      const start = await events();
      await frame.getByRole('button', { name: 'One event forward' }).click();
      await frame.waitForFunction((before) => document.querySelector('main').dataset.events !== before, start);
      const clicked = await events();
      await host.keyboard.press('ArrowRight');
      await frame.waitForFunction((before) => document.querySelector('main').dataset.events !== before, clicked);
      const stepped = await events();
      await host.keyboard.press(key);
      if (code && getsFirst) wanted.push(code);
      await host.waitForFunction(() => document.activeElement === document.body);
      await heard();
      await host.keyboard.press('ArrowRight');
      wanted.push(RIGHT);
      await heard();
      assert.equal(await events(), stepped, `${key} does not move the run`);
    }
  });
}

test('Escape closes a dialog of the frame before it gives the keys back', async () => {
  const host = await openHost(RUN + DECK_KEYS);
  const frame = host.frames()[1];
  await hasStarted(frame);
  await frame.getByRole('button', { name: 'One event forward' }).click();
  await host.keyboard.press('?');
  await frame.getByRole('dialog', { name: 'Help' }).waitFor();
  await host.keyboard.press('Escape');
  await frame.getByRole('dialog', { name: 'Help' }).waitFor({ state: 'hidden' });
  assert.equal(await host.evaluate(() => document.activeElement.tagName), 'IFRAME');
  await host.keyboard.press('Escape');
  await host.waitForFunction(() => document.activeElement === document.body);
});

test('the controls of a frame do not wait for the later part, and the host is greeted when that comes', SPLIT_ONLY, async () => {
  const { origin, below } = await theSite();
  const host = await openHost('<script>heard = []; addEventListener("message", ({ data }) => heard.push(data.event));</script><iframe title="A run" width="640" height="400"></iframe>');
  let resolve;
  const promise = new Promise((done) => { resolve = done; });
  await host.route(/split_host\.wasm/, (route) => promise.then(() => route.continue()));
  await host.locator('iframe').evaluate((frame, src) => frame.setAttribute('src', src), `${origin}${below}?embed=1&n=7`);
  const frame = host.frameLocator('iframe');
  await frame.getByRole('button', { name: 'One event forward' }).click();
  await frame.locator('main:not([data-events="0"])').waitFor();
  assert.deepEqual(await host.evaluate(() => globalThis.heard), []);
  resolve();
  await host.waitForFunction(() => globalThis.heard.includes('ready'));
});
