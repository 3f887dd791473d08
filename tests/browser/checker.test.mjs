// The checker of result codes: its inputs, its table, and downloads that equal the command's output.

import assert from 'node:assert/strict';
import { mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { after, test } from 'node:test';
import { deflateRawSync } from 'node:zlib';
import { accessible, becomes, fitsSideways, hasStarted, openPage, scenarioOf } from './harness.mjs';
import { LESSON, fragment, unzip } from './lessons.mjs';
import { native } from './native.mjs';
import { SPLIT_ONLY } from './split.mjs';

/** @typedef {import('playwright-core').Page} Page */

const quorumscope = native('--bin', 'quorumscope');
const ENGINE = quorumscope(['--version']).stdout.match(/\d+\.\d+\.\d+\S*/)[0];
const folder = await mkdtemp(join(tmpdir(), 'checker-'));
after(() => rm(folder, { recursive: true }));

/** @param {object} document */
const pack = (document) => `1.${deflateRawSync(JSON.stringify(document)).toString('base64url')}`;

/**
 * A result code for the lesson: its goal is reached, and its questions are as `right` says.
 * @param {string} who
 * @param {boolean[]} right
 */
function code(who, right) {
  const run = pack({ protocol: 'raft', nodes: 5, script: [3, 4].map((node) => ({ at_ms: 0, do: 'crash', node })) });
  const steps = {
    'week3.two': { first: right[0] ? 3 : 0, right: right[0], tries: 1 },
    'week3.count': { first: 0, right: right[1], tries: 1 },
    'week3.elect': { right: true, tries: 2, run },
    'week3.words': { first: 0, right: false, tries: 1 },
  };
  return `#r=${pack({ version: 1, engine: ENGINE, who, course: '', steps, words: { 'week3.count': right[1] ? '5' : '4', 'week3.words': `<b>${who}</b>` } })}`;
}

const CODES = [code('Student B', [true, false]), code('Student Ä', [true, true]), code('Student C', [false, false])];
const FILES = {
  'week3.md': LESSON,
  'responses.csv': [
    'Name;ID number;Response',
    `Student B;s1010;${CODES[0]}`,
    `Student Ä;s999;${CODES[1]}`,
    `Student C;s1002;${CODES[2]}`,
    `Student D;s1003;${CODES[0].slice(0, 90)}`,
  ].join('\r\n'),
  'class/Student C_7_assignsubmission_file/code.txt': CODES[2],
  'class/Student B_5_assignsubmission_onlinetext/onlinetext.html': `<html><body><p>${CODES[0]}</p></body></html>`,
  'class/.hidden/code.txt': CODES[1],
  'class/forged.md': LESSON.replace('goal: elected', 'goal: not elected'),
  'many.csv': ['Name,ID number,Response', ...Array.from({ length: 1000 }, (_, at) => `Student ${at},s${10_000 + at},${code(`Student ${at}`, [at === 777, true])}`)].join('\n'),
  'two-ids.csv': `5310,7001,Student B,${CODES[0]}\n5877,7002,Student C,${CODES[2]}\n`,
  'worksheet.csv': [
    'Identifier,Full name,Grade,Maximum Grade,Online text,Last modified (grade)',
    `Participant 5,Student B,,3.00,${CODES[0].slice(1)},-`,
    `Participant 6,Student C,,3.00,${CODES[2].slice(1).toUpperCase()},-`,
  ].join('\n'),
  'graded.csv': [
    'ID,Vollständiger Name,Bewertung,Bestwertung,Texteingabe online,Zuletzt geändert (Bewertung)',
    `Teilnehmer/in5,Student B,"80,00","100,00",${CODES[0]},"Montag, 1. März 2027, 10:05"`,
  ].join('\n'),
  'later/week3.md': LESSON.replace('id: week3', 'id: week4'),
  'later/responses.csv': `Name;ID number;Response\nStudent B;s1010;#r=${pack({ version: 1, engine: ENGINE, who: 'Student B', steps: { 'week4.two': { first: 3, tries: 1 } } })}`,
  'empty.txt': '',
};
for (const [path, text] of Object.entries(FILES)) {
  await mkdir(dirname(join(folder, path)), { recursive: true });
  await writeFile(join(folder, path), text);
}

/** @type {(page: Page, name: string) => import('playwright-core').Locator} */
const button = (page, name) => page.locator('.checker').getByRole('button', { name, exact: true });
/** @type {(page: Page, text: string | RegExp) => Promise<void>} */
const status = (page, text) => page.locator('.checker').getByRole('status').getByText(text).waitFor({ timeout: 120_000 });
/** @type {(page: Page, names: string[]) => Promise<void>} */
const choose = (page, names) => page.locator('.checker input[multiple]').setInputFiles(names.map((name) => join(folder, name)));
/** @type {(page: Page, wanted: string) => Promise<void>} */
const order = (page, wanted) => becomes(async () => (await page.locator('.student bdi').allInnerTexts()).join('').replaceAll('Student ', ''), wanted);

/** @type {(path?: string, options?: object) => Promise<Page>} */
async function open(path = '?checker', options = {}) {
  const page = await openPage({ path, calm: true, ...options });
  await page.locator('.checker-form').waitFor();
  return page;
}

/**
 * Fails unless a download is what the command prints in the files' folder.
 * @type {(page: Page, file: string, input: string, flags: string[]) => Promise<void>}
 */
async function equalsCommand(page, file, input, flags) {
  const { stdout } = quorumscope(['check', join(folder, input), '--lesson', join(folder, 'week3.md'), ...flags]);
  const [saved] = await Promise.all([page.waitForEvent('download'), page.locator(`.checker a[download="${file}"]`).click()]);
  assert.match(stdout, /Student B/);
  assert.equal(await readFile(await saved.path(), 'utf8'), '\uFEFF' + stdout.replaceAll(`${folder}/`, ''));
}

test('dropped files are marked as by the command, and are not opened as a lesson', async () => {
  const page = await open();
  await page.locator('.checker-drop').evaluate((target, files) => {
    const dataTransfer = new DataTransfer();
    for (const [name, text] of files) dataTransfer.items.add(new File([text], name));
    target.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }));
  }, ['responses.csv', 'week3.md', 'empty.txt'].map((name) => [name, FILES[name]]));
  await status(page, '3 students were marked. One row has flags.');
  assert.deepEqual(await page.locator('.student .total').allInnerTexts(), ['2', '3', '1', '–']);
  const problems = await page.locator('.checker-problems li').allInnerTexts();
  assert.match(problems.join('\n'), /^responses\.csv, row 5 \(Student D\): .*cut short.*\nempty\.txt: no result code was found$/);
  assert.equal(await page.locator('.lesson').count(), 0);
  await equalsCommand(page, 'gradebook.csv', 'responses.csv', ['--gradebook']);
  await equalsCommand(page, 'steps.csv', 'responses.csv', ['--csv']);

  await page.getByLabel('Course keyword, if you gave one').fill('autumn');
  await page.keyboard.press('Enter');
  await status(page, '4 rows have flags.');
  assert.equal(await page.getByLabel('Form of the gradebook').count(), 0, 'no code has that keyword');
  await page.getByLabel('Course keyword, if you gave one').fill('');
  await page.keyboard.press('Enter');
  await page.getByLabel('Form of the gradebook').selectOption('canvas');
  await equalsCommand(page, 'gradebook.csv', 'responses.csv', ['--gradebook', '--lms', 'canvas']);
});

test('an ambiguous column of ids is reported, and chosen as by the command', async () => {
  const page = await open();
  await choose(page, ['two-ids.csv', 'week3.md']);
  await page.getByText('several columns may hold the id').waitFor();
  await accessible(page, 'dialog[open]');
  const select = page.getByLabel('Identify students by');
  await select.focus();
  await select.selectOption({ label: 'column 2 (7001)' });
  await page.locator('.student').getByText('7002').waitFor();
  await becomes(() => page.locator('.checker-ids:not(.warning) select:focus').count(), 1);
  await equalsCommand(page, 'gradebook.csv', 'two-ids.csv', ['--gradebook', '--id-column', '2']);
});

test('a grading worksheet is filled in, without the student whose code is damaged', async () => {
  const page = await open();
  await choose(page, ['worksheet.csv', 'week3.md']);
  await page.locator('.checker-problems').getByText(/row 3 \(Student C\): the code is damaged/).waitFor();
  await page.getByText('erase an earlier mark: Student C').waitFor();
  assert.equal(await page.getByLabel('Form of the gradebook').inputValue(), 'moodle-worksheet');
  await equalsCommand(page, 'gradebook.csv', 'worksheet.csv', ['--gradebook']);
});

test('an existing grade is replaced only on request, and the request does not outlast its files', async () => {
  const page = await open();
  await choose(page, ['graded.csv', 'week3.md']);
  await page.getByText('keeps the grade 80,00').waitFor();
  assert.equal(await page.getByRole('link', { name: 'Download the gradebook' }).count(), 0);
  const replace = page.getByLabel('Replace the grades that the worksheet already has');
  await replace.check();
  await page.getByText('from 80,00 to 66,67').waitFor();
  await accessible(page, 'dialog[open]');
  await equalsCommand(page, 'gradebook.csv', 'graded.csv', ['--gradebook', '--replace-grades']);
  await choose(page, ['graded.csv']);
  await page.getByText('keeps the grade 80,00').waitFor();
  assert.equal(await replace.isChecked(), false);
});

test('two weeks with equal file names are both marked, and equal ids are refused', async () => {
  const page = await open(`?checker${fragment(LESSON.replace('id: week3', 'id: unset'))}`);
  await choose(page, ['responses.csv', 'week3.md', 'later/responses.csv', 'later/week3.md']);
  await button(page, 'Total out of 6').waitFor();
  assert.deepEqual(await page.locator('.student .total').allInnerTexts(), ['3', '3', '1', '–']);
  await button(page, 'Student B').click();
  assert.equal(await page.getByRole('cell', { name: '(4) All are answered', exact: true }).count(), 2);
  const bothWeeks = [join(folder, 'later/responses.csv'), '--lesson', join(folder, 'later/week3.md'), '--gradebook'];
  await page.getByText('an import could overwrite an earlier mark').waitFor();
  await equalsCommand(page, 'gradebook.csv', 'responses.csv', bothWeeks);
  await page.getByLabel('Import students with missing work').check();
  await page.getByText('These students have an empty cell').waitFor();
  await equalsCommand(page, 'gradebook.csv', 'responses.csv', [...bothWeeks, '--replace-grades']);
  await choose(page, ['class/forged.md']);
  await status(page, 'week3.md and forged.md are different lessons with the same id');
});

test('an open lesson that no code is for gets no column', async () => {
  const page = await open(`?checker${fragment(LESSON)}`);
  const steps = { 'a-team.3': { first: 0, right: true, tries: 1 } };
  await page.getByLabel('Or paste result codes').fill(`#r=${pack({ version: 1, engine: ENGINE, who: 'Student B', steps })}`);
  await button(page, 'Check codes').click();
  await status(page, 'One student was marked.');
  assert.deepEqual(await page.locator('.student .points').allInnerTexts(), ['1', '1']);
});

test('the table sorts, and a student unfolds into steps with a link to the run', async () => {
  const page = await open(`?checker${fragment(LESSON)}`);
  await page.getByText('the open lesson or course').waitFor();
  await choose(page, ['responses.csv']);
  await order(page, 'BÄCD');
  for (const [column, wanted] of [['Name', 'ÄBCD'], ['Name', 'DCBÄ'], ['ID', 'ÄCDB'], ['Total out of 3', 'ÄBCD'], ['Flags', 'DÄBC']]) {
    await button(page, column).click();
    await order(page, wanted);
  }
  await button(page, 'Student B').click();
  await page.getByRole('cell', { name: '<b>Student B</b>', exact: true }).waitFor();
  await page.getByRole('cell', { name: '(4) All are answered', exact: true }).waitFor();
  await accessible(page, 'dialog[open]');
  const url = await page.getByRole('link', { name: 'Open the run' }).getAttribute('href');
  assert.equal((await scenarioOf(await openPage({ url, calm: true }))).protocol, 'raft');
});

test('a folder is read without hidden files and lessons, and downloads stay English', async () => {
  const page = await open('?checker&lang=de', { width: 390, height: 844, touch: true, dark: true });
  await choose(page, ['week3.md']);
  await page.locator('input[webkitdirectory]').setInputFiles(join(folder, 'class'));
  await order(page, 'BC');
  await page.locator('.checker-problems').getByText('class/forged.md').waitFor();
  await page.locator('.checker-form input[type=text]').first().fill('autumn');
  await page.keyboard.press('Enter');
  await page.locator('.flags p').first().waitFor();
  await equalsCommand(page, 'steps.csv', 'class', ['--csv', '--keyword', 'autumn']);
  await accessible(page, 'dialog[open]');
  await fitsSideways(page);
});

test('nobody is marked while a system is missing, and a check can be cancelled', SPLIT_ONLY, async () => {
  const page = await open();
  let release;
  const held = new Promise((resolve) => { release = resolve; });
  await page.route('**/split_whole_raft.wasm', (route) => held.then(() => route.fulfill({ body: 'damaged' })));
  // With the clock stopped, no time slice ends by itself, as on a fast machine.
  await page.evaluate(() => {
    const now = performance.now();
    performance.now = () => now;
  });
  await choose(page, ['responses.csv', 'week3.md']);
  await status(page, 'Checking the codes…');
  await page.locator('.checker').getByRole('progressbar').waitFor();
  await button(page, 'Cancel').click();
  await status(page, 'The check was cancelled.');
  await button(page, 'Check codes').click();
  await status(page, 'Checking the codes…');
  release();
  await status(page, 'Nobody was marked');
  assert.equal(await page.locator('.student').count(), 0);
  for (const problem of page.problems.splice(0)) assert.match(problem, /WebAssembly/);

  await page.unrouteAll();
  await button(page, 'Check codes').click();
  await status(page, '3 students were marked.');
  assert.deepEqual(await page.locator('.student .total').allInnerTexts(), ['2', '3', '1', '–']);
});

test('a thousand students are shown in pages, and sorted and searched as a whole', async () => {
  const page = await open();
  await choose(page, ['many.csv', 'week3.md']);
  await status(page, /^1,?000 students were marked\./);
  assert.equal(await page.locator('.student').count(), 100);
  await button(page, 'Next page').click();
  await button(page, 'Student 199').waitFor();
  await button(page, 'Total out of 3').click();
  await becomes(() => page.locator('.student bdi').first().innerText(), 'Student 777');
  await page.getByLabel('Find a name or ID').fill('S10999');
  await order(page, '999');
});

test('the course leads to the checker, which is loaded only then and has its own address', SPLIT_ONLY, async () => {
  const page = await openPage({ path: '?course', calm: true });
  const isLoaded = () => page.evaluate(() => performance.getEntriesByType('resource').some(({ name }) => name.endsWith('split_marking.wasm')));
  const way = page.getByRole('button', { name: 'For instructors: check result codes' });
  await way.waitFor();
  assert.equal(await isLoaded(), false);
  await way.click();
  await page.locator('.checker-form').waitFor();
  await becomes(isLoaded, true);
  await page.waitForURL(/\?checker&course$/);
  await page.reload();
  await hasStarted(page);
  await page.getByLabel('Or paste result codes').fill(CODES[0]);
  await button(page, 'Check codes').click();
  await page.getByText('Some steps are unknown').waitFor();
  await button(page, 'Close').click();
  await page.waitForURL(/\?course$/);
});

test('a chosen option has the figures that the student saw', async () => {
  const page = await open();
  const steps = { 'a-team.3': { first: 0, right: true, tries: 1 } };
  await writeFile(join(folder, 'figures.txt'), `#r=${pack({ version: 1, engine: ENGINE, who: 'Student B', course: '', steps })}`);
  await choose(page, ['figures.txt']);
  await page.getByRole('cell', { name: /^\(1\) About \d+\.\d s: most/ }).waitFor();
});

test('a typed number is graded by the key, although no goal has loaded its system', async () => {
  const page = await open();
  const steps = { 'week3.count': { first: 0, right: true, tries: 1 } };
  const result = { version: 1, engine: ENGINE, who: 'Student B', course: '', steps, words: { 'week3.count': '987' } };
  await writeFile(join(folder, 'number.txt'), `#r=${pack(result)}`);
  await choose(page, ['number.txt', 'week3.md']);
  await page.getByText('claimed as right, but wrong by the key').first().waitFor();
});

test('only what is named is marked, a step of another version waits for a decision, and programs are saved', async () => {
  const page = await open();
  const program = "require('quorumscope').on('echo', () => {});";
  const steps = { 'lab-echo.program': { right: true, tries: 1, run: pack({ protocol: 'own', code: program }) } };
  await writeFile(join(folder, 'lab.txt'), `#r=${pack({ version: 1, engine: '0.7.1', who: 'Student B', course: '', steps })}`);
  await choose(page, ['lab.txt', 'week3.md']);
  await page.locator('.flags').getByText('the code has no step of what is marked').waitFor();
  await page.getByText('Nobody can be graded').waitFor();
  assert.equal(await page.getByLabel('Form of the gradebook').count(), 0);

  const only = page.getByLabel('Chapters or labs to mark');
  await only.fill('lab-nothing');
  await only.press('Enter');
  await status(page, 'There is no chapter, lab or lesson "lab-nothing"');
  await only.fill('lab-echo');
  await only.press('Enter');
  await page.getByText('Left out of the gradebook until you decide').waitFor({ timeout: 120_000 });
  await page.getByLabel('Import students with a step from another version').check();
  await page.getByText('although it may have passed then').waitFor();
  await accessible(page, 'dialog[open]');
  await equalsCommand(page, 'gradebook.csv', 'lab.txt', ['--gradebook', '--only', 'lab-echo', '--import-other-versions']);
  const [saved] = await Promise.all([page.waitForEvent('download'), page.getByRole('link', { name: 'Download the programs' }).click()]);
  const files = unzip(await readFile(await saved.path()));
  assert.equal(String(files.get('lab-echo.program/Student_B/main.js')), program);
});
