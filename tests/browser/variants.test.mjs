// A student's variant of a lesson: the page accepts the answer key of the command line.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { theSite } from './chromium.mjs';
import { closePage, openPage, withoutWaiting } from './harness.mjs';
import { native } from './native.mjs';

const KEY = 'quorumscope.progress.v1:week5';
const quorumscope = native('--bin', 'quorumscope');

/**
 * The answer key for some students.
 * @returns {{ who: string, fragment: string, when: string, leader: string }[]}
 */
function answerKey() {
  const list = Array.from({ length: 10 }, (_, index) => `Ada Brook s10${index}`).join('\n');
  const { status, stdout, stderr } = quorumscope(['lesson', 'variants', 'cli/tests/variants.md', '-', '--keyword', 'ds27', '--practice'], list);
  assert.equal(status, 0, stderr);
  return stdout.trim().split('\r\n').slice(1).map((row) => {
    const [id, name, link, when, , , option] = row.split(',');
    return { who: `${name} [${id}]`, fragment: link.slice(link.indexOf('#')), when, leader: option.replace(/^\(\d\) /, '') };
  });
}

/**
 * Opens the first step with a student's name and the keyword in the saved progress, and signs in.
 * @param {{ who: string, fragment: string }} student
 */
async function open({ who, fragment }) {
  const { origin } = await theSite();
  const localStorage = [{ name: KEY, value: JSON.stringify({ who, course: 'ds27' }) }];
  const page = await openPage({ path: `?step=1${fragment}`, calm: true, storageState: { cookies: [], origins: [{ origin, localStorage }] } });
  const [, name, id] = /^(.*) \[(.*)\]$/.exec(who);
  await page.getByLabel('Your name').fill(name);
  await page.getByLabel('Your student ID').fill(id);
  await page.getByRole('button', { name: 'Sign in', exact: true }).click();
  await page.locator('.lesson .question').waitFor();
  return page;
}

test('the page accepts the answers of the key, and not those of a friend', async () => {
  const key = answerKey();
  // The option that the lesson marks is wrong for this student, and right for the friend.
  const student = key.find((it) => it.leader !== 'Server 0');
  const friend = key.find((it) => it.leader === 'Server 0');
  for (const [answers, right] of [[student, true], [friend, false]]) {
    const page = await open(student);
    for (const [step, name] of [[1, 'week5.when'], [2, 'week5.who']]) {
      if (step === 1) await page.getByLabel('Your answer').fill(answers.when);
      else await page.getByRole('radio', { name: answers.leader }).check();
      await page.getByRole('button', { name: 'Submit answer', exact: true }).click();
      await page.locator('.reply', { hasText: right ? /Correct\./ : /Incorrect\./ }).waitFor();
      if (step === 2) await page.locator('.answer.right', { hasText: student.leader }).waitFor();
      const saved = await page.evaluate((at) => JSON.parse(localStorage.getItem(at)), KEY);
      assert.equal(saved.steps[name].right, right);
      if (step === 1) await page.getByRole('button', { name: 'Continue', exact: true }).click();
    }
    await closePage(page);
  }
});

test('a personal link leads to a code that is marked right, and another id reopens the question', async () => {
  const { stdout } = quorumscope(['lesson', 'variants', 'cli/tests/variants.md', '-', '--keyword', 'ds27', '--practice'], 'ID,Name\ns101,Student One\n');
  const [, , link, answer] = stdout.split('\r\n')[1].split(',');
  const page = await openPage({ path: link.slice(link.indexOf('?')).replace('?', '?step=1&'), calm: true });
  const press = (name) => page.getByRole('button', { name, exact: true }).click();
  await press('Start the assignment');
  await page.getByLabel('Your answer').fill(answer);
  await press('Submit answer');
  await page.locator('.reply', { hasText: /Correct\./ }).waitFor();
  const code = await page.locator('.code textarea[readonly]').inputValue();
  const marks = quorumscope(['check', '-', '--csv', '--keyword', 'ds27', '--lesson', 'cli/tests/variants.md'], code);
  assert.equal(marks.status, 0, marks.stdout);
  assert.match(marks.stdout, /week5\.when,reproduced,,yes,/);
  const checker = await openPage({ path: `?checker${link.slice(link.indexOf('#'))}`, calm: true });
  await checker.getByLabel('Or paste result codes').fill(code);
  await checker.getByRole('button', { name: 'Check codes' }).click();
  assert.equal(await checker.locator('.checker-steps .right').innerText(), 'Right answer');
  // The same lesson without the student's name in the link, and a corrected id.
  const plain = new URL(`?step=1&keyword=ds27${link.slice(link.indexOf('#'), link.indexOf('&student'))}`, page.url()).href;
  // A browser takes the address that is open already for a reload.
  await withoutWaiting(page, () => page.goto('about:blank'));
  await page.goto(plain);
  await page.getByLabel('Your name').fill('Student One');
  await page.getByLabel('Your student ID').fill('s101');
  await press('Start the assignment');
  await page.locator('.code > summary').click();
  await press('Change name or student');
  await page.getByLabel('Your student ID').fill('s110');
  await press('Start the assignment');
  await press('Yes, it is mine');
  await page.getByText('one question is open again').waitFor();
  await page.getByRole('button', { name: /^Step 1 of \d+, open/ }).waitFor();
});
