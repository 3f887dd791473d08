// The lesson editor: its preview and check, its insertions, its files, and that no draft is lost.

import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { theSite } from './chromium.mjs';
import { accessible, becomes, fitsSideways, hasStarted, openPage } from './harness.mjs';
import { TEXT_START } from './keys.mjs';
import { printed } from './lessons.mjs';

/** @typedef {import('playwright-core').Page} Page */
/** @typedef {import('playwright-core').Locator} Locator */

const LESSON = `# Quorums

## Three servers {#three}

Is every request answered?

\`\`\`run
protocol: raft
nodes: 3
\`\`\`

- [ ] No
  > Nothing fails.
- [x] Yes

\`\`\`task
claims: all_answered
\`\`\`

### Explanation

There are {{ servers }} servers.
`;
const SVG = '<svg xmlns="http://www.w3.org/2000/svg" width="40" height="30"/>';

/** @type {(within: Page | Locator, name: string) => Locator} */
const button = (within, name) => within.getByRole('button', { name, exact: true });
/** @param {Page} page */
const dialogOf = (page) => page.getByRole('dialog', { name: 'Lesson editor' });
/** @param {Page} page */
const source = (page) => dialogOf(page).getByRole('textbox', { name: 'Lesson as Markdown' });
/** @type {(page: Page, name: string) => Promise<void>} */
const tab = (page, name) => dialogOf(page).getByRole('tab', { name }).click();
/** @type {(page: Page, text: string | RegExp) => Promise<void>} */
const shows = (page, text) => dialogOf(page).getByRole('tabpanel').getByText(text).first().waitFor();
/** @type {(page: Page, text: string) => Promise<void>} */
const holds = (page, text) => becomes(async () => (await source(page).inputValue()).includes(text), true, text);
/** @param {Page} page */
const caretLine = (page) => source(page).evaluate((own) => own.value.slice(0, own.selectionStart).split('\n').length);
/** @type {(name: string, text: string | Buffer) => {name: string, mimeType: string, buffer: Buffer}} */
const file = (name, text) => ({ name, mimeType: 'application/octet-stream', buffer: Buffer.from(text) });

/**
 * Opens the editor by its address, and types a lesson.
 * @param {string} [text]
 * @param {Record<string, unknown>} [options]
 */
async function edit(text, options) {
  const page = await openPage({ path: '?autoplay=0&lesson-editor', calm: true, ...options });
  await source(page).waitFor();
  if (text) await source(page).fill(text);
  return page;
}

test('the preview shows the step at the caret with its figures, and outlasts an error', async () => {
  const page = await edit(LESSON);
  await shows(page, 'There are 3 servers.');
  await shows(page, 'Is every request answered?');
  await shows(page, 'Nothing fails.');
  assert.match(await page.locator('.draft-options .correct').innerText(), /^Yes\s+Correct$/);
  await dialogOf(page).getByText('This step passes the check').waitFor();
  await source(page).fill(LESSON.replace('every', '<b>every</b>'));
  await shows(page, 'Is <b>every</b> request answered?');
  await dialogOf(page).getByRole('button', { name: /^Warning on line 5 HTML/ }).first().waitFor();
  await accessible(page, 'dialog[open]');
  await source(page).fill(LESSON.replace('claims:', 'clames:'));
  await dialogOf(page).getByRole('button', { name: /^Error on line 17 .*clames/ }).click();
  await becomes(() => caretLine(page), 17);
  await shows(page, 'last valid version');
  await shows(page, 'There are 3 servers.');
  await accessible(page, 'dialog[open]');
  await page.keyboard.press(TEXT_START);
  await shows(page, 'Introduction');
});

test('a false claim is reported while typing, and the check finds one that fails with another seed', async () => {
  const page = await edit(LESSON.replace('all_answered', 'servers == 4'));
  await dialogOf(page).getByRole('button', { name: /^Error on line 17 .*is false/ }).waitFor();
  await source(page).fill(LESSON.replace('all_answered', 'scenario("seed") < 110'));
  await dialogOf(page).getByText('This step passes the check').waitFor();
  await tab(page, 'Check');
  await shows(page, 'The check found 1 error and 0 warnings.');
  await accessible(page, 'dialog[open]');
  await dialogOf(page).getByRole('button', { name: /^Error on line 17 with seed 110/ }).click();
  await becomes(() => caretLine(page), 17);
  await source(page).fill(LESSON);
  await shows(page, 'The draft has changed since this check.');
  await button(page, 'Check again').click();
  await shows(page, 'The check found no problems.');
});

test('the current run and moment go into the step with undo, and an added step has its title selected', async () => {
  const page = await edit(LESSON, { path: '?autoplay=0&nodes=7&t=0.12&view=table&lesson-editor' });
  await button(page, 'Use the current run and moment').click();
  await holds(page, 'protocol: pbft\nnodes: 7\n');
  await holds(page, 'claims: all_answered\nstop: 120\nview: table\n');
  await shows(page, 'There are 7 servers.');
  await page.keyboard.press('ControlOrMeta+z');
  await becomes(() => source(page).inputValue(), LESSON);

  await button(page, 'Add a step').click();
  await button(page, 'Reach a goal').click();
  await shows(page, 'Your solution reaches the goal.');
  await page.keyboard.type('Stop it');
  await holds(page, '\n\n## Stop it {#step-1}\n');
  await shows(page, 'Step 2 of 2');
});

test('a draft survives closing, a reload, and being replaced', async () => {
  const page = await edit(LESSON);
  await page.keyboard.press('Escape');
  await button(page, 'Back to the editor').click();
  await tab(page, 'Files');
  await button(page, 'New lesson').click();
  await holds(page, 'id: my-lesson');
  await button(dialogOf(page), 'Undo').click();
  await becomes(() => source(page).inputValue(), LESSON);
  await tab(page, 'Files');
  await button(page, 'Edit a copy').click();
  await holds(page, 'id: my-one-service');
  await page.reload();
  await hasStarted(page);
  await holds(page, 'id: my-one-service');
  await tab(page, 'Files');
  await accessible(page, 'dialog[open]');
  await button(page, 'Restore: quorums.md').click();
  await becomes(() => source(page).inputValue(), LESSON);
  const [download] = await Promise.all([page.waitForEvent('download'), button(page, 'Download').click()]);
  assert.equal(download.suggestedFilename(), 'quorums.md');
  assert.equal(await readFile(await download.path(), 'utf8'), LESSON);
});

test('the editor follows another tab, and keeps a version that it missed as an earlier draft', async () => {
  const page = await edit(LESSON);
  const other = await page.context().newPage();
  await other.goto(`${page.url().split(/[?#]/)[0]}?autoplay=0&lesson-editor`);
  await source(other).fill('# Shared');
  await page.waitForFunction(() => document.querySelector('.draft-source textarea').value === '# Shared');
  await page.evaluate(() => Object.defineProperty(StorageEvent.prototype, 'key', { value: 'unrelated' }));
  await source(other).fill('# From the other tab');
  await other.close();
  await source(page).fill(`${LESSON}More.`);
  await tab(page, 'Files');
  await shows(page, 'From the other tab');
});

test('a new lesson in a second tab leaves the draft of the first, also after a reload', async () => {
  const page = await edit(LESSON);
  const other = await page.context().newPage();
  await other.goto(page.url());
  await tab(other, 'Files');
  await button(other, 'New lesson').click();
  await source(other).fill('# Second');
  await tab(page, 'Files');
  await button(page, 'Restore: second.md').waitFor();
  assert.equal(await source(page).inputValue(), LESSON);
  await page.reload();
  await becomes(() => source(page).inputValue(), LESSON);
});

test('the drafts of an earlier version open, and no number or size of drafts drops one', async () => {
  const texts = (title) => ({ main: 'my-lesson.md', files: { 'my-lesson.md': `# ${title}` }, open: 'my-lesson.md', modified: true });
  const stored = {
    'quorumscope.lesson-draft.v1': texts('Open'),
    'quorumscope.lesson-draft.v1:images': { 'ring.svg': `data:image/svg+xml;base64,${btoa(SVG)}` },
    'quorumscope.lesson-draft.v1:earlier': Array.from({ length: 10 }, (_, index) => [texts(`Old ${index}`), {}]),
  };
  const localStorage = Object.entries(stored).map(([name, value]) => ({ name, value: JSON.stringify(value) }));
  const page = await edit('', { storageState: { cookies: [], origins: [{ origin: (await theSite()).origin, localStorage }] } });
  await holds(page, '# Open');
  // Together, these images are more than local storage holds.
  for (const number of [1, 2, 3]) {
    await tab(page, 'Files');
    await button(page, 'New lesson').click();
    await source(page).fill(`# Large ${number}\n`);
    await dialogOf(page).getByLabel('Add an image…').setInputFiles(['a', 'b'].map((name) => file(`${name}${number}.png`, Buffer.alloc(990_000))));
  }
  await page.reload();
  await holds(page, '# Large 3');
  await tab(page, 'Files');
  assert.equal(await dialogOf(page).getByRole('button', { name: /^Restore/ }).count(), 13);
  await button(page, 'Delete: large-1.md').click();
  await button(dialogOf(page), 'Undo').click();
  for (const [draft, image] of [['large-1.md', 'b1.png'], ['open.md', 'ring.svg']]) {
    await button(page, `Restore: ${draft}`).click();
    await tab(page, 'Files');
    await button(page, `Remove: ${image}`).waitFor();
  }
});

test('a storage failure is reported, also before the tab closes, and loses no replaced draft', async () => {
  const page = await edit();
  const asksBeforeClosing = () => page.evaluate(() => !dispatchEvent(new Event('beforeunload', { cancelable: true })));
  await page.evaluate(() => {
    const { put } = IDBObjectStore.prototype;
    IDBObjectStore.prototype.put = function (...values) {
      if (!globalThis.hasRoom) throw new DOMException('full', 'QuotaExceededError');
      return put.apply(this, values);
    };
  });
  await source(page).fill(LESSON);
  await dialogOf(page).getByRole('alert').getByText('could not save your work').waitFor();
  await shows(page, 'There are 3 servers.');
  await tab(page, 'Files');
  await button(page, 'New lesson').click();
  await button(dialogOf(page), 'Close').click();
  await page.getByText('Your draft is not saved.').waitFor();
  assert.equal(await asksBeforeClosing(), true);
  await page.evaluate(() => { globalThis.hasRoom = true; });
  await button(page, 'Back to the editor').click();
  await source(page).fill('# Later');
  assert.deepEqual([await asksBeforeClosing(), await page.getByText('could not save your work').count()], [false, 0]);
  await page.reload();
  await tab(page, 'Files');
  await button(page, 'Restore: quorums.md').waitFor();
});

test('an image joins the draft and survives a reload; a large or foreign file changes nothing', async () => {
  const page = await edit(LESSON);
  const picker = dialogOf(page).getByLabel('Add an image…');
  await picker.setInputFiles(file('huge.png', Buffer.alloc(1_000_001)));
  await dialogOf(page).getByText('huge.png cannot be opened: it is larger than 1000 kB.').waitFor();
  await picker.setInputFiles(file('notes.md', '{\\rtf1 notes}'));
  await dialogOf(page).getByText('this is not a Markdown file').waitFor();
  assert.equal(await source(page).inputValue(), LESSON);
  await picker.setInputFiles(file('a ring.svg', SVG));
  await holds(page, '![Describe the image](a-ring.svg)');
  await page.keyboard.type('A ring');
  await page.goto(`${page.url().split(/[?#]/)[0]}?lesson-editor`);
  await button(page, 'Next section').click();
  await becomes(() => dialogOf(page).getByAltText('A ring').evaluate((own) => own.naturalWidth), 40);
});

test('a course is previewed as its list, and a dropped lesson joins it', async () => {
  const page = await edit();
  await tab(page, 'Files');
  const course = '---\ncourse: 1\ntitle: Term\n---\n\n- [One](one.md)\n';
  await dialogOf(page).getByLabel('Open files…').setInputFiles([file('one.md', LESSON), file('term.md', course)]);
  await becomes(() => source(page).inputValue(), course);
  const dataTransfer = await page.evaluateHandle((text) => {
    const data = new DataTransfer();
    data.items.add(new File([text], 'two.md'));
    return data;
  }, LESSON.replace('Quorums', 'Terms'));
  await source(page).dispatchEvent('drop', { dataTransfer });
  await button(page, '2 · Terms').click();
  await holds(page, '# Terms');
});

test('the draft is tried at the step of the caret, edited again, and handed out', async () => {
  const page = await edit(`${LESSON}\n## Second {#second}\n\nWatch closely.\n`);
  await button(page, 'Try it as a student').click();
  await page.locator('.lesson').getByText('Watch closely.').waitFor();
  await accessible(page);
  await button(page, 'Back to the editor').click();
  await holds(page, 'Watch closely.');
  await tab(page, 'Hand out');
  const link = await dialogOf(page).getByRole('tabpanel').getByLabel('Link to the lesson').inputValue();
  const student = await openPage({ url: link, calm: true });
  await student.locator('.lesson').getByText('Is every request answered?').waitFor();
  await button(student, 'Key points').click();
  await student.locator('.teacher summary').click();
  await button(student, 'Open in the editor').click();
  await holds(student, 'Watch closely.');
});

test('the course map leads to the editor, and a chapter to a copy of itself', async () => {
  const page = await openPage({ path: '?course', calm: true });
  await button(page, 'Write a lesson').click();
  await holds(page, 'id: my-lesson');
  await page.goto(`${page.url().split(/[?#]/)[0]}?chapter=one-service&step=99`);
  await page.locator('.teacher summary').click();
  await button(page, 'Edit a copy').click();
  await holds(page, 'id: my-one-service');
});

test('on a phone the source and the preview are tabs', async () => {
  const page = await edit(LESSON, { width: 390, height: 844, touch: true, dark: true });
  await accessible(page, 'dialog[open]');
  await tab(page, 'Preview');
  await shows(page, 'There are 3 servers.');
  assert.equal(await source(page).isVisible(), false);
  await tab(page, 'Format');
  await accessible(page, 'dialog[open]');
  await fitsSideways(page);
});

/** @type {(until: number, explanation: string) => string} */
const lab = (until, explanation) => `# Lab\n## Echo\n\`\`\`run\nprotocol: own\nworkload: { type: echo }\nuntil_ms: ${until}
code: "require('quorumscope');"\n\`\`\`\n\`\`\`task\ngoal: holds\nallow: code\nsearch: 0\nsolution:\n  code: |
    const node = require('quorumscope');
    node.on('echo', (msg) => node.reply(msg, { echo: msg.body.echo }));\n\`\`\`\n### Explanation\n${explanation}\n`;

test('a worker tests the programs of a lab, and its findings have their lines', async () => {
  const page = await edit();
  await Promise.all([page.waitForEvent('worker'), source(page).fill(lab(8000, 'It is {{ first(fault).time_ms }}.'))]);
  await dialogOf(page).getByRole('button', { name: /^Error on line 19 .*no such event/ }).waitFor({ timeout: 60_000 });
  await source(page).fill(lab(1000, 'Done.'));
  await dialogOf(page).getByRole('button', { name: /no program can pass this lab/ }).waitFor({ timeout: 60_000 });
});

test('withholding warns of an accusation whose script names the traitor', async () => {
  const page = await edit('# Audit\n## Votes\n```run\nscript: [{ do: corrupt, node: 2, behaviour: double-vote }]\n```\n```task\nwitnesses: [1]\n```\n');
  await tab(page, 'Hand out');
  await dialogOf(page).getByLabel('Withhold answers and explanations').check();
  await shows(page, 'names the traitors of "Votes"');
});

test('the copy for students is named as one and has no solutions, and the sheet with answers has them all', async () => {
  const page = await edit(`${LESSON}\n## Solutions\n\nThree suffice.\n`);
  await tab(page, 'Hand out');
  await dialogOf(page).getByLabel('Keyword of the assignment').fill('ds27');
  await shows(page, 'omits the section "Solutions"');
  const [download] = await Promise.all([page.waitForEvent('download'), button(page, 'Download the file').click()]);
  assert.equal(download.suggestedFilename(), 'quorums-students.md');
  assert.match(await page.getByLabel('Address of the file beside the page').inputValue(), /lesson=quorums-students\.md/);
  assert.doesNotMatch(await readFile(await download.path(), 'utf8'), /Three suffice|\[x\]/);
  assert.doesNotMatch((await printed(page, 'Print the questions')).text, /☒|Three suffice|There are 3/);
  assert.match((await printed(page, 'Print with answers')).text, /☒ Yes.*There are 3 servers.*Three suffice/s);

  const { hash } = new URL(await page.getByLabel('Link to the lesson').inputValue());
  const student = await openPage({ path: `?step=99${hash}`, calm: true });
  await student.locator('.teacher summary').click();
  await button(student, 'Print the questions').waitFor();
  assert.equal(await button(student, 'Print with answers').count(), 0);
});
