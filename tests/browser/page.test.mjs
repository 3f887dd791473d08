// The page as people use it: watch a run, change it, come back to it by its address.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { theSite } from './chromium.mjs';
import { command, openPanel, showBelow } from './controls.mjs';
import { accessible, fitsSideways, openPage, scenarioOf } from './harness.mjs';
import { linkTo } from './scenarios.mjs';
import { SPLIT_ONLY } from './split.mjs';

const main = (page) => page.locator('main');
const attribute = (page, name) => main(page).getAttribute(name);
const PUPPET = linkTo({ script: [{ do: 'corrupt', node: 3, behaviour: 'puppet' }] });
const still = { path: '?autoplay=0' };

/** Goes to the end of the run and waits until it is there. */
async function toTheEnd(page) {
  await command(page, 'To the end', 'playback-options');
  await page.locator('main[data-ended="true"], .clock:has-text("repeating")').first().waitFor();
}

/** The text of the log at its end. */
async function story(page) {
  await openPanel(page, 'Event log');
  return page.locator('.log').innerText();
}

test('a half-typed number is answered in words, and beyond the bound the page warns, and lets you', async () => {
  const page = await openPage(still);
  const nodes = page.getByRole('textbox', { name: 'Replicas, n' });
  await nodes.fill('');
  await page.getByText('Type a number from 1 to 1024.').waitFor();
  await nodes.fill('4000');
  await page.getByText('4000 is out of range').waitFor();
  await page.getByText('n = 4 tolerates 1 traitor').waitFor();
  await nodes.fill('5');
  await page.locator('.bound').getByText('n = 5 tolerates 1 traitor').waitFor();
  await nodes.fill('4');

  await page.getByRole('textbox', { name: 'Traitors, f' }).fill('2');
  await page.getByRole('combobox', { name: 'Behaviour' }).selectOption('silent');
  await page.locator('.bound.bad').waitFor();
  await openPanel(page, 'Settings');
  await page.locator('.warning').waitFor();
  await toTheEnd(page);
  assert.equal(await page.locator('.log').count(), 0);
  assert.doesNotMatch(await story(page), /executes? request \d+ of C4/);
});

test('play executes and answers the requests, as the metrics and the log show', async () => {
  const page = await openPage({ path: '?autoplay=0&speed=2000' });
  await openPanel(page, 'Settings');
  const table = page.getByRole('region', { name: 'Metrics of this run' }).getByRole('table');
  const row = (name) => table.getByRole('row').filter({ has: page.getByRole('rowheader', { name }) }).getByRole('cell');
  assert.equal(await row(/^Responses Requests/).innerText(), '0');
  assert.equal(await row(/^Mean latency/).innerText(), 'nothing yet');
  await page.getByRole('button', { name: 'Play', exact: true }).click();
  await page.locator('main[data-ended="true"]').waitFor({ timeout: 20_000 });
  await row(/^Responses Requests/).getByText('5').waitFor();
  assert.equal(await row(/^Messages per response/).innerText(), '29');
  assert.match(await row(/^Mean latency/).innerText(), /^[\d.]+\s?ms$/);

  const told = await story(page);
  assert.match(told, /Replicas 0, 1, 2 and 3 execute request m1 at sequence number 1/);
  assert.match(told, /Client 4 accepts the result of request m1/);
});

test('a bad link says so and offers a way out', async () => {
  const page = await openPage({ path: '?autoplay=0#s=1.broken' });
  await page.getByRole('alert').getByText('This link cannot be opened').waitFor();
  await page.getByText('n = 4 tolerates 1 traitor').waitFor();
  await accessible(page, '.notice');
});

for (const [name, options] of Object.entries({
  'in the dark on a phone': { width: 390, height: 844, dark: true, touch: true },
  'in a frame': { width: 640, height: 400, path: '?embed=1' },
  'with movement reduced': { calm: true },
})) {
  test(`the page is accessible and fits ${name}`, async () => {
    const page = await openPage({ ...still, ...options });
    await page.locator('body').press('ArrowRight');
    await page.locator('body').press('ArrowRight');
    await accessible(page);
    await fitsSideways(page);
  });
}

/** What screen readers were told last. */
const announced = (page) => page.locator('.page > p[role="status"]').innerText();

test('playback rests on a broken promise, announces its reason, and leaves a button that goes there', async () => {
  const page = await openPage({ path: '?preset=two-of-four' });
  await page.locator('.caption.bad').waitFor();
  await page.waitForFunction(() => /3f.*in both/.test(document.querySelector('.page > p[role="status"]').textContent));
  assert.equal(await page.locator('.caption.bad').count(), 1);
  const sign = page.getByRole('button', { name: /^Agreement violated at \d+ ms/ });
  await sign.waitFor();
  await sign.click();
  await page.getByRole('button', { name: 'Play', exact: true }).waitFor();
  await page.locator('.caption.bad').getByText('Property violated: Agreement.').waitFor();
  await accessible(page);
  await command(page, 'Back to the start', 'playback-options');
  await sign.waitFor({ state: 'hidden' });
});

test('arrow keys step forward and back, and each step is announced', async () => {
  const page = await openPage(still);
  const told = new Set();
  for (let step = 0; step < 2; step += 1) {
    const before = await announced(page);
    await page.locator('body').press('ArrowRight');
    await page.waitForFunction((old) => document.querySelector('.page > p[role="status"]').innerText !== old, before);
    told.add(await announced(page));
  }
  assert.equal(told.size, 2);
  const events = Number(await attribute(page, 'data-events'));
  await page.keyboard.press('ArrowLeft');
  assert.ok(Number(await attribute(page, 'data-events')) < events);
});

test('the log finds words in any order, filters, and keeps what is known to come', async () => {
  const page = await openPage(still);
  await openPanel(page, 'Event log');
  assert.ok((await page.locator('.log .ahead').count()) > 10);
  await toTheEnd(page);
  const search = page.getByRole('searchbox', { name: 'Search the log' });
  await search.fill('commit replica 2');
  await page.getByText('No event matches').waitFor({ state: 'hidden' });
  const found = await page.locator('.log .entry').allInnerTexts();
  assert.ok(found.length > 3 && found.every((text) => /commit/i.test(text) && /2/.test(text)));
  await search.fill('zebra');
  await page.getByText('No event matches.').waitFor();
  await search.fill('');
  await page.getByLabel('Event type').selectOption('Decisions');
  await page.waitForFunction(() => [...document.querySelectorAll('.log .entry')].every((e) => /execute|accepts/.test(e.textContent)));
  await page.getByLabel('Which node').selectOption('Client 4');
  const lines = page.locator('.log .entry');
  await page.waitForFunction(() => document.querySelectorAll('.log .entry').length === 5);
  await lines.first().click();
  await page.waitForFunction(() => document.querySelectorAll('.log .ahead').length === 4);
  await accessible(page, '.side');
});

test('a replica is crashed by hand, and undo brings it back', async () => {
  const page = await openPage({ path: '?autoplay=0&t=0.124' });
  await page.getByRole('button', { name: /^Replica 2/ }).click();
  await page.getByRole('menuitem', { name: 'Inspect' }).click();
  await page.getByRole('button', { name: 'Actions', exact: true }).click();
  await accessible(page, '.deeds, .chip');
  await page.getByRole('menu', { name: 'Actions: ' }).getByRole('menuitem', { name: /^Crash/ }).click();
  await page.getByRole('button', { name: /^Replica 2, crashed/ }).waitFor();
  await command(page, 'Undo');
  await page.getByRole('button', { name: /^Replica 2, (?!crashed)/ }).waitFor();
});

test('between places, each node says where it is, and is moved', async () => {
  const page = await openPage(still);
  await openPanel(page, 'Settings');
  await page.getByLabel('Latency').selectOption('By region');
  await page.getByText('Region of each node').click();
  const place = page.getByLabel('Replica 1', { exact: true });
  await page.getByText('33 ms from replica 0').waitFor();
  assert.equal(await place.locator('option:checked').innerText(), 'Oregon');
  await accessible(page, '.side');
  await place.selectOption('Ireland');
  await page.getByText('33 ms from replica 0').waitFor({ state: 'hidden' });
  assert.equal(await place.locator('option:checked').innerText(), 'Ireland');
});

test('a form shows what it will do, whatever is left out', async () => {
  const page = await openPage(still);
  await openPanel(page, 'Faults');
  await page.getByRole('button', { name: 'Network partition', exact: true }).click();
  for (const flag of ['One way', 'Hold']) {
    assert.equal(await page.getByLabel(flag).locator('option:checked').innerText(), 'No (default)');
  }
  await page.getByLabel('Hold').selectOption('Yes');
  await page.getByRole('button', { name: /^Apply now/ }).click();
  const { script } = await scenarioOf(page, (scenario) => scenario.script !== undefined);
  assert.deepEqual(script.map(({ hold, one_way }) => [hold, one_way]), [[true, undefined]]);
});

test('every panel is accessible', async () => {
  const page = await openPage({ path: '?autoplay=0&t=0.124' });
  for (const name of ['Faults', 'Event log', 'Inspect', 'Scenarios', 'Settings']) {
    await openPanel(page, name);
    await accessible(page, '.side');
  }
  await showBelow(page, 'Table of replica logs');
  await accessible(page, '.deck');
  await page.getByRole('button', { name: /^Replica 1/ }).first().click();
  await page.getByRole('button', { name: 'Show only what it knows' }).click();
  await accessible(page);
});

test('a preset from the gallery runs, and a broken promise is shouted', async () => {
  const page = await openPage({ calm: true });
  await openPanel(page, 'Scenarios');
  await page.locator('.card').filter({ hasText: 'Two Byzantine replicas of four: unsafe' }).click();
  await toTheEnd(page);
  await openPanel(page, 'Settings');
  await page.locator('.pane').getByText('violated').filter({ visible: true }).first().waitFor();
});

test('which message made replica 2 prepared for sequence number 3: a search, a click, and why', async () => {
  const page = await openPage(still);
  await openPanel(page, 'Event log');
  await page.getByLabel('Search the log').fill('R2 prepared 3');
  await page.locator('.log .entry').first().getByText('are prepared for sequence number 3').click();
  await page.getByRole('button', { name: 'Why?' }).click();
  await page.locator('.chain').getByText(/^Replica 2 receives a PREPARE from replica \d: request m3 at sequence number 3/).first().waitFor();
  await page.waitForFunction(() => document.activeElement?.textContent === 'Inspect');
});

test('the Scenarios panel offers to be the traitor, and time goes on until it is asked what to send', async () => {
  const page = await openPage({});
  await openPanel(page, 'Scenarios');
  await page.getByRole('button', { name: 'Play a Byzantine node' }).click();
  await page.getByRole('region', { name: /^Your Byzantine node, replica 0, is about to send a PRE-PREPARE/ }).waitFor();
  await page.getByRole('button', { name: /^Replica 0,.*(Byzantine|tells)/ }).waitFor();
});

test('the dialogs open by key, are accessible, and letters can be switched off', async () => {
  const page = await openPage(still);
  const body = page.locator('body');
  await body.press('s');
  await page.getByRole('dialog', { name: 'Share this run' }).waitFor();
  await accessible(page, 'dialog[open]');
  await body.press('Escape');
  await body.press('?');
  await page.getByRole('dialog').getByLabel('Use single-key shortcuts').uncheck();
  await accessible(page, 'dialog[open]');
  await page.getByRole('dialog').getByRole('button', { name: 'Close' }).click();
  await body.press('s');
  assert.equal(await page.locator('dialog[open]').count(), 0);
});

test('a traitor asks what to send, and the keyboard alone answers', async () => {
  const page = await openPage({ path: `?speed=2000${PUPPET}` });
  const question = page.getByRole('region', { name: /^Your Byzantine node, replica 3, is about to send a PREPARE/ });
  await question.waitFor();
  await page.getByRole('button', { name: 'Play', exact: true }).waitFor();
  await question.getByLabel('Replica 1').focus();
  await page.keyboard.press('Enter');
  await page.locator('.stage [data-to=R1]').getByText('nothing').waitFor();
  await page.getByRole('button', { name: 'Send', exact: true }).focus();
  await page.keyboard.press('Enter');
  await page.getByRole('region', { name: /is about to send a COMMIT/ }).waitFor();
  await command(page, 'Undo');
  await question.waitFor();
});

test('the run plays before the later part of the page comes, and without it', SPLIT_ONLY, async () => {
  const page = await openPage({ started: false, url: 'about:blank' });
  let cut = true;
  await page.route(/split_(links|guide)\.wasm/, (route) => (cut ? route.abort() : route.continue()));
  const { origin, below } = await theSite();
  await page.goto(origin + below);
  await page.getByText('Part of the page could not be loaded').waitFor();
  await page.waitForFunction(() => Number(document.querySelector('main').dataset.events) > 10);
  await accessible(page);
  await page.keyboard.press('ArrowLeft');
  cut = false;
  page.problems.length = 0;
  await page.getByRole('button', { name: 'Try again' }).click();
  await page.getByRole('button', { name: 'Crash the primary' }).waitFor();
  await page.getByText('n = 4 tolerates 1 traitor').waitFor();
  await page.waitForFunction(() => history.state?.includes('#s=1.'));
});

test('a link whose reader does not come is read by what comes later', SPLIT_ONLY, async () => {
  const page = await openPage({ started: false, url: 'about:blank' });
  await page.route(/split_reading\.wasm/, (route) => route.abort(), { times: 2 });
  const { origin, below } = await theSite();
  await page.goto(`${origin}${below}?n=7`);
  await page.getByText('n = 7 tolerates 2 traitors').waitFor();
  page.problems.length = 0;
});

test('a link whose reader does not come is not taken for the default run', SPLIT_ONLY, async () => {
  const page = await openPage({ started: false, url: 'about:blank' });
  await page.route(/(split_links|split_reading)\.wasm/, (route) => route.abort());
  const { origin, below } = await theSite();
  await page.goto(`${origin}${below}?n=7`);
  await page.getByText('This link cannot be opened: a part of the page could not be loaded').waitFor();
  const again = page.getByRole('button', { name: 'Try again' });
  await again.waitFor();
  await page.unrouteAll();
  // The old page may still report a refused part, until the new one has replaced it.
  page.once('domcontentloaded', () => (page.problems.length = 0));
  await again.click();
  await page.getByText('n = 7 tolerates 2 traitors').waitFor();
});
