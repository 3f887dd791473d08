// The table of visitors: one journey, with each of the settings and devices that people bring.

import assert from 'node:assert/strict';
import { readFileSync, readdirSync } from 'node:fs';
import { test } from 'node:test';
import { theSite } from './chromium.mjs';
import { accessible, becomes, fitsSideways, hasStarted, idle, openPage, shot, withoutWaiting } from './harness.mjs';
import { imitateTranslation } from './translator.mjs';
import { cutTexts, imitateDarkMode, invisibleTexts, recordSpeech } from './visitors-checks.mjs';

/** @import { Locator, Page } from 'playwright-core' */
/**
 * @typedef {object} Row
 * @property {object} [options] those of `openPage`
 * @property {number} [font] the browser's default font size, in pixels
 * @property {(page: Page) => Promise<unknown>} [onLoad] what the browser does to each document
 * @property {boolean} [keyboard] whether the visitor has no pointer
 */
/** @typedef {Awaited<ReturnType<typeof arrive>>} Visitor */

/** @type {Record<string, Row>} */
const VISITORS = {
  'a translated page': { onLoad: imitateTranslation },
  'forced colours': { options: { forcedColors: 'active', dark: true } },
  'a dark-mode extension': { onLoad: (page) => page.evaluate(imitateDarkMode) },
  'reduced motion': { options: { calm: true } },
  'a zoom of 200 %': { options: { width: 640, height: 360, deviceScaleFactor: 2 } },
  'a font of 24 px': { options: { fresh: true }, font: 24 },
  'the keyboard alone': { keyboard: true },
  'touch alone': { options: { width: 390, height: 844, touch: true } },
};
const RUN = 'n=4&f=1&behaviour=two-faced&speed=5000';

/** @type {(control: Locator) => Promise<void>} */
const tabTo = (control) => withoutWaiting(control.page(), async () => {
  for (let stops = 0; !await control.evaluate((it) => it.matches(':focus-visible')); stops += 1) {
    assert.ok(stops < 100, `Tab does not reach ${control}`);
    await control.page().keyboard.press('Tab');
  }
});

/**
 * Opens a visitor's browser, and returns what they can do in it.
 * @param {string} name
 * @param {Row} row
 */
async function arrive(name, { options = {}, font, onLoad, keyboard }) {
  const { origin, below, pages } = await theSite();
  pages.set('/blank', '<!doctype html><link rel="icon" href="data:,">');
  const page = await openPage({ ...options, url: `${origin}/blank`, started: false });
  const size = page.viewportSize();
  await page.addInitScript(recordSpeech);
  if (font) await (await page.context().newCDPSession(page)).send('Page.setFontSizes', { fontSizes: { standard: font } });
  const spoken = () => page.evaluate(() => globalThis.spoken);
  return {
    page,
    /** What was announced since the last action. */
    spoken,
    hears: (words) => becomes(() => spoken().then((all) => words.test(all.join(' ')) || all), true),
    button: (label) => page.getByRole('button', { name: label, exact: true }),
    async open(query) {
      await page.setViewportSize(query.includes('embed') ? { width: Math.min(size.width, 640), height: 400 } : size);
      await page.goto(origin + below + query);
      await hasStarted(page);
      assert.equal(await page.evaluate(() => getComputedStyle(document.documentElement).fontSize), `${font ?? 16}px`);
      await onLoad?.(page);
      await idle(page);
    },
    async press(control, { key = 'Enter', position } = {}) {
      if (keyboard) await tabTo(control);
      await page.evaluate(() => { globalThis.spoken = []; });
      await (keyboard ? page.keyboard.press(key) : control[options.touch ? 'tap' : 'click']({ position }));
      if (keyboard) await becomes(() => page.locator(':focus:visible').count(), 1, `the focus after ${control}`);
    },
    async reads(place) {
      await idle(page);
      await shot(page, `visitors-${name.replace(/\W+/g, '-')}-${place}`);
      assert.deepEqual({ cut: await page.evaluate(cutTexts), invisible: await page.evaluate(invisibleTexts) }, { cut: [], invisible: [] }, place);
      if (keyboard) assert.equal(await page.locator(':focus:visible').count(), 1, `the focus in the ${place}`);
      await fitsSideways(page);
      await accessible(page);
    },
  };
}

/** @type {(visitor: Visitor, place: string) => Promise<void>} */
async function raiseF({ page, press, hears, spoken, reads }, place) {
  await page.locator('.play[aria-label=Play]').waitFor();
  await idle(page);
  assert.deepEqual((await spoken()).filter((it) => !it.includes('Faults tolerated')), [], 'a run that plays unasked announces only its result');
  const field = page.locator('.primary-settings .stepper', { hasText: 'Traitors' });
  const slider = field.getByRole('slider');
  if (await slider.isVisible()) {
    const position = await slider.evaluate((it) => ({ x: 8 + (it.clientWidth - 16) * 2 / it.max, y: it.clientHeight / 2 }));
    await press(slider, { key: 'ArrowRight', position });
  } else await press(field.getByRole('button').last());
  await page.locator('.phase-bar .violation').waitFor();
  await page.locator('.caption.reason.bad, .explanation.bad').waitFor();
  assert.equal(await field.getByRole('textbox').inputValue(), '2');
  assert.doesNotMatch(await page.locator('.bound.bad').innerText(), /holds/);
  await hears(/3f\s\+\s1 fails.*Safety violated.*only traitors are in both/);
  await reads(place);
  const changed = await page.locator('.what-changed').allTextContents();
  assert.equal((await spoken()).filter((it) => !changed.includes(it)).length, 1, `one announcement: ${await spoken()}`);
}

/** @type {(visitor: Visitor) => Promise<void>} */
async function askWhy({ page, press, reads }) {
  await press(page.locator('.phase-bar .violation'));
  const isInSight = (title) => {
    const { x, y, height } = title.getBoundingClientRect();
    return title.contains(document.elementFromPoint(x + 5, y + height / 2));
  };
  await becomes(() => page.locator('#why-title').evaluate(isInSight), true, 'the reason is in sight');
  await reads('reason');
}

/** @type {(visitor: Visitor, place: string) => Promise<void>} */
async function stepThrough({ page, press, hears, reads }, place) {
  for (let step = 0; step < 6; step += 1) {
    await press(page.locator('.play + button'));
    assert.deepEqual(await page.evaluate(cutTexts), [], place);
    if (step === 0) await hears(/\w/);
  }
  await reads(place);
}

/** @type {(visitor: Visitor) => Promise<void>} */
async function takeTourScreen({ page, press, button, spoken, reads }) {
  await press(button('Take the tour'));
  await press(button(/^Step 5 of/));
  await press(button('7'));
  await page.locator('.screen[data-state=result]').waitFor();
  await reads('tour');
  assert.equal((await spoken()).length, 1, 'only the result is announced');
  assert.match((await spoken())[0], /^Lies win/i);
  await press(button('Skip'));
}

/** @type {(visitor: Visitor) => Promise<void>} */
async function share({ page, press, button, hears, reads }) {
  await press(button('Share'));
  assert.match(await page.locator('#share-text').inputValue(), /f=2|#s=/);
  await press(button('Copy'));
  await hears(/cop/i);
  await reads('share');
  await press(button('Close'));
}

for (const [name, row] of Object.entries(VISITORS)) {
  test(name, async () => {
    const visitor = await arrive(name, row);
    await visitor.open(`?${RUN}&embed=1&view=stage,overview`);
    await raiseF(visitor, 'frame');
    await visitor.open(`?${RUN}&embed=1&autoplay=0`);
    await stepThrough(visitor, 'frame-steps');
    await visitor.open(`?${RUN}&autoplay=0`);
    await stepThrough(visitor, 'page-steps');
    await visitor.open(`?${RUN}`);
    await raiseF(visitor, 'page');
    await askWhy(visitor);
    await share(visitor);
    await visitor.press(visitor.button('Compare without the cause'));
    await visitor.open('');
    assert.deepEqual(await visitor.spoken(), [], 'no caption is announced unasked');
    await takeTourScreen(visitor);
  });
}

test('a crowded phase bar drops only some of its names', async () => {
  const page = await openPage({ calm: true });
  await page.getByRole('button', { name: 'Crash the primary' }).click();
  await page.locator('.phase-bar .verdict', { hasText: 'Agreement holds' }).waitFor();
  for (const [width, most] of [[1280, 0], [1180, 2]]) {
    await page.setViewportSize({ width, height: 800 });
    await shot(page, `visitors-phases-${width}`);
    const dropped = await page.locator('.phase-bar ol span').evaluateAll((all) => all.filter((it) => it.offsetTop >= it.parentElement.clientHeight).map((it) => it.textContent));
    assert.ok(dropped.length <= most, `at ${width} px: ${dropped}`);
  }
});

test('no sign in the components may become an emoji on a phone', () => {
  const root = new URL('../../web/src/', import.meta.url);
  const files = readdirSync(root, { recursive: true }).filter((name) => name.endsWith('.rs'));
  const code = files.map((name) => readFileSync(new URL(name, root), 'utf8')).join('').replace(/aria-label=".*?"/g, '');
  assert.deepEqual(code.match(/.*[↔-↙↩↪▶◀⏩-⏺⚠✔✖](?!\\u\{fe0e\}).*/g), null);
});

test('every inverted text opts out of the plate that forced colours lay behind it', () => {
  const root = new URL('../../', import.meta.url);
  const sheets = readdirSync(new URL('web/src', root), { recursive: true }).filter((it) => it.endsWith('.css')).map((it) => `web/src/${it}`);
  const rules = ['static/page.css', ...sheets].flatMap((it) => readFileSync(new URL(it, root), 'utf8').split('}'));
  const inverted = rules.filter((it) => / color: var\(--(on-accent|on-traitor|raised|surface|paper|node)\)/.test(it));
  assert.deepEqual(inverted.filter((it) => !it.includes('forced-color-adjust: none')), []);
});
