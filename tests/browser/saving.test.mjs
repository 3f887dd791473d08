// No answer is lost: with several tabs, with full or blocked storage, and in a SCORM player.

import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { afterEach, test } from 'node:test';
import { theSite } from './chromium.mjs';
import { accessible, becomes, openPage } from './harness.mjs';
import { LESSON, publish } from './lessons.mjs';

const file = (path) => readFile(new URL(`../../${path}`, import.meta.url));
const button = (page, name) => page.getByRole('button', { name, exact: true });
const step = (page, number, state = '') => page.getByRole('button', { name: new RegExp(`^Step ${number} of \\d+, (${state})`) });
const isDone = (page, number) => step(page, number, 'done|answered').waitFor();
const field = (page) => page.locator('.question :is(textarea, [type=text])');
const stored = (page, kind) => page.evaluate((key) => JSON.parse(localStorage.getItem(key)), `quorumscope.${kind}.v1:week3`);
const fillStorage = (page) => page.evaluate(() => {
  for (let size = 2 ** 23, text = ''; size >= 1; size /= 2) {
    try {
      localStorage.setItem('filler', text + 'x'.repeat(size));
      text += 'x'.repeat(size);
    } catch { /* a smaller piece may fit */ }
  }
});

afterEach(async () => (await theSite()).pages.clear());

async function open(number, lesson = LESSON) {
  await publish({ 'week3.md': lesson });
  return openPage({ path: `?lesson=week3.md&step=${number}`, calm: true });
}

async function otherTab(page, number) {
  const tab = await page.context().newPage();
  await tab.goto(page.url().replace(/step=\d+/, `step=${number}`));
  await tab.locator('.lesson').waitFor();
  return tab;
}

async function choose(page) {
  await page.getByRole('radio').first().check();
  await button(page, 'Submit answer').click();
  await isDone(page, 1);
}

async function write(page, words) {
  await field(page).fill(words);
  await field(page).blur();
}

test('two tabs share their answers and times, and deleted progress stays deleted', async () => {
  const page = await open(1);
  const tab = await otherTab(page, 4);
  await choose(page);
  await write(tab, 'They overlap.');
  await isDone(page, 4);
  await isDone(tab, 1);
  await becomes(async () => Object.keys((await stored(page, 'journal')).times).join(), 'week3.two,week3.words');
  const last = await otherTab(page, 5);
  await last.locator('details.code').evaluate((it) => { it.open = true; });
  await button(last, 'Delete my progress…').click();
  await button(last, 'Yes, delete it permanently').click();
  await step(tab, 1, 'open').waitFor();
  await write(tab, 'Again.');
  await becomes(async () => Object.keys((await stored(tab, 'progress')).steps).join(), 'week3.words');
});

test('a text is not lost to a tab that has missed it', async () => {
  const page = await open(4);
  await page.addInitScript(() => addEventListener('storage', (event) => globalThis.isAwake || event.stopImmediatePropagation()));
  await page.reload();
  const tab = await otherTab(page, 4);
  await write(tab, 'There.');
  await field(page).fill('Here.');
  for (const it of [page, tab]) await becomes(() => field(it).inputValue(), 'There.\n\nHere.');
  await page.evaluate(() => { globalThis.isAwake = true; });
  await write(tab, 'Short.');
  await becomes(() => field(page).inputValue(), 'Short.');
});

test('full storage offers the code, and the answers are merged once there is room', async () => {
  const page = await open(1);
  await fillStorage(page);
  await choose(page);
  await page.getByRole('alert').getByText('full or blocked').waitFor();
  await page.locator('.code > summary').click();
  assert.match(await page.locator('.code textarea[readonly]').inputValue(), /r=1\./);
  await accessible(page);
  await step(page, 4).click();
  await write(page, 'Here.');
  await isDone(page, 4);
  await page.evaluate(() => localStorage.removeItem('filler'));
  const tab = await otherTab(page, 4);
  await write(tab, 'There.');
  await isDone(tab, 1);
  await becomes(() => field(tab).inputValue(), 'There.\n\nHere.');
  await becomes(() => page.locator('.unsaved').count(), 0);
});

test('on a phone the pinned stage does not cover the warning', async () => {
  const page = await openPage({ path: '?chapter=1&step=2', width: 390, height: 844, calm: true });
  await fillStorage(page);
  await page.getByRole('radio').first().check();
  await button(page, 'Submit answer').click();
  await button(page, 'Continue').scrollIntoViewIfNeeded();
  await becomes(() => page.locator('.unsaved').evaluate((it) => {
    const { x, y } = it.getBoundingClientRect();
    return document.elementFromPoint(x + 20, y + 20) === it;
  }), true);
});

test('blocked storage warns, and xAPI still gets a language tag and a plain number', async () => {
  const page = await open(2, LESSON.replace('id: week3', 'id: week3\nlanguage: en_US'));
  await page.addInitScript(() => Object.defineProperty(globalThis, 'localStorage', { get() { throw new DOMException('blocked', 'SecurityError'); } }));
  await page.reload();
  await field(page).fill('2,5');
  await button(page, 'Submit answer').click();
  await page.getByRole('alert').getByText('full or blocked').waitFor();
  const url = await page.locator('[download="xapi.json"]').getAttribute('href');
  const [{ object, result }] = JSON.parse(decodeURIComponent(url.split(',')[1]));
  assert.deepEqual([Object.keys(object.definition.name), result.response], [['en-US'], '2.5']);
});

/** Launches the lesson in a frame of the size of Moodle's player; `writes` lists what it sends. */
async function launch(version, cmi) {
  const { origin, below, pages } = await theSite();
  const html = await (await fetch(origin + below)).text();
  await publish({
    'week3.md': LESSON,
    'lms.js': await file('static/lms.js'),
    'sco.html': html.replace('<script', '<script src="lms.js" data-course="week3"></script><script'),
  });
  pages.set('/runtime.js', await file('node_modules/scorm-again/dist/scorm-again.min.js'));
  const [api, prefix] = version === '12' ? ['API', 'LMS'] : ['API_1484_11', ''];
  pages.set('/system.html', `<!doctype html><title>A system</title><link rel="icon" href="data:,"><script src="runtime.js"></script><script>
    const writes = [], runtime = window.${api} = new Scorm${version}API({ logLevel: 5 });
    runtime.loadFromJSON(${JSON.stringify({ cmi })});
    for (const name of ['${prefix}SetValue', '${prefix}Commit']) runtime.on(name, () => writes.push(name));
  </script><iframe src="${below}sco.html?lesson=week3.md" width="900" height="666" title="Activity"></iframe>`);
  const page = await openPage({ url: `${origin}/system.html`, started: false, calm: true });
  return [page, page.frameLocator('iframe')];
}

for (const [version, review] of [['12', { core: { lesson_mode: 'review' } }], ['2004', { mode: 'review' }]]) {
  test(`Scorm${version}API: a lesson resumes at its first open step, and a review writes nothing`, async () => {
    const [first, begun] = await launch(version, {});
    const { y, height } = await begun.getByRole('radio').last().boundingBox();
    assert.ok(y + height < 666, 'the question is in sight');
    await choose(begun);
    assert.notDeepEqual(await first.evaluate('writes'), []);
    const [page, frame] = await launch(version, { ...review, suspend_data: await first.evaluate('runtime.cmi.suspend_data') });
    await frame.getByRole('heading', { name: 'Count the servers' }).waitFor();
    await field(frame).fill('5');
    await button(frame, 'Submit answer').click();
    await isDone(frame, 2);
    await frame.getByRole('alert').getByText('open for review').waitFor();
    await page.evaluate(() => document.querySelector('iframe').remove());
    assert.deepEqual(await page.evaluate('[writes, runtime.isTerminated()]'), [[], true]);
  });
}
