// The chapter files of the shipped page: the text and the run before the app, and chapters that are not loaded.

import assert from 'node:assert/strict';
import { readFile, readdir } from 'node:fs/promises';
import { test } from 'node:test';
import { theSite } from './chromium.mjs';
import { accessible, hasStarted, openPage, painted } from './harness.mjs';
import { button } from './scenarios.mjs';
import { DIST } from './site.mjs';

const FILES = await readdir(DIST, { recursive: true });
const SHIPPED = { skip: !FILES.some((name) => name.endsWith('parts.js')) && 'needs the split build' };
const { origin, below } = await theSite();

/** Opens an address while the files that match `held` do not arrive; `release` lets the page start. */
async function openHolding(held, query, options) {
  const page = await openPage({ url: 'about:blank', started: false, ...options });
  let open;
  const gate = new Promise((resolve) => { open = resolve; });
  await page.route(held, (route) => gate.then(() => route.continue()));
  await page.addInitScript(() => {
    const { prototype } = CanvasRenderingContext2D;
    const { fillText } = prototype;
    globalThis.drawn = new Set();
    prototype.fillText = function record(...values) {
      globalThis.drawn.add(values[0]);
      fillText.apply(this, values);
    };
  });
  // The harness's own navigation would wait for the program.
  await Promise.all([page.waitForRequest(held), page.evaluate((url) => { location.href = url; }, origin + below + query)]);
  await page.waitForFunction(() => document.readyState !== 'loading');
  const release = () => {
    open();
    return hasStarted(page);
  };
  return { page, release };
}

/** Waits for the typeface, which a lesson loads beside the program. */
const hasTypeface = (page) => page.waitForFunction(() => document.fonts.size > 0);

/** The words and the place of the question and its options. */
const texts = (page) => page.locator('.lesson :is(h3, .asks, .answer)').evaluateAll((all) => all.map((it) => {
  const { x, y, width, height } = it.getBoundingClientRect();
  return [it.textContent, ...[x, y, width, height].map(Math.round)];
}));

const downloads = (page) => page.evaluate(() => performance.getEntriesByType('resource').map(({ name }) => name.split('/').pop()));

const withProgress = (progress) => ({
  storageState: { cookies: [], origins: [{ origin, localStorage: [{ name: 'quorumscope.progress.v1', value: JSON.stringify(progress) }] }] },
});

for (const [query, options] of [
  ['?chapter=raft&step=2', {}],
  ['?chapter=17&lang=de', { dark: true }],
  ['?chapter=raft&step=1', { width: 390, height: 844 }],
  ['?chapter=raft&step=2&lang=es', { width: 390, height: 844, touch: true }],
  ['?chapter=raft&step=2&embed=1', { width: 640, height: 400 }],
  ['?chapter=lab-echo', {}],
]) {
  test(`the text of ${query} shows before any wasm, and stays in its place`, SHIPPED, async () => {
    const { page, release } = await openHolding(/\.wasm$/, query, options);
    await page.locator('.coming .lesson').waitFor();
    await hasTypeface(page);
    const early = await texts(page);
    assert.ok(early.length >= 2);
    assert.equal(await page.locator('.lesson :enabled:not([inert] *, fieldset)').count(), 0);
    await accessible(page);
    await page.evaluate(function watch() {
      globalThis.vanished ||= !document.querySelector('.lesson');
      requestAnimationFrame(watch);
    });
    await release();
    assert.deepEqual(await texts(page), early);
    assert.equal(await page.evaluate(() => globalThis.vanished), false);
  });
}

test('the step\'s own run is on the stage before the player', SHIPPED, async () => {
  const { page, release } = await openHolding(/split_player/, '?chapter=raft&step=1');
  await page.waitForFunction(() => globalThis.drawn.has('S4'));
  assert.equal(await page.evaluate(() => globalThis.drawn.has('R0')), false);
  await release();
});

test('a link\'s run is on the stage before its system\'s declarations, and the player waits for them', SHIPPED, async () => {
  const { page, release } = await openHolding(/split_whole_raft/, '?protocol=raft&autoplay=0');
  await page.waitForFunction(() => globalThis.drawn.has('S4'));
  await release();
  await button(page, 'Crash the leader').waitFor();
});

for (const [what, query, questions, options] of [
  ['hidden faults', '?chapter=we-guess&step=5', 1],
  ['a personal seed', '?chapter=challenges&step=1', 1, withProgress({ who: 'Ada', course: 'ds' })],
  ['an assignment', '?chapter=raft&step=1&keyword=ds', 0],
]) {
  test(`with ${what}, the stage waits for the app`, SHIPPED, async () => {
    const { page, release } = await openHolding(/split_player/, query, options);
    await page.getByText('The controls are loading').waitFor({ state: 'attached' });
    await painted(page, 3);
    assert.equal(await page.evaluate(() => globalThis.drawn.size), 0);
    assert.equal(await page.locator('.lesson .asks').count(), questions);
    await release();
  });
}

test('a step is graded without other chapters, their translations or the parsers', SHIPPED, async () => {
  const page = await openPage({ path: '?chapter=raft&step=1&lang=de', calm: true });
  await page.locator('#number-answer').fill('190');
  await page.keyboard.press('Enter');
  await page.locator('.dot.done').waitFor();
  const loaded = (await downloads(page)).filter((name) => /\.lesson\.bin$|chapters|authoring|importing|marking/.test(name));
  assert.deepEqual(loaded.sort(), ['de-course.lesson.bin', 'de-raft.lesson.bin']);
});

test('the feature `lesson` links neither the chapters nor the lesson parser', SHIPPED, async () => {
  const page = await openPage({ path: '?runonclick', started: false });
  const [parts, needs] = await page.evaluate(() => [globalThis.quorumscope.parts, globalThis.quorumscope.needs]);
  const linked = async (part) => {
    const code = Buffer.concat(await Promise.all(needs[part].map((name) => readFile(`${DIST}/${parts}${name}`))));
    return ['## The first election', 'the lesson has no step'].map((text) => code.includes(text));
  };
  assert.deepEqual(await linked('importing'), [true, true]);
  assert.deepEqual(await linked('lesson'), [false, false]);
});

test('progress and xAPI statements cover chapters that were not opened', async () => {
  const page = await openPage({ path: '?course', ...withProgress({ steps: { 'raft.split-vote': { first: 1, right: true, tries: 1 } } }) });
  assert.match(await page.locator('.chapters button', { hasText: 'Raft consensus' }).textContent(), /1 of \d/);
  const url = await page.locator('[download="xapi.json"]').getAttribute('href');
  const [{ object }] = JSON.parse(decodeURIComponent(url.split(',')[1]));
  assert.match(object.definition.description.en, /^Five servers start together/);
  assert.equal(object.definition.choices.length, 3);
});

for (const [what, answer, times] of [['does not arrive', (route) => route.abort(), 2], ['is damaged', (route) => route.fulfill({ body: 'damaged' }), 1]]) {
  test(`a chapter that ${what} is reported, and opens at the next try`, SHIPPED, async () => {
    const page = await openPage({ path: '?course' });
    const raft = page.locator('.chapters button', { hasText: 'Raft consensus' });
    await page.route(/raft\.lesson\.bin$/, answer, { times });
    await raft.click();
    const error = page.getByText('The lesson could not be loaded');
    await error.waitFor();
    await raft.click();
    await button(page, 'Submit answer').waitFor();
    assert.equal(await error.count(), 0);
    page.problems.length = 0;
  });
}

/** The words, the label and the place of each part of a screen of the tour. */
const screenParts = (page) => page.locator('.screen :is(.prose, h2, .node, .node i, .tell, p.ballot, [role=group] > *):visible').evaluateAll((all) => all.map((it) => {
  const { x, y, width, height } = it.getBoundingClientRect();
  return [it.textContent.trim(), it.ariaLabel, getComputedStyle(it).backgroundColor, ...[x, y, width, height].map(Math.round)].join();
}));

for (const [query, options] of [
  ['?tour', { width: 390, height: 844, touch: true }],
  ['?tour&lang=de&embed=1', { width: 640, height: 400, dark: true }],
  ...[2, 3, 4, 5, 6, 7].map((step) => [`?tour&step=${step}`, {}]),
]) {
  test(`the cards and buttons of ${query} show before any wasm, and stay in their places`, SHIPPED, async () => {
    const { page, release } = await openHolding(/\.wasm$/, query, options);
    await page.locator('.coming .node').first().waitFor();
    await hasTypeface(page);
    const early = await screenParts(page);
    assert.doesNotMatch(await page.locator('.coming').innerText(), /Loading/);
    await accessible(page);
    await release();
    await page.locator('.screen[data-state=open]').waitFor();
    assert.deepEqual(await screenParts(page), early);
  });
}

for (const [query, presses, answer] of [
  ['?tour', ['Pay', 'Crash the server, then pay'], 'No answer'],
  ['?tour&step=2', ['Replica 3 gets: pay A', 'Send'], 'The coin is spent twice'],
  ['?tour&step=5', ['7', '5'], 'Seven survive both'],
]) {
  test(`an early press in ${query} is kept until the run answers it`, SHIPPED, async () => {
    const { page, release } = await openHolding(/\.wasm$/, query, { calm: true });
    for (const name of presses) await page.getByRole('button', { name, exact: true }).click();
    await page.getByRole('button', { name: presses.at(-1), pressed: true }).waitFor();
    await page.locator('.screen').getByRole('status').getByText('Loading…').waitFor();
    await accessible(page);
    await release();
    await page.getByText(answer).waitFor();
    await page.locator('.onward').click();
    await page.locator('.screen[data-state=open]').waitFor();
    assert.deepEqual((await downloads(page)).filter((name) => /^(split_lesson|screen.css)/.test(name)), ['screen.css']);
  });
}
