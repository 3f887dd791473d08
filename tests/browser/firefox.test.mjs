// Firefox does what Chromium does: the page opens, plays, writes and reads, stands in frames, and
// bears random use. Its runs are those of the native core, event for event.

import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { after, test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { closeAll, theSite } from './chromium.mjs';
import { close, hasStarted, newPage } from './firefox.mjs';
import { use } from './monkey.mjs';
import { native } from './native.mjs';

const ROOT = fileURLToPath(new URL('../..', import.meta.url));
const quorumscope = native('--bin', 'quorumscope');
const AXE = createRequire(import.meta.url).resolve('axe-core/axe.min.js');

after(() => Promise.all([close(), closeAll()]));

/** A test with a page of its own, in which nothing may go wrong. */
function shows(name, options, check) {
  test(`Firefox: ${name}`, async () => {
    const page = await newPage(options);
    await hasStarted(page);
    await check(page);
    assert.deepEqual(page.problems, []);
    await page.close();
  });
}

/** The hash over all events of a run, as the command line tells it. */
function hashOf(scenario) {
  const { status, stdout, stderr } = quorumscope(['run', '-'], JSON.stringify(scenario));
  assert.equal(status, 0, stderr);
  return JSON.parse(stdout).trace_hash;
}

for (const [path, scenario] of Object.entries({
  '?autoplay=0&theme=light': {},
  '?autoplay=0&theme=dark&n=7&seed=42&latency=5..80&requests=8': { nodes: 7, seed: 42, latency: { model: 'uniform', min_ms: 5, max_ms: 80 }, workload: { requests: 8 } },
})) {
  shows(`the page is for everyone, and a run is that of the native core: ${path}`, { path }, async (page) => {
    await page.evaluate(await readFile(AXE, 'utf8'));
    const broken = await page.evaluate(async () => (await globalThis.axe.run()).violations.map(({ id, help }) => `${id}: ${help}`));
    assert.deepEqual(broken, []);
    await page.locator('aria/Play').click();
    await page.waitForFunction(() => Number(document.querySelector('main').dataset.events) > 3);
    await page.locator('.playback-options > .button').click();
    await page.locator('aria/To the end').click();
    await page.waitForSelector('main[data-ended=true]');
    assert.equal(await page.$eval('main', (main) => main.dataset.traceHash), hashOf(scenario));
  });
}

shows('a run is written, and a file is opened', { path: '?autoplay=0' }, async (page) => {
  const write = async () => {
    const writing = (await globalThis.quorumscope.loadWorker()).begin('{ "nodes": 4 }', 'svg', 0, 200_000);
    while (!writing.go_on(50));
    return writing.file().text();
  };
  assert.match(await page.evaluate(write), /^<svg[^]*<\/svg>\n$/);
  await page.locator('.main-menu > .button').click();
  await page.locator('aria/Files: save, open').click();
  await (await page.waitForSelector('#file-in')).uploadFile(`${ROOT}core/systems/pbft/tests/cases/backup-behind.json`);
  await page.waitForFunction(() => /backup-behind\.json is open\./.test(document.body.innerText));
});

for (const [rights, sandbox] of [['with all rights', ''], ['sandboxed', 'sandbox="allow-scripts"']]) {
  test(`Firefox: in a frame of another site, ${rights}, the run can be played`, async () => {
    const { origin, foreign, below, pages } = await theSite();
    const frame = `<iframe ${sandbox} src="${origin}${below}?embed=1" title="A run" width="640" height="400"></iframe>`;
    pages.set('/host', `<!doctype html><html lang="en"><title>A host</title><link rel="icon" href="data:,">${frame}`);
    const page = await newPage({ url: `${foreign}/host` });
    const run = await (await page.waitForSelector('iframe')).contentFrame();
    await hasStarted(run);
    await run.locator('aria/Play').click();
    await run.waitForFunction(() => Number(document.querySelector('main').dataset.events) > 3);
    assert.deepEqual(page.problems, []);
    await page.close();
  });
}

shows('thirty random deeds leave the page whole', { path: '?autoplay=1' }, async (page) => {
  await page.evaluate(() => (globalThis.print = () => {}));
  await use(page, 4, { deeds: 30, resize: (width, height) => page.setViewport({ width, height }) });
});
