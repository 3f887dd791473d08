// The idle signal, and the harness's wait for it. Every assertion reads once, without polling.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { command, openPanel } from './controls.mjs';
import { hasStarted, idle, openHost, openPage, slowDown, withoutWaiting } from './harness.mjs';

/** @import { Page } from 'playwright-core' */

const SCENARIO = { name: 'seven.json', mimeType: 'application/json', buffer: Buffer.from('{ "nodes": 7 }') };

/** @type {(page: Page) => Promise<string>} */
const activity = (page) => page.evaluate(() => globalThis.quorumscopeActivity());
/** @type {(page: Page) => Promise<number>} */
const replicas = (page) => page.getByRole('button', { name: /^Replica \d/, includeHidden: true }).and(page.locator('.actor')).count();

test('after an action on a slow device, the DOM and the address show its result', async () => {
  const page = await openPage({ path: '?autoplay=0' });
  await openPanel(page, 'Settings');
  await slowDown(page, 4);
  for (const system of ['raft', 'paxos']) {
    const before = page.url();
    await page.locator('#system').selectOption(system);
    assert.notEqual(page.url(), before);
    assert.match(await page.locator('.head .system').innerText(), new RegExp(system, 'i'));
  }
});

test('an action in a frame waits for a seek that takes many animation frames', async () => {
  const host = await openHost('<iframe src="{page}?embed=1&n=31&requests=40&autoplay=0" title="A run" width="640" height="400"></iframe>');
  const frame = host.frames()[1];
  await hasStarted(frame);
  await command(frame, 'To the end', 'playback-options');
  assert.equal(await frame.locator('main').getAttribute('data-ended'), 'true');
});

test('the page is idle while a run plays, and shows its last event after a pause', async () => {
  const page = await openPage({ path: '?autoplay=1&loop=1' });
  assert.equal(await activity(page), 'idle');
  await page.getByRole('button', { name: 'Pause', exact: true }).click();
  const events = await page.locator('main').getAttribute('data-events');
  await page.keyboard.press('?');
  assert.equal(await page.locator('main').getAttribute('data-events'), events);
});

test('a download that the test holds back is reported, and does not block actions', async () => {
  const page = await openPage({ path: '?autoplay=0' });
  let release;
  const held = new Promise((resolve) => { release = resolve; });
  await page.route('**/worker_bg.wasm', (route) => held.then(() => route.continue()));
  await page.keyboard.press('d');
  await page.setInputFiles('#file-in', SCENARIO);
  assert.deepEqual([await activity(page), await replicas(page)], ['loading', 4]);
  release();
  await idle(page);
  assert.deepEqual([await activity(page), await replicas(page)], ['idle', 7]);
});

test('a page that never finishes loading fails the wait, with the reason', async () => {
  const page = await openPage({ path: '?autoplay=0' });
  await page.keyboard.press('d');
  await page.evaluate(() => { globalThis.quorumscope.loadWorker = () => new Promise(() => {}); });
  await withoutWaiting(page, () => page.setInputFiles('#file-in', SCENARIO));
  await assert.rejects(idle(page, 3000), { message: 'the page did not become idle', cause: 'loading' });
});

test('a download that fails leaves the page idle', async () => {
  const page = await openPage({ path: '?autoplay=0' });
  await page.evaluate(() => { globalThis.quorumscope.loadWorker = () => Promise.reject(new TypeError('no network')); });
  await page.keyboard.press('d');
  await page.setInputFiles('#file-in', SCENARIO);
  assert.equal(await activity(page), 'idle');
  assert.match(await page.locator('body').innerText(), /the file module could not be loaded/);
});
