// What a visitor downloads, counted at the server with the service worker on, and what then opens offline.

/** @import { Page } from 'playwright-core' */

import assert from 'node:assert/strict';
import { readFileSync, readdirSync } from 'node:fs';
import { basename, extname } from 'node:path';
import { beforeEach, test } from 'node:test';
import { gzipSync } from 'node:zlib';
import { TARGET } from './built.mjs';
import { theSite, written } from './chromium.mjs';
import { command, openPanel, pickFile } from './controls.mjs';
import { becomes, hasSavedDownloads, hasStarted, openHost, openPage } from './harness.mjs';
import { button } from './scenarios.mjs';
import { DIST, TYPES } from './site.mjs';
import { SPLIT_ONLY } from './split.mjs';

const FOLDER = readdirSync(DIST).find((name) => /^[0-9a-f]{16}$/.test(name)) ?? '';
const FILES = ['', ...readdirSync(DIST).filter(extname), ...readdirSync(`${DIST}/${FOLDER}`).map((name) => `${FOLDER}/${name}`)];
const NEW_FOLDER = 'f'.repeat(16);
const { origin, below, pages } = await theSite();

/** @type {{ file: string, bytes: number }[]} */
let sent = [];

/**
 * Serves the site as common hosts do: gzipped, and with an ETag for revalidation.
 * @param {(text: string) => string} rename changes the names of files, and the lists of them
 */
function publish(rename = (text) => text) {
  for (const path of FILES) {
    pages.set(below + path, (response) => response.writeHead(404).end());
    pages.set(below + rename(path), (response) => {
      const name = path || 'index.html';
      const bytes = readFileSync(`${DIST}/${name}`);
      const body = gzipSync(['index.html', 'sw.js'].includes(name) ? rename(String(bytes)) : bytes, { level: 9 });
      const etag = `"${rename(FOLDER)}"`;
      const isKnown = response.req.headers['if-none-match'] === etag;
      const headers = { 'content-type': TYPES[extname(name)] ?? 'text/plain', 'content-encoding': 'gzip', 'cache-control': 'max-age=0', etag };
      sent.push({ file: basename(name), bytes: isKnown ? 0 : body.length });
      response.writeHead(isKnown ? 304 : 200, headers).end(isKnown ? undefined : body);
    });
  }
}

/**
 * The next release has another folder and other shared files. The policy holds the loader's hash.
 * @param {string} text
 */
const nextRelease = (text) => text.replaceAll(FOLDER, NEW_FOLDER).replaceAll(/shared_(?=\d)/g, 'shared_1')
  .replace("VERSION = '", '$&new').replace(/<meta http-equiv[^>]+>/, '');

beforeEach(() => {
  pages.clear();
  publish();
  sent = [];
});

const files = () => sent.map(({ file }) => file);
const parts = () => files().flatMap((file) => /^split_(\w+)/.exec(file)?.[1] ?? []);

async function visit(path = '') {
  const page = await openPage({ path, serviceWorkers: 'allow', calm: true });
  await hasSavedDownloads(page);
  return page;
}

/** @param {Page} page */
async function disconnect(page) {
  for (const path of pages.keys()) pages.set(path, (response) => response.destroy());
  await (await page.context().newCDPSession(page)).send('Network.clearBrowserCache');
  await page.context().setOffline(true);
}

/** @param {Page | import('playwright-core').Frame} page */
async function addTraitor(page) {
  await page.getByRole('slider', { name: /Traitors/ }).press('ArrowRight');
  await page.locator('.play').press('End');
  await page.locator('#why-says, .caption.reason').first().waitFor();
}

test('a first visit that is left open keeps to its limit, and downloads no part twice', SPLIT_ONLY, async (t) => {
  const page = await visit();
  await page.keyboard.press('End');
  await hasSavedDownloads(page);
  const total = sent.reduce((sum, { bytes }) => sum + bytes, 0);
  t.diagnostic(`${total} bytes in ${sent.length} requests: ${parts()}`);
  const { openVisitLimit } = JSON.parse(readFileSync(new URL('visits.json', TARGET), 'utf8'));
  assert.ok(total <= openVisitLimit, `${total} bytes`);
  assert.deepEqual(files().filter((file, index, all) => all.indexOf(file) < index && /wasm|css|bin/.test(file)), []);
  assert.deepEqual(files().filter((file) => /^worker|licences|schema|split_(share|settings|lesson)/.test(file)), []);
  assert.ok(files().indexOf('sw.js') > files().indexOf('split_diagram.wasm'), 'the service worker comes before the first screen');
});

test('the tour and an edit are fetched ahead, one part at a time, and then wait for no download', SPLIT_ONLY, async () => {
  const page = await openPage({ fresh: true, calm: true });
  const times = await page.evaluate(() => performance.getEntriesByType('resource').map((entry) => entry.toJSON()));
  const ahead = times.filter(({ name }) => /split_(screen|editing|outcome)\./.test(name));
  assert.equal(ahead.length, 3);
  assert.ok(ahead.slice(1).every(({ startTime }, index) => startTime >= ahead[index].responseEnd));
  sent = [];
  await addTraitor(page);
  await button(page, 'Take the tour').click();
  await button(page, 'Pay').waitFor();
  // The edit does not wait for the warnings about its inputs.
  const { warnings } = await page.evaluate('quorumscope.needs');
  assert.deepEqual(files().filter((file) => !['icon.svg', ...warnings].includes(file)), []);
});

test('a link does not fetch the tour ahead, and the tour fetches nothing ahead', SPLIT_ONLY, async () => {
  await visit('?n=7');
  assert.ok(!parts().includes('screen'));
  sent = [];
  await visit('?tour');
  assert.deepEqual(parts().filter((part) => /editing|outcome|guide/.test(part)), []);
});

test('the first move of a slider in a frame needs no download', SPLIT_ONLY, async () => {
  const host = await openHost('<iframe src="{page}?embed=1&view=stage,overview" title="A run" width="640" height="400"></iframe>', { fresh: true });
  const [, frame] = host.frames();
  await hasStarted(frame);
  sent = [];
  await addTraitor(frame);
  assert.deepEqual(files(), []);
});

/** @type {Record<string, (page: Page) => Promise<unknown>>} */
const USES = {
  'an edited run': addTraitor,
  'the tour': (page) => button(page, 'Take the tour').click(),
  'a preset': (page) => openPanel(page, 'Scenarios').then(() => page.locator('.card.run').nth(2).click()),
  'another system': (page) => openPanel(page, 'Settings').then(() => page.locator('#system').selectOption({ index: 3 })),
  'the course': (page) => button(page, 'Course').click(),
};

for (const [what, use] of Object.entries(USES)) {
  test(`${what} that was reached by clicks opens offline by its address`, SPLIT_ONLY, async () => {
    const page = await visit();
    await use(page);
    const shown = async () => [await page.title(), await page.locator('.main').getAttribute('data-end-hash')];
    const before = await shown();
    await hasSavedDownloads(page);
    await disconnect(page);
    await page.reload();
    assert.deepEqual(await page.getByText(/you are offline/i).allInnerTexts(), [], page.problems.join());
    assert.deepEqual(await shown(), before);
    page.problems.length = 0;
  });
}

test('a dialog, a panel and the file module that are missing offline say so, and load once online', SPLIT_ONLY, async () => {
  const page = await visit();
  await command(page, 'Files: save, open');
  await page.keyboard.press('Escape');
  await disconnect(page);
  const alert = page.getByRole('alert').filter({ hasText: /you are offline/i });
  await button(page, 'Share').click();
  await button(alert, 'Close').click();
  await pickFile(page, { name: 'run.json', mimeType: 'application/json', buffer: Buffer.from('{}') });
  await button(alert, 'Close').click();
  await openPanel(page, 'Settings');
  await alert.waitFor();
  publish();
  await page.context().setOffline(false);
  await button(page, 'Try again').click();
  await page.locator('#system').waitFor();
  assert.match(await written(page, '{}', 'mermaid'), /^sequenceDiagram/);
  page.problems.length = 0;
});

for (const [how, folder] of [['succeeds', NEW_FOLDER], ['breaks off', FOLDER]]) {
  test(`what was used opens offline after an upgrade that ${how} in the background`, SPLIT_ONLY, async () => {
    const page = await visit();
    await openPanel(page, 'Settings');
    await hasSavedDownloads(page);
    const used = parts().sort();
    pages.set('/elsewhere', '<!doctype html><link rel="icon" href="data:,">');
    await page.goto(`${origin}/elsewhere`);
    publish(nextRelease);
    if (folder === FOLDER) pages.set(`${below}${NEW_FOLDER}/split_settings.wasm`, (response) => response.destroy());
    sent = [];
    await page.evaluate(async (scope) => { await (await navigator.serviceWorker.getRegistration(scope))?.update(); }, below);
    await becomes(() => page.evaluate(async (scope) => {
      const { installing, waiting, active } = await navigator.serviceWorker.getRegistration(scope) ?? {};
      return (installing ?? waiting ?? active)?.state;
    }, below), 'activated');
    if (folder === NEW_FOLDER) assert.deepEqual(parts().sort(), used);
    await disconnect(page);
    await page.goto(origin + below);
    assert.equal(await page.evaluate('quorumscope.parts'), `./${folder}/`);
    await addTraitor(page);
    await openPanel(page, 'Settings');
    await page.locator('#system').waitFor();
    page.problems.length = 0;
  });
}
