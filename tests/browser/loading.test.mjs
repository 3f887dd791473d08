// Slow downloads, preloading, and a deployment while the page is open.

import assert from 'node:assert/strict';
import { readFile, readdir } from 'node:fs/promises';
import { afterEach, test } from 'node:test';
import { theSite } from './chromium.mjs';
import { command } from './controls.mjs';
import { accessible, becomes, hasSavedDownloads, hasStarted, openHost, openPage, scenarioOf } from './harness.mjs';
import { button, linkTo } from './scenarios.mjs';
import { DIST } from './site.mjs';

const FOLDER = (await readdir(DIST)).find((name) => /^[0-9a-f]{16}$/.test(name));
const PARTS = await readdir(`${DIST}/${FOLDER}`);
const NEW_FOLDER = '0123456789abcdef';
const SPLIT_ONLY = { skip: !PARTS.includes('parts.js') && 'needs the split build' };
const { origin, below, pages } = await theSite();

afterEach(() => pages.clear());

const notFound = (response) => response.writeHead(404).end();
const homePage = (response) => response.writeHead(200, { 'content-type': 'text/html' }).end('<!doctype html>');
const offer = (page) => page.locator('dialog.update[open]');
const openRaft = (page, seed) => page.evaluate((link) => { location.hash = link; }, linkTo({ protocol: 'raft', seed }));

/** Opens a page that the service worker controls. */
async function openControlled(path) {
  const page = await openPage({ path, serviceWorkers: 'allow' });
  await page.evaluate(() => navigator.serviceWorker.ready);
  await page.reload();
  return page;
}

/** Moves the parts to another folder, as a new build does; `missing` answers for the old ones. */
async function deploy(missing = notFound) {
  for (const name of PARTS) {
    pages.set(`${below}${FOLDER}/${name}`, missing);
    pages.set(`${below}${NEW_FOLDER}/${name}`, await readFile(`${DIST}/${FOLDER}/${name}`));
  }
  for (const name of ['', 'index.html', 'sw.js']) {
    const text = await readFile(`${DIST}/${name || 'index.html'}`, 'utf8');
    pages.set(below + name, text.replaceAll(FOLDER, NEW_FOLDER).replace(/VERSION = '\w+'/, "VERSION = 'new'"));
  }
}

async function reload(page, label = 'Reload') {
  await Promise.all([page.waitForEvent('load'), button(offer(page), label).click()]);
  await hasStarted(page);
  assert.equal(await page.evaluate(() => globalThis.quorumscope.parts), `./${NEW_FOLDER}/`);
  assert.equal(await page.locator('dialog.fatal').count(), 0);
  page.problems.length = 0;
}

for (const [what, name, query, options, controlled] of [
  ['the program', 'quorumscope-web_bg.wasm', '', {}],
  ['the player', 'split_player.wasm', '', SPLIT_ONLY],
  ['the layout', 'split_layout.wasm', '', SPLIT_ONLY],
  ['a file behind the service worker', 'de.words.bin', '&lang=de', {}, true],
]) {
  test(`a slow download of ${what} is no error, but a stall is`, options, async () => {
    const page = await (controlled ? openControlled('?autoplay=0') : openPage({ url: 'about:blank', started: false }));
    const bytes = await readFile(`${DIST}/${FOLDER}/${name}`);
    const requested = new Promise((resolve) => { pages.set(`${below}${FOLDER}/${name}`, resolve); });
    await page.addInitScript(() => {
      globalThis.now = 1;
      Date.now = () => globalThis.now;
    });
    // The harness's own navigation would wait for the download.
    await page.evaluate((url) => { location.href = url; }, `${origin}${below}?autoplay=0${query}`);
    const response = (await requested).writeHead(200, { 'content-type': 'application/wasm' });
    await page.waitForFunction(() => globalThis.now && document.readyState !== 'loading');
    // Timers of equal delay fire in order, so the page's check for a stall has run after this one.
    const skip = (ms) => page.evaluate((time) => new Promise((resolve) => {
      globalThis.now += time;
      setTimeout(resolve, 500);
    }), ms);
    let sent = 0;
    const send = async () => {
      response.write(bytes.subarray(sent, sent += Math.min(20_000, bytes.length >> 3)));
      await page.waitForFunction(() => globalThis.quorumscope.receivedAt() === Date.now());
    };
    const error = page.locator('dialog.fatal');
    for (let round = 0; round < 3; round += 1) {
      await send();
      await skip(8000);
      assert.equal(await error.count(), 0);
    }
    // Time keeps passing, because another file may still arrive.
    const clock = await page.evaluate(() => setInterval(() => { globalThis.now += 11_000; }, 100));
    await error.getByText('the site does not answer').waitFor();
    await page.evaluate((timer) => clearInterval(timer), clock);
    await send();
    await error.waitFor({ state: 'detached' });
    response.end(bytes.subarray(sent));
    await hasStarted(page);
  });
}

for (const [how, interrupt] of [['stalls', () => {}], ['breaks off', (response) => response.destroy()]]) {
  /** Answers with the first half of a text. */
  const halfOf = (text) => (response) => {
    response.writeHead(200, { 'content-type': 'text/html' }).write(text.slice(0, text.length / 2), () => interrupt(response));
  };

  test(`a returning visitor gets the saved lesson file and the saved page when their download ${how}`, async () => {
    const text = '# Week 3\n\nQuorums intersect.\n';
    pages.set(`${below}week3.md`, text);
    const page = await openControlled('?autoplay=0&n=7');
    await page.evaluate(() => navigator.serviceWorker.controller.postMessage({ lesson: ['week3.md'], parts: [] }));
    await becomes(() => page.evaluate(async () => Boolean(await caches.match('week3.md'))), true);
    pages.set(`${below}week3.md`, halfOf(text));
    const read = async () => (await fetch('week3.md', { signal: AbortSignal.timeout(30_000) })).text();
    assert.equal(await page.evaluate(read), text);

    pages.set(below, halfOf(await readFile(`${DIST}/index.html`, 'utf8')));
    await page.reload();
    await hasStarted(page);
    assert.equal(await page.locator('.stage .actor').count(), 8);
  });
}

test('a home page that came in place of a file is not saved', async () => {
  const page = await openControlled('?autoplay=0');
  const load = () => page.evaluate(() => globalThis.quorumscope.loadFile('es.words.bin').then((bytes) => bytes.byteLength));
  pages.set(`${below}${FOLDER}/es.words.bin`, homePage);
  assert.equal(await load(), '<!doctype html>'.length);
  pages.clear();
  assert.equal(await load(), (await readFile(`${DIST}/${FOLDER}/es.words.bin`)).length);
});

test('a browser that cannot parse the loader is told so', async () => {
  const html = await readFile(`${DIST}/index.html`, 'utf8');
  pages.set(below, html.replace(/<meta http-equiv[^>]*>/, '').replace("'use strict';", 'newer syntax;'));
  const page = await openPage({ started: false });
  assert.match(await page.getByRole('alert').innerText(), /older than 2023/);
  page.problems.length = 0;
});

test('a lesson preloads the course, its translations and its system, each once', SPLIT_ONLY, async () => {
  const page = await openPage({ path: '?chapter=raft&step=1&lang=de' });
  const requests = await page.evaluate(() => performance.getEntriesByType('resource').map((entry) => entry.toJSON()));
  for (const file of ['split_lesson.wasm', 'de-course.lesson.bin', 'de-raft.lesson.bin', 'split_whole_raft.wasm', 'de-glossary.words.bin', 'de-course.words.bin']) {
    assert.deepEqual(requests.filter(({ name }) => name.endsWith(file)).map(({ initiatorType }) => initiatorType), ['link'], file);
  }
});

for (const [answer, missing] of [['error 404', notFound], ['its home page', homePage]]) {
  test(`an old page offers to reload when the site answers for a part with ${answer}`, SPLIT_ONLY, async () => {
    const page = await openPage({ path: '?autoplay=0&n=7', fresh: true });
    await deploy(missing);
    await page.keyboard.press('/');
    await offer(page).getByText('A new version').waitFor();
    await reload(page);
    assert.equal((await scenarioOf(page)).nodes, 7);
  });
}

test('a missing part is a load error only while the site has the same build', SPLIT_ONLY, async () => {
  const page = await openPage({ path: '?autoplay=0', fresh: true });
  for (const name of PARTS) pages.set(`${below}${FOLDER}/${name}`, notFound);
  await openRaft(page, 1);
  const error = page.getByText('The system raft could not be loaded');
  await error.waitFor();
  assert.equal(await offer(page).count(), 0);
  await deploy();
  await openRaft(page, 2);
  await offer(page).waitFor();
  await page.getByText('Reload the page to use this').waitFor();
  assert.equal(await error.count(), 0);
  page.problems.length = 0;
});

test('a poster of an old build offers to reload', async () => {
  const page = await openPage({ path: '?runonclick&n=7', started: false });
  await deploy();
  await page.locator('.poster').click();
  await reload(page);
  assert.equal((await scenarioOf(page)).nodes, 7);
});

test('a new service worker brings a translated offer, and the reload keeps the run', async () => {
  const page = await openControlled('?autoplay=0&n=7&lang=de');
  await page.keyboard.press('End');
  const hash = () => page.locator('.main[data-ended=true]').getAttribute('data-trace-hash');
  const before = await hash();
  assert.equal(await offer(page).count(), 0);
  await deploy();
  await page.evaluate(async () => { await (await navigator.serviceWorker.ready).update(); });
  await offer(page).getByText('Eine neue Version').waitFor();
  await accessible(page);
  await reload(page, 'Neu laden');
  assert.equal(await hash(), before);
});

test('right after a deployment, the site is saved for offline use', SPLIT_ONLY, async () => {
  const page = await openControlled('?autoplay=0');
  await deploy();
  await page.reload();
  await command(page, 'Files: save, open');
  await button(page, 'Save for offline use').click();
  await page.getByText('The whole site is saved').waitFor();
});

test('what is opened right after a deployment opens offline, in the new build', SPLIT_ONLY, async () => {
  const page = await openControlled('?autoplay=0');
  await deploy();
  await page.goto(`${origin}${below}?preset=raft-failover&autoplay=0`);
  await hasStarted(page);
  await becomes(() => page.evaluate(async () => (await caches.keys()).map((it) => it.split(' ').pop()).join()), 'new');
  await hasSavedDownloads(page);
  await page.context().setOffline(true);
  await page.reload();
  await hasStarted(page);
  assert.equal(await page.evaluate(() => globalThis.quorumscope.parts), `./${NEW_FOLDER}/`);
  assert.equal((await scenarioOf(page)).protocol, 'raft');
  page.problems.length = 0;
});

test('an untouched frame of an old build renews itself', SPLIT_ONLY, async () => {
  const host = await openHost('<div style="height: 9000px"></div><iframe src="{page}?embed=1&protocol=hotstuff" title="A run" width="640" height="400"></iframe>');
  const frame = host.frames()[1];
  await frame.waitForFunction(() => globalThis.quorumscope);
  await deploy();
  await host.locator('iframe').scrollIntoViewIfNeeded();
  await becomes(() => frame.evaluate(() => globalThis.quorumscope?.parts).catch(() => ''), `./${NEW_FOLDER}/`);
  await hasStarted(frame);
  assert.equal(await frame.locator('dialog.fatal').count(), 0);
  assert.match(await frame.locator('.phase-bar').innerText(), /Pre-commit/i);
  host.problems.length = 0;
});
