// The lab: editing and running a program, its drafts and files, errors, the console and the search.

import assert from 'node:assert/strict';
import { mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { test } from 'node:test';
import { openPanel } from './controls.mjs';
import { accessible, becomes, fitsSideways, hasStarted, inEachFont, openPage, scenarioOf } from './harness.mjs';
import { button, linkTo } from './scenarios.mjs';

const ECHO = `const node = require("quorumscope");
node.on("echo", (msg) => {
  console.log("<b>got</b>", node.id);
  node.reply(msg, { echo: msg.body.echo });
});`;

/** It tells each peer once, so one lost message breaks it. */
const BROADCAST = `const node = require("quorumscope");
const seen = new Set();
node.on("tell", (msg) => seen.add(msg.body.message));
node.on("read", (msg) => node.reply(msg, { messages: [...seen] }));
node.on("broadcast", (msg) => {
  seen.add(msg.body.message);
  for (const peer of node.peers) node.send(peer, { type: "tell", message: msg.body.message });
  node.reply(msg, {});
});`;

const link = (code, fields) => linkTo({ protocol: 'own', code, until_ms: 3000, ...fields });
const editor = (page) => page.getByRole('textbox', { name: 'Program' });
const shows = (page, text) => becomes(async () => (await page.locator('.cm-line').allTextContents()).join('\n'), text);
const clock = (page) => page.locator('.transport .clock b').innerText();

async function open(path, options) {
  const page = await openPage({ path, calm: true, ...options });
  await editor(page).waitFor();
  return page;
}

async function write(page, text) {
  await editor(page).press('ControlOrMeta+a');
  await page.keyboard.insertText(text);
  await shows(page, text);
}

async function toEnd(page) {
  await button(page, 'Run').press('End');
  await page.locator('.main[data-ended=true]').waitFor({ state: 'attached' });
}

test('Ctrl+Enter runs the completed edit with the same seed and faults', async () => {
  const script = [{ at_ms: 300, do: 'crash', node: 1 }];
  const page = await open(link(ECHO, { seed: 7, script }));
  await editor(page).press('ControlOrMeta+End');
  await page.keyboard.type('node.disk.g');
  await page.getByRole('option', { name: /get.*key/ }).click();
  await page.getByText('Not run yet').waitFor();
  await page.keyboard.press('ControlOrMeta+Enter');
  const run = await scenarioOf(page, (it) => it.code !== ECHO);
  assert.deepEqual([run.code, run.seed, run.script], [`${ECHO}node.disk.get`, 7, script]);
  await shows(page, run.code);
  await page.getByText('Not run yet').waitFor({ state: 'detached' });
});

test('a draft survives a reload, and a link whose program is edited too', async () => {
  const page = await open(link(ECHO));
  await write(page, '// mine');
  await page.reload();
  await hasStarted(page);
  await shows(page, '// mine');
  await page.evaluate((hash) => { location.hash = hash; }, link('// theirs'));
  await shows(page, '// theirs');
  await write(page, '// theirs, edited');
  await button(page, 'Files').click();
  await accessible(page);
  await page.getByRole('button', { name: /^Open: main.js/ }).click();
  await shows(page, '// mine');
});

test('an unreadable store is kept, and the draft is reported as unsaved', async () => {
  const [page, key] = [await open(link(ECHO)), 'quorumscope.program-drafts.v1'];
  await page.evaluate((name) => localStorage.setItem(name, '[{'), key);
  await write(page, '// mine');
  await page.getByText('This browser cannot save your draft.').waitFor();
  assert.equal(await page.evaluate((name) => localStorage.getItem(name), key), '[{');
});

test('a dropped file is run, marked at its error, and downloaded', async () => {
  const text = '// late\nsetTimeout(() => missing(), 700);';
  const page = await open(link(`${ECHO}\nrequire("./late.js");`));
  const dataTransfer = await page.evaluateHandle((contents) => {
    const data = new DataTransfer();
    data.items.add(new File([contents], 'late.js'));
    return data;
  }, text);
  await editor(page).dispatchEvent('drop', { dataTransfer });
  await shows(page, text);
  const [download] = await Promise.all([page.waitForEvent('download'), button(page, 'Download: late.js').click()]);
  assert.equal(await readFile(await download.path(), 'utf8'), text);
  await button(page, 'main.js').click();
  await button(page, 'Run').click();
  await toEnd(page);
  await page.locator('.lab-error button', { hasText: 'stopped at late.js:2' }).click();
  await page.locator('.cm-failed', { hasText: 'missing()' }).waitFor();
  await becomes(async () => parseFloat(await clock(page)), 700);
});

/** Drops a folder with these files on the editor, as a file manager does. */
async function dropFolder(t, page, name, files) {
  const parent = await mkdtemp(join(tmpdir(), 'lab-'));
  t.after(() => rm(parent, { recursive: true }));
  for (const [path, text] of Object.entries(files)) {
    await mkdir(dirname(join(parent, name, path)), { recursive: true });
    await writeFile(join(parent, name, path), text);
  }
  const session = await page.context().newCDPSession(page);
  const { x, y } = await editor(page).boundingBox();
  const data = { items: [], files: [join(parent, name)], dragOperationsMask: 1 };
  for (const type of ['dragEnter', 'dragOver', 'drop']) await session.send('Input.dispatchDragEvent', { type, x: x + 9, y: y + 9, data });
}

test('a dropped folder is a program of ES modules, or a part of the one that imports it', async (t) => {
  const page = await open(link(ECHO));
  const tabs = async () => (await page.locator('.lab-bar .tab').allTextContents()).join();
  const main = 'import { on } from "quorumscope";\nimport answer from "./lib/index.mjs";\non("echo", answer);';
  await dropFolder(t, page, 'echo', { 'a.cjs': '', 'index.mjs': main, 'README.md': '# Echo', 'node_modules/b/index.js': '' });
  await becomes(tabs, 'index.mjs,a.cjs');
  const answer = 'export default () => {\n  missing();\n};';
  await dropFolder(t, page, 'lib', { 'index.mjs': answer });
  await becomes(tabs, 'index.mjs,a.cjs,lib/index.mjs');
  const [download] = await Promise.all([page.waitForEvent('download'), button(page, 'Download: lib/index.mjs').click()]);
  assert.deepEqual([download.suggestedFilename(), await readFile(await download.path(), 'utf8')], ['index.mjs', answer]);
  await page.getByLabel('Name of a new file').fill('lib/more/b.cjs');
  await button(page, 'New file').click();
  await becomes(tabs, 'index.mjs,a.cjs,lib/index.mjs,lib/more/b.cjs');
  await button(page, 'Run').click();
  await toEnd(page);
  await page.locator('.lab-error button', { hasText: 'stopped at lib/index.mjs:2' }).click();
  await page.locator('.cm-failed', { hasText: 'missing()' }).waitFor();
});

test('files in other languages are refused with the cause, and the program stays', async (t) => {
  const page = await open(link(ECHO));
  const says = (text) => page.locator('.lab-findings [role=alert]', { hasText: text }).waitFor();
  await dropFolder(t, page, 'typed', { 'src/main.ts': '', 'package.json': '{}' });
  await says('npx esbuild src/main.ts --bundle');
  await button(page, 'Files').click();
  for (const [name, text, cause] of [['echo.py', '', 'echo.py is Python'], ['echo', '\0'.repeat(3e5), 'Compiled programs']]) {
    await page.getByLabel('Add files').setInputFiles({ name, mimeType: 'text/plain', buffer: Buffer.from(text) });
    await says(cause);
  }
  await shows(page, ECHO);
});

test('the console and the inspector show plain text up to the present', async () => {
  const page = await open(link(`${ECHO}\nnode.show({ a: 1, b: 2, c: 3, d: 4, e: 5, f: 6, g: "<i>seventh</i>" }); node.disk.set("k", "stored");`));
  const lines = () => page.locator('.lab-console samp').allTextContents();
  await toEnd(page);
  await page.locator('.phases .row', { hasText: 'echo' }).waitFor();
  await page.getByLabel('Show the output of').selectOption('1');
  await becomes(async () => [...new Set(await lines())].join(), '<b>got</b> n1');
  await page.locator('.lab-console .lab-line').nth(1).click();
  await becomes(async () => (await lines()).length, 2);
  await openPanel(page, 'Inspect');
  await page.locator('#pane .menu button').first().click();
  await page.locator('#pane .facts', { hasText: /<i>seventh<\/i>.*stored/s }).waitFor();
});

test('on a phone, one button finds a counterexample and lists its requests', async () => {
  const page = await open(link(BROADCAST, { workload: { type: 'broadcast' } }), { width: 390, height: 844, dark: true, touch: true });
  const [stage, lab] = [await page.locator('.stages').boundingBox(), await page.locator('.lab').boundingBox()];
  assert.ok(lab.y >= stage.y + stage.height);
  await button(page, 'Find a counterexample').click();
  await page.locator('.lab-violation li', { hasText: 'read' }).first().waitFor({ timeout: 60_000 });
  assert.equal((await scenarioOf(page, (it) => it.script?.length > 0)).code, BROADCAST);
  await fitsSideways(page);
  await accessible(page);
  // The broadcast precedes the violation.
  await page.locator('.lab-violation li button', { hasText: 'broadcast' }).first().click();
  await becomes(async () => /violated/.test(await page.locator('.verdict').first().textContent()), false);
  assert.ok(await page.locator('.lab-violation').isVisible());
});

test('the header switches between Labs, Course and Explore', async () => {
  const page = await openPage({ calm: true });
  for (const mode of ['Labs', 'Course', 'Labs', 'Explore']) {
    await button(page.locator('.modes'), mode).click();
    await becomes(() => page.locator('.modes [aria-current]').textContent(), mode);
  }
});

test('on a phone, the contents lead to a lab whose editor is on the first screen', async () => {
  const page = await openPage({ calm: true, width: 390, height: 844, touch: true });
  for (const mode of ['Course', 'Labs']) await button(page.locator('.modes'), mode).click();
  await accessible(page);
  await page.getByRole('button', { name: '1 · Echo' }).click();
  const [task, code] = [await page.locator('#question').boundingBox(), await page.locator('.cm-line').last().boundingBox()];
  assert.ok(task.y > 0 && task.y < code.y && code.y + code.height < 844, `task at ${task.y}, last line at ${code.y}`);
  await fitsSideways(page);
});

test('a long verdict is shown in full beside the editor', inEachFont(async () => {
  const page = await open('?chapter=lab-register&step=1');
  await toEnd(page);
  const verdict = page.locator('.phase-bar .violation span');
  assert.equal(await verdict.evaluate((it) => it.scrollWidth - it.clientWidth), 0);
}));
