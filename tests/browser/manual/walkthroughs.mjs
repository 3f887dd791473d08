// The pictures of docs/walkthroughs/.

import { readFile } from 'node:fs/promises';
import { hasStarted } from '../chromium.mjs';
import { idle } from '../idle.mjs';
import { fragment } from '../lessons.mjs';

/** @typedef {import('playwright-core').Page} Page */

const WINDOW = { width: 1280, height: 800, calm: true };

/** @type {Record<string, import('./run.mjs').Picture>} */
export const PICTURES = {
  tour: { path: '?tour&step=4', width: 860, height: 540, calm: true, see: spendTwice },
  'walk-crash': { ...WINDOW, path: '?autoplay=0&hide=bottom', height: 600, crop: 'main', see: (page) => runToEnd(page, 'Crash the primary') },
  'walk-traitors': { ...WINDOW, path: '?autoplay=0', height: 800, crop: 'main', see: showViolation },
  'walk-frame': { path: '?figure&preset=crashed-primary', width: 640, height: 400, see: idle },
  'walk-assignment': { ...WINDOW, see: startAssignment },
  'walk-lab': { ...WINDOW, path: '?chapter=lab-broadcast&hide=bottom', height: 720, quality: 55, see: failLab },
  'walk-rule': { ...WINDOW, path: '?protocol=raft&autoplay=0&hide=bottom', height: 660, crop: 'main', see: compareWithRule },
};

/** @type {(page: Page, name: string) => Promise<void>} */
async function press(page, name) {
  await page.getByRole('button', { name }).click();
  await idle(page);
}

/** @type {(page: Page, button: string) => Promise<void>} */
async function runToEnd(page, button) {
  await press(page, button);
  await page.keyboard.press('End');
  await idle(page);
}

/** @param {Page} page */
async function spendTwice(page) {
  await press(page, 'Replica 3 gets');
  await press(page, 'Send');
  await page.getByText('Spent twice.').waitFor();
  await page.mouse.move(0, 0);
}

/** @param {Page} page */
async function showViolation(page) {
  await runToEnd(page, 'Add too many traitors');
  await press(page, 'Agreement violated');
}

/** @param {Page} page */
async function startAssignment(page) {
  const text = await readFile(new URL('../../../docs/walkthroughs/assignment.md', import.meta.url), 'utf8');
  const [, lesson] = /^````markdown\n([^]*?)^````$/m.exec(text);
  await page.goto(new URL(`?keyword=ds27${fragment(lesson)}`, page.url()).href);
  await hasStarted(page);
  await page.getByLabel('Your name').fill('Student A');
  await page.getByLabel('Your student ID').fill('s1001');
  await press(page, 'Start the assignment');
}

/** @param {Page} page */
async function compareWithRule(page) {
  await press(page, 'Menu');
  await press(page, 'Break a rule');
  await page.getByLabel('Rule to remove').selectOption('longer-wins');
  await runToEnd(page, 'Compare with the rule');
}

/** @param {Page} page */
async function failLab(page) {
  const text = await readFile(new URL('../../../docs/walkthroughs/first-lab.md', import.meta.url), 'utf8');
  await page.getByRole('textbox', { name: 'Program' }).fill(/^```js\n([^]*?)^```$/m.exec(text)[1]);
  await page.keyboard.press('ControlOrMeta+Home');
  await press(page, 'Test it');
  await page.locator('.reply .lab-clues').waitFor();
}
