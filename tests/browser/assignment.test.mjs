// Assignment links, the hand-in, result codes opened as links, and xAPI statements.

import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { afterEach, test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { deflateRawSync } from 'node:zlib';
import { theSite } from './chromium.mjs';
import { accessible, becomes, fitsSideways, openHost, openPage } from './harness.mjs';
import { LESSON, fragment, publish } from './lessons.mjs';
import { native } from './native.mjs';

const quorumscope = native('--bin', 'quorumscope');
const GOAL = '?chapter=one-service&step=1';
const ASSIGNED = `${GOAL}&keyword=ds27`;

afterEach(async () => (await theSite()).pages.clear());

const open = (path, options) => openPage({ path, calm: true, ...options });
const button = (page, name) => page.getByRole('button', { name, exact: true });
const step = (page, state) => page.getByRole('button', { name: new RegExp(`^Step 1 of \\d+, ${state}`) }).waitFor();
const notice = (page, text) => page.locator('.notice').getByText(text).waitFor();
const code = (page) => page.locator('.code textarea[readonly]').inputValue();
const saved = (page) => page.evaluate(() => localStorage.getItem('quorumscope.progress.v1'));
const codeOf = (who, name) => `#r=1.${deflateRawSync(JSON.stringify({ version: 1, who, steps: { [name]: { first: 0, right: true, tries: 1 } } })).toString('base64url')}`;

/** Follows a link in the same tab. */
async function go(page, path) {
  const { origin, below } = await theSite();
  await page.goto(origin + below + path);
}

async function start(page, name, id) {
  await page.getByLabel('Your name').fill(name);
  await page.getByLabel('Your student ID').fill(id);
  await button(page, 'Start the assignment').click();
}

/** Reaches the goal of the open step, which only needs to be played. */
async function reach(page) {
  await page.locator('.lesson .asks').waitFor();
  await page.locator('body').press('End');
  await button(page, 'Continue').waitFor();
  await step(page, 'done');
}

async function download(page, name) {
  const [file] = await Promise.all([page.waitForEvent('download'), page.getByRole('link', { name }).click()]);
  return [file.suggestedFilename(), await readFile(await file.path(), 'utf8')];
}

function assertCounts(text, who) {
  const { stdout, status } = quorumscope(['check', '-', '--csv', '--keyword', 'ds27'], text);
  assert.equal(status, 0, stdout);
  const [, name, id] = /^(.*) \[(.*)\]$/.exec(who);
  assert.match(stdout, new RegExp(`^${name},one-service.first-request,reproduced,,yes,\\d+,${id},,`, 'm'));
  assert.doesNotMatch(stdout, /seed|keyword/);
}

test('an assignment link asks for name and id first, and its code is marked without a flag', async () => {
  const page = await open(ASSIGNED);
  await button(page, 'Start the assignment').click();
  await page.getByRole('alert').getByText('Enter both').waitFor();
  assert.equal(await page.locator('.asks').count(), 0);
  await accessible(page);
  await start(page, ' Student  1', 's1001');
  await reach(page);
  await button(page, 'Continue').click();
  await page.waitForURL(/\?chapter=one-service&step=2&keyword=ds27$/);
  await page.reload();
  await page.locator('.account').getByText('Student 1 [s1001]').waitFor();
  await button(page, 'Key points').click();
  const [name, text] = await download(page, 'Save it as a file');
  assert.deepEqual([name, text.trim()], ['s1001.txt', await code(page)]);
  assertCounts(text, 'Student 1 [s1001]');
  assert.equal(await page.locator('.teacher').count(), 0);
  await accessible(page);
});

test('a goal that was reached before the assignment, or under a mistyped id, must be reached again', async () => {
  const page = await open(GOAL);
  await reach(page);
  await go(page, ASSIGNED);
  await start(page, 'Student 1', 's1010');
  await page.locator('.identity .warning').getByText('A first request').waitFor();
  await button(page, 'Yes, it is mine').click();
  await step(page, 'to be reached again');
  assert.doesNotMatch(quorumscope(['check', '-', '--csv', '--keyword', 'ds27'], await code(page)).stdout, /seed/);
  await reach(page);
  await page.locator('.code > summary').click();
  await button(page, 'Change name or student').click();
  await start(page, 'Student 1', 's1001');
  await button(page, 'Yes, it is mine').click();
  await page.getByText('One goal to reach again').click();
  await button(page.locator('.outdated'), 'A first request').click();
  await reach(page);
  assertCounts(await code(page), 'Student 1 [s1001]');
});

test('students who share a browser keep their own work, and a new tab asks who is there', async () => {
  const page = await open(ASSIGNED);
  await start(page, 'Student 1', 's1001');
  await reach(page);
  const first = await code(page);
  await go(page, `${ASSIGNED}&student=Student+2&student_id=s1002`);
  assert.equal(await page.getByLabel('Your student ID').inputValue(), 's1002');
  assert.equal(await page.getByLabel('Your name').isEditable(), false);
  await button(page, 'Start the assignment').click();
  await step(page, 'open');
  await reach(page);
  assertCounts(await code(page), 'Student 2 [s1002]');
  const tab = await page.context().newPage();
  await go(tab, ASSIGNED);
  await start(tab, 'Student 1', 's1001');
  await step(tab, 'done');
  assert.equal(await code(tab), first);
  assert.doesNotMatch(await tab.locator('.lesson').textContent(), /Student 2/);
});

test('a lesson in a link is assigned in a frame, whose link out keeps the assignment', async () => {
  const host = await openHost(`<iframe title="Lesson" width="640" height="400" src="{page}?embed=1&keyword=a%26b${fragment(LESSON)}"></iframe>`);
  const frame = host.frameLocator('iframe');
  await frame.getByText('Assignment with the keyword a&b').waitFor();
  await frame.getByLabel('Your name').fill('Student 1');
  await frame.getByLabel('Your student ID').fill('s1001');
  await frame.getByLabel('Your student ID').press('Enter');
  await frame.locator('.account').getByText('Student 1 [s1001]').waitFor();
  await frame.locator('a[href*="step=1&keyword=a%26b#l="]').waitFor({ state: 'attached' });
});

test('a frame on another site warns that work may be lost, and its link out carries the work', async () => {
  const work = codeOf('Student 1', 'one-service.first-request');
  const host = await openPage({ calm: true });
  // The test browser denies storage to such a frame. Safari gives it storage that is only in memory.
  await host.addInitScript(() => {
    const items = new Map();
    const value = { getItem: (key) => items.get(key) ?? null, setItem: (key, text) => items.set(key, text) };
    Object.defineProperty(globalThis, 'localStorage', { value });
  });
  const { origin, foreign, below, pages } = await theSite();
  pages.set('/host', `<!doctype html><link rel="icon" href="data:,"><iframe width="640" height="400" src="${origin}${below}?chapter=one-service&step=2&embed=1${work}"></iframe>`);
  await host.goto(`${foreign}/host`);
  const frame = host.frameLocator('iframe');
  await frame.locator('.lesson .asks').waitFor();
  await frame.getByText('your browser may not keep your work').waitFor();
  assert.match(await code(frame), /^r=1\./);
  const url = await frame.locator('a.home[href*="step=2#r="]').getAttribute('href');
  const page = await openPage({ url, calm: true });
  await page.locator('.lesson .asks').waitFor();
  await step(page, 'done');
});

test('a learning management system names the student, and keeps the assignment', async () => {
  const { origin, below, pages } = await theSite();
  const file = (path) => readFile(new URL(`../../${path}`, import.meta.url), 'utf8');
  pages.set(`${below}sco.html`, (await (await fetch(origin + below)).text()).replace('<script', '<script src="lms.js"></script><script'));
  pages.set(`${below}lms.js`, await file('static/lms.js'));
  pages.set('/runtime.js', await file('node_modules/scorm-again/dist/scorm-again.min.js'));
  pages.set('/system.html', `<!doctype html><title>A system</title><link rel="icon" href="data:,"><script src="runtime.js"></script><script>
    window.API = new Scorm12API({ logLevel: 5 });
    API.loadFromJSON({ cmi: { core: { student_id: 's1001', student_name: 'Student 1' } } });
    </script><iframe title="Activity" width="1200" height="760" src="${below}sco.html${ASSIGNED}"></iframe>`);
  const page = await openPage({ url: `${origin}/system.html`, started: false, calm: true });
  const frame = page.frameLocator('iframe');
  await button(frame, 'Start the assignment').click();
  await reach(frame);
  assertCounts(await page.evaluate('API.cmi.suspend_data'), 'Student 1 [s1001]');
  assert.equal(await saved(page), null);
});

test('instructors make links for a chapter, the course and their own lesson', async () => {
  const { origin, below } = await theSite();
  await publish({ 'week3.md': LESSON });
  const page = await open('?course', { width: 390, height: 844, touch: true });
  for (const [path, query] of [['?course', 'course'], ['?chapter=1&step=99', 'chapter=one-service'], ['?lesson=week3.md&step=99', 'lesson=week3.md']]) {
    await go(page, path);
    await page.getByText('For instructors', { exact: true }).click();
    await page.getByLabel('Keyword of the assignment').fill(' ds 27 ');
    assert.equal(await page.getByLabel('Assignment link').inputValue(), `${origin}${below}?${query}&keyword=ds%2027`);
    await fitsSideways(page);
  }
  await accessible(page);
  await button(page, 'Open in the editor').click();
  await page.getByRole('tab', { name: 'Hand out' }).click();
  await page.locator('.handout').getByLabel('Keyword of the assignment').fill('ds27');
  await becomes(async () => (await page.getByLabel('Link to the lesson').inputValue()).includes('?keyword=ds27#l='), true);
  assert.match(await page.getByLabel('HTML of the frame').inputValue(), /embed=1&amp;keyword=ds27#l=/);
});

test('a result code as a link is restored, but never over the work of somebody else', async () => {
  const page = await open(codeOf('Student 1', 'one-service.first-request'));
  await notice(page, 'The work of Student 1 was restored: one step.');
  await page.waitForURL(/\?course$/);
  const before = await saved(page);
  await page.evaluate((hash) => { location.hash = hash; }, codeOf('Student 2', 'one-service.crash'));
  await page.locator('.viewing').getByText('Work of Student 2').waitFor();
  await accessible(page);
  await page.getByRole('button', { name: /^1 · / }).click();
  await page.getByRole('button', { name: /^Step 1 of/ }).click();
  await reach(page);
  assert.equal(await saved(page), before);
  await button(page, 'Continue this work instead').click();
  await notice(page, 'set aside');
  assert.equal(JSON.parse(await saved(page)).who, 'Student 2');
  await button(page, 'Key points').click();
  await page.getByText('Work set aside in this browser').click();
  await button(page, 'Work of Student 1: one step.').click();
  await becomes(() => saved(page), before);
});

test('a damaged code, a code of other lessons and an overlong keyword are explained', async () => {
  const own = codeOf('Student 1', 'week3.two');
  await notice(await open(own.slice(0, -20)), 'This code cannot be read');
  await notice(await open(`?course&keyword=${'k'.repeat(81)}`), 'more than 80 characters');
  const page = await open(own);
  await notice(page, 'This code is from other lessons: week3.');
  assert.equal(await saved(page), null);
  await publish({ 'week3.md': LESSON });
  await go(page, `?lesson=week3.md${own}`);
  await notice(page, 'was restored');
  await step(page, 'done');
});

test('xAPI statements have lasting ids, the time of the answer, and an account for each learner', async () => {
  const exported = async (page) => {
    await button(page, 'Key points').click();
    return JSON.parse((await download(page, 'Save as xAPI statements'))[1]);
  };
  const page = await open(GOAL);
  const before = Date.now();
  await reach(page);
  const after = Date.now();
  const [first] = await exported(page);
  assert.match(first.id, /^[\da-f]{8}-[\da-f]{4}-5[\da-f]{3}-[89ab][\da-f]{3}-[\da-f]{12}$/);
  assert.equal(first.object.id, 'urn:quorumscope:step:one-service.first-request');
  assert.ok(before <= Date.parse(first.timestamp) && Date.parse(first.timestamp) <= after);
  await go(page, `index.html${GOAL}`);
  assert.deepEqual(await exported(page), [first]);
  await page.getByRole('button', { name: /^Step 1 of/ }).click();
  await reach(page);
  assert.notEqual((await exported(page))[0].id, first.id);
  const other = await open(GOAL);
  await reach(other);
  assert.notEqual((await exported(other))[0].actor.account.name, first.actor.account.name);
});

test('a withheld lesson gives no verdict and no editor, and is graded by the original', async () => {
  const original = fileURLToPath(new URL('../../cli/tests/variants.md', import.meta.url));
  const author = await open(`?step=99${fragment(await readFile(original, 'utf8'))}`);
  await author.getByText('For instructors', { exact: true }).click();
  await button(author, 'Open in the editor').click();
  await author.getByRole('tab', { name: 'Hand out' }).click();
  await author.getByLabel('Withhold answers and explanations').check();
  await accessible(author);
  const { hash } = new URL(await author.getByLabel('Link to the lesson').inputValue());
  const page = await open(`?step=4&keyword=ds27${hash}`);
  await start(page, 'Student 1', 's1001');
  await page.getByLabel('Your answer').fill('3');
  await button(page, 'Submit answer').click();
  await becomes(() => page.locator('.replies').innerText(), 'Your first answer is saved. It is graded after you hand it in.');
  await button(page, 'Key points').click();
  assert.doesNotMatch(await page.locator('.lesson').innerText(), /instructors|review/);
  const marked = quorumscope(['check', '-', '--csv', '--lesson', original], await code(page));
  assert.match(marked.stdout, /week5.size,claimed,,yes/);
});
