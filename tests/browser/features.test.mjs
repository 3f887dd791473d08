// Each feature loads when it is first shown, and works without those that were not shown.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { openPanel, showBelow } from './controls.mjs';
import { accessible, hasStarted, idle, openHost, openPage } from './harness.mjs';
import { theSite } from './chromium.mjs';
import { button } from './scenarios.mjs';

const fetched = (frame) => frame.evaluate(() => performance.getEntriesByType('resource').flatMap(({ name }) => name.match(/split_(\w+)\.wasm/)?.[1] ?? []));

/** The whole page in a frame, where nothing is fetched ahead. */
async function openFramed(query = '') {
  const host = await openHost(`<iframe src="{page}?autoplay=0${query}" title="A run" width="1240" height="760"></iframe>`, { fresh: true });
  const frame = host.frames()[1];
  await hasStarted(frame);
  return frame;
}

async function openWithout(feature) {
  const [page, { origin, below }] = [await openPage({ url: 'about:blank', started: false }), await theSite()];
  await page.route(`**/split_${feature}.wasm`, (route) => route.abort());
  await page.goto(`${origin}${below}?autoplay=0`);
  await hasStarted(page);
  return page;
}

test('each panel and dialog is fetched when it is first shown', async () => {
  const frame = await openFramed();
  const panel = (name) => () => openPanel(frame, name);
  const key = (name) => () => frame.locator('.play').press(name);
  for (const [feature, show, selector] of [
    ['settings', panel('Settings'), '#system'],
    ['events', panel('Event log'), '#pane > :not(.placeholder)'],
    ['inspector', panel('Inspect'), '#pane > :not(.placeholder)'],
    ['gallery', panel('Scenarios'), '.card.run'],
    ['faults', panel('Faults'), '[data-fault]'],
    ['logs', () => showBelow(frame, 'Table of replica logs'), '#deck .scroll > *'],
    ['help', key('?'), 'dialog[open] h2:focus'],
    ['search', key('/'), 'dialog[open] input:focus'],
    ['share', key('s'), 'dialog[open] textarea'],
    ['export', key('d'), 'dialog[open] .card'],
  ]) {
    assert.ok(!(await fetched(frame)).includes(feature), `${feature} came early`);
    await show();
    assert.ok((await fetched(frame)).includes(feature), feature);
    assert.ok(await frame.locator(`${selector}:visible`).count() > 0, feature);
    await frame.page().keyboard.press('Escape');
  }
});

test('a pasted link opens, although no feature for it had loaded', async () => {
  const frame = await openFramed('&embed=1');
  await frame.evaluate(() => {
    const clipboardData = new DataTransfer();
    clipboardData.setData('text', `${location.origin}/?n=7`);
    document.body.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true }));
  });
  await idle(frame.page());
  assert.match(await frame.locator('.head .title').textContent(), /7 replicas/);
});

test('a click on a term loads the glossary at that term', async () => {
  const frame = await openFramed('&preset=crashed-primary');
  await frame.locator('.introduction .term').first().click();
  assert.notEqual(await frame.locator('dialog.search[open] input').inputValue(), '');
});

test('a dialog that does not load is reported only when it is asked for, and can be asked for again', async () => {
  const page = await openWithout('share');
  const error = page.getByText('Part of the page could not be loaded');
  assert.equal(await error.count(), 0);
  await button(page, 'Share').click();
  assert.ok(await error.isVisible());
  await accessible(page);
  await page.unrouteAll();
  await button(page, 'Share').click();
  assert.ok(await page.locator('dialog[open] textarea').first().isVisible());
  assert.equal(await error.count(), 0);
  page.problems.length = 0;
});

test('an experiment that could not be applied is not applied later', async () => {
  const page = await openWithout('editing');
  const end = () => page.locator('main').getAttribute('data-end-hash');
  const before = await end();
  await button(page, 'Crash the primary').click();
  await page.unrouteAll();
  await openPanel(page, 'Faults');
  assert.equal(await end(), before);
  await button(page, 'Close the panel').click();
  await button(page, 'Crash the primary').click();
  assert.notEqual(await end(), before);
  page.problems.length = 0;
});
