// The primer: its text without scripts, its live figures, their snippets and its translations.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { gzipSync } from 'node:zlib';
import { theSite } from './chromium.mjs';
import { liveFigure } from './figures.mjs';
import { accessible, becomes, fitsSideways, hasSavedDownloads, openHost, openPage } from './harness.mjs';
import { DIST } from './site.mjs';

const IDEAS = 36;
const HTML = readFileSync(join(DIST, 'primer/index.html'), 'utf8');
/** Only the shipped page has stills. */
const WITH_STILLS = { skip: !HTML.includes('data:image/svg') && 'the development page has no stills' };
/** About 5 % above its size, in gzipped bytes. */
const SIZE_LIMIT = 103_000;

const openPrimer = (path = '', options = {}) => openPage({ path: `primer/${path}`, started: false, ...options });

test('the contents lead to a figure that comes alive, and whose snippet works on another site', async () => {
  const page = await openPrimer();
  await page.getByRole('navigation', { name: 'Contents' }).getByRole('link', { name: 'Scaling out' }).click();
  await becomes(() => page.locator('.contents [aria-current]').allTextContents().then(String), 'Scaling out');
  const figure = await liveFigure(page, '#scale-out');
  const sentence = figure.getByText(/ fail/).first();
  const before = await sentence.textContent();
  await figure.getByRole('slider', { name: 'Servers' }).press('End');
  await becomes(async () => await sentence.textContent() !== before, true, 'the sentence follows the slider');

  await page.locator('#scale-out').getByText('Use this figure').click();
  await page.locator('#scale-out').getByRole('radio', { name: 'HTML' }).check();
  const snippet = await page.locator('#scale-out').getByRole('textbox').inputValue();
  assert.doesNotMatch(snippet, /<iframe|="\.\./);
  const host = await openHost(`<main>${snippet}</main>`);
  const copy = await liveFigure(host, 'main');
  assert.equal(await copy.getByText(/ fail/).first().textContent(), before);
});

test('each figure is offered as a line of Markdown whose picture the site has, and as an iframe', WITH_STILLS, async () => {
  const page = await openPrimer('de/');
  const lines = await page.locator('.offer textarea').evaluateAll((all) => all.map((field) => field.value));
  assert.equal(lines.length, IDEAS + 1);
  for (const line of lines) {
    const [, picture, link] = /^\[!\[.+\]\((http.+\/primer\/de\/stills\/[\w-]+\.svg)\)\]\((http.+)\)$/.exec(line);
    assert.match(await (await page.request.get(picture)).text(), /^<svg [^>]*xml:lang='de'/);
    assert.match(link, /^[^?]*\/\?.*figure=.*lang=de/);
  }
  const section = page.locator('#omission');
  await section.locator('summary').click();
  await section.getByRole('radio', { name: 'Obsidian' }).check();
  await accessible(page, '#omission .offer');
  const host = await openHost(await section.getByRole('textbox').inputValue());
  await host.frameLocator('iframe').getByRole('slider', { name: /Kapazität/ }).waitFor();
});

test('without scripts, each idea has its still, and the page is small', WITH_STILLS, async () => {
  const page = await openPrimer('', { javaScriptEnabled: false });
  assert.equal(await page.locator('section:has(h3):has(figure img[alt]):has(.step a)').count(), IDEAS);
  const size = gzipSync(HTML, { level: 9 }).length;
  assert.ok(size < SIZE_LIMIT, `${size} bytes`);
});

test('the text is painted before a figure begins to load', async () => {
  const page = await openPrimer('#clocks', { fresh: true });
  await liveFigure(page, '#clocks');
  const { painted, loaded } = await page.evaluate(() => ({
    painted: performance.getEntriesByName('first-contentful-paint')[0].startTime,
    loaded: Math.min(...[...document.querySelectorAll('iframe')].map((frame) => frame.contentWindow.performance.timeOrigin - performance.timeOrigin)),
  }));
  assert.ok(painted <= loaded, `painted at ${painted} ms, and the first frame began at ${loaded} ms`);
});

test('every figure comes alive, in the language of its page, without a notice', async () => {
  for (const [path, language] of [['', 'en'], ['de/', 'de']]) {
    const page = await openPrimer(path);
    const anchors = await page.locator('section:has(h3)').evaluateAll((all) => all.map(({ id }) => id));
    assert.equal(anchors.length, IDEAS);
    for (const anchor of anchors) {
      const figure = await liveFigure(page, `#${anchor}`);
      assert.equal(await figure.locator('html').getAttribute('lang'), language, anchor);
      assert.equal(await figure.getByRole('alert').filter({ hasText: /\w/ }).count(), 0, anchor);
    }
  }
});

test('each language is accessible on a phone and in the dark theme, and leads into the course', async () => {
  const { origin, below } = await theSite();
  for (const [path, dark, query] of [['', false, ''], ['de/', true, '&lang=de'], ['es/', false, '&lang=es']]) {
    const page = await openPrimer(path, { width: 320, height: 640, dark });
    await fitsSideways(page);
    await accessible(page, { exclude: ['iframe'] });
    const link = await page.locator('#network .step a').evaluate(({ href }) => href);
    assert.equal(link, `${origin}${below}?chapter=one-service&step=1&primer=network${query}`);
  }
});

test('only the first figure plays by itself, and none if motion is reduced', async () => {
  const page = await openPrimer();
  const first = await liveFigure(page, 'main > figure');
  await first.getByRole('button', { name: 'Pause' }).waitFor();
  const second = await liveFigure(page, '#network');
  await second.getByRole('button', { name: 'Play' }).waitFor();

  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.reload();
  const still = await liveFigure(page, 'main > figure');
  await still.getByRole('button', { name: 'Play' }).waitFor();
});

test('a visited primer opens without a network, with its live figure', WITH_STILLS, async () => {
  const page = await openPrimer('#clocks', { serviceWorkers: 'allow' });
  await liveFigure(page, '#clocks');
  await hasSavedDownloads(await (await page.locator('#clocks iframe').elementHandle()).contentFrame());
  await becomes(() => page.evaluate(async () => Boolean(await caches.match('index.html') && await caches.match('../embed.js'))), true);
  await page.context().setOffline(true);
  await page.reload();
  await liveFigure(page, '#clocks');
  // The browser logs what a neighbouring figure could not download.
  page.problems.length = 0;
});

test('the primer of a new release runs with its own scripts at the first visit', async (t) => {
  const { below, pages } = await theSite();
  const scripts = ['embed.js', 'primer/primer.js'];
  const page = await openPrimer('', { serviceWorkers: 'allow' });
  const areSaved = async (names) => Boolean(navigator.serviceWorker.controller)
    && (await Promise.all(names.map((name) => caches.match(`../${name}`)))).every(Boolean);
  await becomes(() => page.evaluate(areSaved, scripts), true);
  for (const name of scripts) {
    pages.set(below + name, `${readFileSync(join(DIST, name), 'utf8')}\n;(globalThis.newer ??= []).push('${name}');`);
    t.after(() => pages.delete(below + name));
  }
  await page.reload();
  assert.deepEqual(await page.evaluate(() => globalThis.newer?.toSorted()), scripts);
  await page.context().setOffline(true);
  await page.reload();
  assert.ok(await page.evaluate(() => Boolean(customElements.get('quorumscope-run'))), 'the saved script runs without a network');
  // The browser logs what a figure could not download.
  page.problems.length = 0;
});

test('a presentation that was given once is given again without a network, with its questions', WITH_STILLS, async () => {
  const page = await openPrimer('?quorumscope-present=1.999', { serviceWorkers: 'allow' });
  const slide = page.locator('dialog quorumscope-run:not([inert])').frameLocator('iframe');
  await slide.locator('main[data-drawn="true"]').waitFor();
  await page.locator('dialog quorumscope-run[inert]').frameLocator('iframe').locator('main[data-drawn="true"]').waitFor();
  for (const frame of await page.locator('dialog iframe').elementHandles()) await hasSavedDownloads(await frame.contentFrame());
  await becomes(() => page.evaluate(async () => Boolean(await caches.match('index.html') && await caches.match('../embed.js'))), true);
  await page.context().setOffline(true);
  await page.reload();
  await slide.locator('main[data-drawn="true"]').waitFor();
  await page.keyboard.press('PageDown');
  await slide.getByRole('slider', { name: /Latency/ }).press('End');
  await slide.getByRole('button', { name: 'Reset' }).waitFor();
  await slide.locator('main[data-drawn="true"]').waitFor();
  assert.equal(await slide.locator('.notice:visible').count(), 0);
  // The browser logs what the figure after that could not download.
  page.problems.length = 0;
});

test('after one visit, the button of the first figure works without a network', WITH_STILLS, async () => {
  const page = await openPrimer('', { serviceWorkers: 'allow', calm: true });
  await liveFigure(page, 'main > figure');
  await hasSavedDownloads(await (await page.locator('main > figure iframe').elementHandle()).contentFrame());
  const worker = await (await page.request.get(new URL('../sw.js', page.url()).href)).text();
  const needs = JSON.parse(/^const NEEDS = (.*);$/m.exec(worker)[1]);
  await becomes(() => page.evaluate(async (files) => {
    const requests = await Promise.all((await caches.keys()).map(async (name) => (await caches.open(name)).keys()));
    return files.filter((file) => !requests.flat().some(({ url }) => url.endsWith(`/${file}`))).join();
  }, ['embed.js', ...needs.editing, ...needs.replays]), '');
  await page.context().setOffline(true);
  await page.reload();
  const figure = await liveFigure(page, 'main > figure');
  const before = await figure.locator('.sentence').innerText();
  await figure.getByRole('button', { name: /^Crash/ }).click();
  await becomes(async () => await figure.locator('.sentence:not(.pending)').innerText() !== before, true);
  assert.equal(await figure.locator('.notice:visible').count(), 0);
  // The browser logs what a neighbouring figure could not download.
  page.problems.length = 0;
});

test('a question leads back to its section', async () => {
  const page = await openPrimer();
  await page.locator('#clocks .step a').click();
  await page.getByRole('link', { name: 'Back to the primer' }).click();
  await page.waitForURL(/primer\/#clocks$/);
});

test('in print, the figures stay and the navigation goes', WITH_STILLS, async () => {
  const page = await openPrimer();
  await liveFigure(page, '#network');
  await page.emulateMedia({ media: 'print' });
  assert.equal(await page.locator('figure img:visible').count(), IDEAS + 1);
  assert.equal(await page.locator('nav:visible, .offer:visible').count(), 0);
});
