// The main settings in a frame, in another system, and in a sweep over systems.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { accessible, becomes, closePage, hasStarted, inEachFont, openHost, openPage, painted, shot } from './harness.mjs';
import { SYSTEMS } from './registry.mjs';

const FRAME = '?embed=1&view=stage,overview';
const values = (page) => page.locator('.primary-settings .number input').evaluateAll((all) => all.map((it) => it.value).join());

/** Runs in the page: what scrolls, is cut off, lies outside the window, or is too small a target. */
function misfits() {
  const shown = (selector) => [...document.querySelectorAll(selector)].filter((it) => it.checkVisibility());
  const box = (it) => it.getBoundingClientRect();
  const isCut = (it) => it.scrollHeight > it.clientHeight + 2 || it.scrollWidth > it.clientWidth + 1;
  const isOutside = (it) => box(it).bottom > innerHeight || box(it).right > innerWidth;
  const isNameCut = (name) => {
    const [inner, outer] = [name, name.parentElement].map(box);
    const isAbsent = inner.top >= outer.bottom - 0.5;
    return isAbsent ? name.matches('[aria-current] > *') : inner.right > Math.min(outer.right, box(name.closest('ol')).right) + 1;
  };
  return [
    ...shown('.embed, .embed .main, .caption, .says, .what-changed, .phase-bar .verdict, .sliders :is(label, .detail, header, .field)').filter((it) => isCut(it) || isOutside(it)),
    ...shown('.phase-bar ol span').filter(isNameCut),
    ...shown('.embed :is(.phase-bar, .transport, .sliders) :is(button, input, a), .reset').filter((it) => Math.min(box(it).width, box(it).height) < 24),
  ].map((it) => `${it.localName}.${it.className} ${it.textContent.slice(0, 200)}`);
}

/** Runs in the page: where the stage ends and the settings are. */
function edges() {
  const [stage, settings] = ['.stage', '.primary-settings :is(input, select)'].map((it) => document.querySelector(it).getBoundingClientRect());
  return { stage: stage.bottom, width: stage.width, settings: settings.top, playing: Boolean(document.querySelector('.caption.playing')) };
}

/**
 * Plays the start of a run, pauses it, and goes to its end. Returns the misfits and edges on the way.
 * @param {import('playwright-core').Page} page
 */
async function watch(page) {
  const samples = [];
  const sample = async () => samples.push(await page.evaluate(`({ misfits: (${misfits})(), ...(${edges})() })`));
  await page.keyboard.press('Home');
  await sample();
  await page.keyboard.press('Space');
  for (let count = 0; count < 8; count += 1) await painted(page, 2).then(sample);
  for (const key of ['Space', 'End']) await page.keyboard.press(key).then(sample);
  return samples;
}

test('a student adds a traitor, reads the reason, and resets the frame', inEachFont(async () => {
  const host = await openHost(`<iframe src="{page}${FRAME}&behaviour=two-faced&speed=5000" title="A run" width="640" height="400" sandbox="allow-scripts"></iframe>`);
  const frame = host.frames()[1];
  await hasStarted(frame);
  await frame.getByRole('slider', { name: /Traitors/ }).press('ArrowRight');
  await frame.locator('.bound.bad').waitFor();
  await frame.locator('.caption.reason.bad').waitFor();
  assert.deepEqual(await frame.evaluate(misfits), []);
  await shot(host, 'sliders-violated');
  // A request's name needs most room in the last line, wherever the wording puts it.
  const chip = await frame.locator('.reason .says').evaluateHandle((says) => says.appendChild(says.querySelector('.request').cloneNode(true)));
  assert.deepEqual(await frame.evaluate(misfits), []);
  await chip.evaluate((copy) => copy.remove());
  await frame.getByRole('slider', { name: /Latency/ }).press('ArrowRight');
  await frame.getByRole('button', { name: 'Reset' }).click();
  await becomes(() => values(frame), '4,1,40');
  await frame.locator('.caption:not(.bad)').getByText(/catches up/).waitFor();
}));

const RUNS = [...SYSTEMS.map((it) => `protocol=${it}`), 'preset=two-of-four', 'preset=hotstuff-fork', 'preset=crashed-primary', 'preset=too-many-crashes'];
/** By the frame's width, the least height of the stage with its phase bar during playback. */
const LEAST_STAGE = { 640: 280, 320: 230 };

// German has the longest texts.
test('the frame of every system is mostly stage, is steady, and cuts no text', inEachFont(async () => {
  const wrong = new Set();
  for (const query of RUNS) {
    const page = await openPage({ path: `${FRAME}&${query}&lang=de&speed=800&autoplay=0`, width: 640, height: 400 });
    for (const width of [640, 320]) {
      await page.setViewportSize({ width, height: 400 });
      assert.equal(await page.locator('.sliders .field:visible').count(), 3, query);
      const note = (text) => wrong.add(`${query} at ${width}: ${text}`);
      const samples = await watch(page);
      const heights = [...new Set(samples.filter((it) => it.playing).map((it) => it.stage))];
      samples.flatMap((it) => it.misfits).forEach(note);
      if (heights.length !== 1 || heights[0] < LEAST_STAGE[width]) note(`the stage ends at ${heights}`);
      if (samples.some((it) => it.width !== width)) note('the stage is narrower than the frame');
      if (samples.some((it) => it.settings !== samples[0].settings)) note('the settings move');
      if (query.startsWith('preset')) await shot(page, `sliders-${width}-${query.split('=')[1]}`);
    }
    if (query.startsWith('preset')) await accessible(page);
    await closePage(page);
  }
  assert.deepEqual([...wrong], []);
}));

test('on a phone, the full page cuts no phase, verdict or caption', inEachFont(async () => {
  const wrong = new Set();
  for (const query of RUNS) {
    const page = await openPage({ path: `?${query}&lang=de&speed=800&autoplay=0`, width: 320, height: 800 });
    for (const text of (await watch(page)).flatMap((it) => it.misfits)) wrong.add(`${query}: ${text}`);
    await closePage(page);
  }
  assert.deepEqual([...wrong], []);
}));

test('no system refuses an end of a main slider', async () => {
  for (const system of SYSTEMS) {
    const page = await openPage({ path: `?protocol=${system}&autoplay=0&until=1` });
    await page.locator('.primary-settings').waitFor();
    for (const slider of (await page.locator('.primary-settings').getByRole('slider').all()).reverse()) {
      for (const key of ['End', 'Home']) {
        await slider.press(key);
        await painted(page, 2);
        assert.deepEqual(await page.getByText('cannot be run').allTextContents(), [], system);
      }
    }
    await closePage(page);
  }
});

test('a finger finds the speed and the steps in the menu of a frame', async () => {
  const page = await openPage({ path: `${FRAME}&autoplay=0`, width: 320, height: 400, touch: true });
  assert.equal(await page.locator('.transport button:visible').count(), 2);
  await page.getByRole('button', { name: 'Playback options' }).tap();
  const { x, y } = await page.locator('.popup').boundingBox();
  assert.ok(x >= 0 && y >= (await page.evaluate(edges)).stage, `the menu begins at ${x}, ${y}`);
  await page.getByRole('button', { name: '2×' }).tap();
  await page.locator('.popup .option button').last().tap();
  await page.locator('.main:not([data-events="0"])').waitFor();
  await shot(page, 'sliders-menu');
  await accessible(page);
});

test('the settings follow into another protocol, and into the preview of its frame', async () => {
  const page = await openPage({ path: '?n=7&f=2&behaviour=two-faced&latency=100', calm: true, dark: true });
  await page.locator('.system').click();
  await page.locator('.systems .card', { hasText: /^\s*HotStuff/ }).click();
  await becomes(() => new URL(page.url()).search, '?preset=hotstuff-phases&n=7&f=2&attack=two-faced&latency=100&t=0.9&rest=1');
  assert.equal(await values(page), '7,2,100');
  await page.getByRole('button', { name: 'Share', exact: true }).click();
  await page.getByRole('button', { name: 'Web page' }).click();
  const player = page.getByRole('radio', { name: 'Player' });
  await player.check();
  await becomes(() => values(page.frameLocator('.frame-preview iframe[src*="embed=1"]')), '7,2,100');
  assert.ok(await player.evaluate((radio) => radio === document.activeElement));
  await shot(page, 'sliders-share');
});

test('a sweep loads the systems that it varies', async () => {
  const page = await openPage({ path: '?requests=1&vary=protocol=pbft,tendermint,hotstuff&vary=n=4..10:3&seeds=1' });
  await page.getByText(/^9 of 9 runs/).waitFor();
  await page.locator('.sweep-results svg').getByText('HotStuff', { exact: true }).waitFor();
  await shot(page, 'sweep-protocols');
});

test('the frame that Share writes fits a host page on a phone', async () => {
  const page = await openPage({ path: '?autoplay=0' });
  for (const name of ['Share', 'Web page']) await page.getByRole('button', { name, exact: true }).click();
  await page.getByRole('radio', { name: 'Player' }).check();
  const frame = await page.getByRole('textbox', { name: 'Web page', exact: true }).inputValue();
  const host = await openHost(frame, { width: 390, height: 844 });
  assert.ok((await host.locator('iframe').boundingBox()).width <= 390);
});
