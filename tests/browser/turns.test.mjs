// Students who take turns at one browser: whichever way they come in, they get only their own work.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { deflateRawSync, inflateRawSync } from 'node:zlib';
import { theSite } from './chromium.mjs';
import { accessible, becomes, fitsSideways, openPage } from './harness.mjs';
import { LESSON, drop, fragment } from './lessons.mjs';
import { button } from './scenarios.mjs';

/** @import { Page } from 'playwright-core' */
/** @typedef {{ name: string, id: string }} Student */

const A = { name: 'Student A', id: 's1001' };
const B = { name: 'Student B', id: 's1002' };
/** The first week is an instructor's lesson, and the second a chapter of the course. */
const WEEK_1 = `?step=4&keyword=ds27${fragment(LESSON)}`;
const WEEK_2 = '?chapter=always-breaking&step=7&keyword=ds27';

/** @param {Page} page */
const words = (page) => page.locator('.question textarea');
/** @type {(page: Page, number: number) => Promise<void>} */
const step = (page, number) => page.getByRole('button', { name: new RegExp(`^Step ${number} of`) }).click();
/** @param {Page} page */
const course = (page) => page.locator('.modes').getByText('Course').click();
/** @type {(page: Page, student: Student) => Promise<void>} */
const isSignedIn = (page, { name, id }) => page.getByText(`Signed in as ${name} [${id}]`).waitFor();

/** @type {(page: Page, path: string) => Promise<void>} */
async function go(page, path) {
  const { origin, below } = await theSite();
  await page.goto(origin + below + path);
}

/**
 * Fails unless the page asks who is there, and has no name, answer or result code.
 * @param {Page} page
 */
async function isClosed(page) {
  await page.locator('.identity').waitFor();
  assert.equal(await page.getByLabel('Your student ID').inputValue(), '');
  assert.doesNotMatch(await page.locator('#page').innerHTML(), /Student [AB]|s100[12]|r=1\./);
  assert.equal(await page.locator('.question, .lab .cm-line').count(), 0);
}

/** @type {(page: Page, student: Student) => Promise<void>} */
async function signIn(page, student) {
  await isClosed(page);
  await page.getByLabel('Your name').fill(student.name);
  await page.getByLabel('Your student ID').fill(student.id);
  await page.locator('.identity .strong').click();
  await isSignedIn(page, student);
}

/**
 * Checks the text of the open step, and adds a word to it.
 * @type {(page: Page, before: string, word: string) => Promise<void>}
 */
async function append(page, before, word) {
  await becomes(() => words(page).inputValue(), before);
  await words(page).fill(`${before} ${word}`.trim());
}

/**
 * Opens the lesson's last page, and returns what its result code holds.
 * @param {Page} page
 */
async function handedIn(page) {
  await button(page, 'Key points').click();
  const code = await page.locator('.code textarea[readonly]').inputValue();
  const progress = JSON.parse(inflateRawSync(Buffer.from(code.slice('r=1.'.length), 'base64url')));
  return [progress.who, progress.course, Object.keys(progress.steps).length, ...Object.values(progress.words)];
}

/**
 * Opens the second week's step from the home page.
 * @type {(page: Page, student: Student) => Promise<void>}
 */
async function fromHomePage(page, student) {
  await go(page, '?autoplay=0');
  await course(page);
  await signIn(page, student);
  await page.locator('.chapters button').filter({ hasText: /1 of \d/ }).click();
  await step(page, 7);
}

/** @type {(stored: Record<string, unknown>, path: string, options?: object) => Promise<Page>} */
async function openWith(stored, path, options) {
  const localStorage = Object.entries(stored).map(([name, value]) => ({ name, value: JSON.stringify(value) }));
  return openPage({ path, calm: true, storageState: { cookies: [], origins: [{ origin: (await theSite()).origin, localStorage }] }, ...options });
}

test('two students take turns for two weeks, by every way in, and each code has only its own work', async () => {
  // The assignment's link. Nobody signs out.
  const page = await openPage({ path: WEEK_1, calm: true });
  await signIn(page, A);
  await append(page, '', 'A-link');

  // A file that is dropped on the tab that the first student has left open.
  await drop(page, { 'week3.md': LESSON });
  await page.waitForURL(/step=1/);
  await signIn(page, B);
  await step(page, 4);
  await append(page, '', 'B-file');

  // A reload does not ask.
  await page.reload();
  await isSignedIn(page, B);
  await append(page, 'B-file', 'B-reload');

  // Back, after "Change name or student".
  await page.locator('.code > summary').click();
  await button(page, 'Change name or student').click();
  await page.goBack();
  await signIn(page, A);
  await step(page, 4);
  await append(page, 'A-link', 'A-back');

  // The second week's link, and then Back into the first week.
  await go(page, WEEK_2);
  await signIn(page, A);
  await append(page, '', 'A-link');
  await page.goBack();
  await signIn(page, B);
  await append(page, 'B-file B-reload', 'B-back');

  // Another tab asks too. Signing in there closes the work in the first tab, also after a reload.
  const tab = await page.context().newPage();
  await go(tab, WEEK_2);
  await signIn(tab, B);
  await append(tab, '', 'B-tab');
  await isSignedIn(page, B);
  await fromHomePage(tab, A);
  await append(tab, 'A-link', 'A-home');
  await isClosed(page);
  await page.reload();
  await isClosed(page);
  assert.deepEqual(await handedIn(tab), ['Student A [s1001]', 'ds27', 1, 'A-link A-home']);

  // The home page, and a file that is dropped on it.
  await fromHomePage(page, B);
  await append(page, 'B-tab', 'B-home');
  assert.deepEqual(await handedIn(page), ['Student B [s1002]', 'ds27', 1, 'B-tab B-home']);
  await go(page, '?autoplay=0');
  await drop(page, { 'week3.md': LESSON });
  await signIn(page, A);
  assert.deepEqual(await handedIn(page), ['Student A [s1001]', 'ds27', 1, 'A-link A-back']);

  // Signing out, after which Back opens nothing.
  await button(page, 'Sign out').click();
  await page.goBack();
  await signIn(page, B);
  assert.deepEqual(await handedIn(page), ['Student B [s1002]', 'ds27', 1, 'B-file B-reload B-back']);
});

test('a tab that was signed out opens the work that its student has done in another tab since', async () => {
  const page = await openPage({ path: WEEK_1, calm: true });
  await signIn(page, A);
  await append(page, '', 'A');
  const tab = await page.context().newPage();
  await go(tab, WEEK_1);
  await signIn(tab, B);
  await append(tab, '', 'B');
  await signIn(page, B);
  await append(page, 'B', 'again');
  await button(tab, 'Sign out').click();
  await signIn(page, A);
  await becomes(() => words(page).inputValue(), 'A');
});

test('the labs show no program of the last student, and practice without a name stays apart', async () => {
  const page = await openPage({ path: '?chapter=lab-echo&step=1&keyword=ds27', calm: true, width: 390, height: 844 });
  const editor = page.getByRole('textbox', { name: 'Program' });
  const hasText = (text, expected) => becomes(async () => (await editor.innerText()).includes(text), expected, text);
  await signIn(page, A);
  await editor.fill('// by A');
  await accessible(page);
  await go(page, '?chapter=lab-echo&step=1');
  await isClosed(page);
  await accessible(page);
  await fitsSideways(page);
  await button(page, 'Practise without signing in').click();
  await hasText('by A', false);
  await editor.fill('// practice');
  await page.reload();
  await hasText('practice', true);
  await button(page, 'Sign in').click();
  await page.getByLabel('Your name').fill(A.name);
  await page.getByLabel('Your student ID').fill(A.id);
  await button(page, 'Sign in').click();
  await button(page, 'No, start afresh').click();
  await hasText('by A', true);
  assert.equal(await page.evaluate(() => JSON.parse(localStorage.getItem('quorumscope.progress.v1')).course), 'ds27');
});

test('stored work opens by its name if it has no ID, and by its result code; practice asks nothing', async () => {
  const answered = { version: 1, steps: { 'one-service.waiting': { first: 0, right: true, tries: 1 } } };
  const isOpen = (page) => page.locator('.chapters .state', { hasText: /^1 of / }).waitFor();
  const practice = await openWith({ 'quorumscope.progress.v1': { ...answered, who: 'Student A' } }, '?course');
  await isOpen(practice);
  assert.equal(await practice.locator('.account').count(), 0);

  const named = await openWith({ 'quorumscope.progress.v1': { ...answered, who: 'Student A', course: 'ds27' } }, '?course');
  await isClosed(named);
  await named.getByLabel('Your name').fill('Student B');
  await button(named, 'Sign in').click();
  await named.getByRole('alert').getByText('Enter both').waitFor();
  await named.getByLabel('Your name').fill('student a');
  await button(named, 'Sign in').click();
  await isOpen(named);

  const own = { ...answered, who: 'Student A [s1001]', course: 'ds27' };
  const link = (progress) => `?course#r=1.${deflateRawSync(JSON.stringify(progress)).toString('base64url')}`;
  const page = await openWith({ 'quorumscope.progress.v1': own }, link(answered));
  await page.locator('.viewing').waitFor();
  assert.equal(await button(page, 'Add it to my work').count(), 0);
  await button(page, 'Back to my work').click();
  await isClosed(page);
  await go(page, link(own));
  await isSignedIn(page, A);
});
