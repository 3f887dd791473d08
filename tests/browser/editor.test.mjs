// The scenario editor: its form, its source text, and the files that it corrects.

import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { written } from './chromium.mjs';
import { command, openMenu, pickFile } from './controls.mjs';
import { accessible, becomes, fitsSideways, openPage, scenarioOf } from './harness.mjs';

/** @typedef {import('playwright-core').Page} Page */
/** @typedef {import('playwright-core').Locator} Locator */

const still = { path: '?autoplay=0', calm: true };
const RAFT = '# Week 3\nprotocol: raft\nnodes: 5 # odd\nscript:\n  - { at_ms: 2000, do: crash, node: 1 }\n';

/** @param {Page} page */
const dialogOf = (page) => page.getByRole('dialog', { name: 'Edit scenario' });
/** @type {(within: Page | Locator, name: string | RegExp) => Locator} */
const button = (within, name) => within.getByRole('button', { name, exact: true });
/** @type {(dialog: Locator, name: string) => Locator} */
const field = (dialog, name) => dialog.getByRole('textbox', { name, exact: true });
/** @param {Locator} dialog */
const source = (dialog) => field(dialog, 'Scenario as YAML or JSON');
/** @type {(dialog: Locator, name: string) => Promise<void>} */
const tab = (dialog, name) => dialog.getByRole('tab', { name }).click();
/** @type {(element: Locator) => Promise<void>} */
const focused = (element) => becomes(() => element.evaluate((own) => own === document.activeElement), true);
/** @type {(page: Page, name: string, buffer: Buffer) => Promise<void>} */
const pick = (page, name, buffer) => pickFile(page, { name, mimeType: 'text/plain', buffer });
/** @param {Record<string, unknown>} scenario */
const annotations = ({ title, description, names, notes }) => ({ title, description, names, notes });
/** The line of a text area that its caret is in. @param {Locator} area */
const caretLine = (area) => area.evaluate((own) => own.value.slice(0, own.selectionStart).split('\n').length);

/**
 * Opens the editor from the menu.
 * @param {Page} page
 * @param {string} [name] the tab to show
 */
async function edit(page, name) {
  await command(page, 'Edit scenario');
  const dialog = dialogOf(page);
  await dialog.waitFor();
  if (name) await tab(dialog, name);
  return dialog;
}

test('a title, a note and a name go into the link as one change, and time stays', async () => {
  const page = await openPage({ ...still, path: '?autoplay=0&t=0.12' });
  const main = page.locator('main');
  await becomes(async () => Number(await main.getAttribute('data-events')) > 10, true);
  const before = await main.getAttribute('data-trace-hash');
  await button(page, 'Share').click();
  await button(page, 'Add a title or notes').click();
  const dialog = dialogOf(page);
  await field(dialog, 'Title').fill('<b>Week 3</b> {n}');
  await field(dialog, 'Description').fill('One.\nTwo.');
  await field(dialog, 'Replica 1').fill('Zürich');
  await button(dialog, 'Add a note at 120 ms').click();
  await focused(field(dialog, 'Text of note 1'));
  await page.keyboard.type('Removed');
  await button(dialog, 'Add a note at 120 ms').click();
  await focused(field(dialog, 'Text of note 2'));
  await page.keyboard.type('Kept');
  await dialog.getByRole('checkbox', { name: 'Pause at note 2' }).check();
  await button(dialog, 'Remove note 1').click();
  await accessible(page, 'dialog[open]');
  await button(dialog, 'Apply').click();
  assert.deepEqual(annotations(await scenarioOf(page, ({ title }) => title)), {
    title: '<b>Week 3</b> {n}',
    description: 'One.\nTwo.',
    names: [null, 'Zürich'],
    notes: [{ at_ms: 120, text: 'Kept', pause: true }],
  });
  await becomes(() => main.getAttribute('data-trace-hash'), before);
  await command(page, 'Undo');
  await scenarioOf(page, (found) => !Object.values(annotations(found)).some(Boolean));
});

test('each invalid field has its error, also on another page of names', async () => {
  const page = await openPage({ ...still, path: '?autoplay=0&n=100' });
  const dialog = await edit(page);
  await field(dialog, 'Title').fill('x'.repeat(121));
  await dialog.locator('#editor-title-error').getByText('the limit is 120').waitFor();
  await button(dialog, /^Add a note/).click();
  await field(dialog, 'Text of note 1').fill('Soon');
  const time = field(dialog, 'Time of note 1, in milliseconds');
  await time.fill('soon');
  await dialog.locator('#editor-time-0-error').getByText('is not a number').waitFor();
  await time.fill('-1');
  await dialog.locator('#editor-time-0-error').getByText('milliseconds from 0').waitFor();
  await field(dialog, 'Replica 0').fill('Oslo');
  await dialog.getByLabel('Nodes to name').selectOption('8');
  await field(dialog, 'Replica 99').fill('oslo');
  await dialog.locator('#editor-name-99-error').getByText('already the name').waitFor();
  await accessible(page, 'dialog[open]');
  await tab(dialog, 'Source');
  await button(dialog, 'Go to the error').click();
  await focused(field(dialog, 'Title'));
  await field(dialog, 'Title').fill('Short');
  await time.fill('1,5');
  await dialog.getByLabel('Nodes to name').selectOption('0');
  await button(dialog, 'Apply').click();
  await focused(field(dialog, 'Replica 99'));
  await field(dialog, 'Replica 99').fill('Rome');
  await page.keyboard.press('ControlOrMeta+Enter');
  const { names, notes } = await scenarioOf(page, ({ title }) => title);
  assert.deepEqual([names[0], names[99], notes], ['Oslo', 'Rome', [{ at_ms: 1.5, text: 'Soon' }]]);
});

test('an error in the source is marked at its line, and Apply loads another system', async () => {
  const page = await openPage(still);
  const dialog = await edit(page, 'Source');
  assert.match(await source(dialog).inputValue(), /^protocol: pbft\nnodes: 4\n/);
  await source(dialog).fill(RAFT.replace('crash', 'crahs') + '\n\n');
  const error = dialog.getByRole('status').getByRole('button', { name: /^Line 5, .*did you mean "crash"/ });
  await error.click();
  await focused(source(dialog));
  await becomes(() => caretLine(source(dialog)), 5);
  await becomes(async () => (await dialog.locator('mark').innerText()).trim(), '5');
  await accessible(page, 'dialog[open]');
  await button(dialog, 'Apply').click();
  await focused(source(dialog));
  await source(dialog).fill(RAFT);
  await page.keyboard.press('ControlOrMeta+Enter');
  const { script } = await scenarioOf(page, ({ protocol }) => protocol === 'raft');
  assert.deepEqual(script, [{ at_ms: 2000, do: 'crash', node: 1 }]);
  await focused(button(page, 'Menu'));
  await edit(page);
  await becomes(() => source(dialog).inputValue(), RAFT);
  const [download] = await Promise.all([page.waitForEvent('download'), button(dialog, 'Download').click()]);
  assert.equal(download.suggestedFilename(), 'quorumscope-raft.yaml');
  assert.equal(await readFile(await download.path(), 'utf8'), RAFT);
  await page.keyboard.press('Escape');
  await command(page, 'Undo');
  await scenarioOf(page, ({ protocol }) => !protocol);
});

test('the draft survives errors, tabs, Escape, Discard and a change of the run', async () => {
  const page = await openPage(still);
  const dialog = await edit(page, 'Source');
  const broken = `${RAFT}seed: [`;
  await source(dialog).fill(broken);
  await tab(dialog, 'Title and notes');
  await button(dialog, 'Go to the error').waitFor();
  await page.keyboard.press('Escape');
  await edit(page, 'Source');
  await becomes(() => source(dialog).inputValue(), broken);
  await source(dialog).fill(RAFT);
  await tab(dialog, 'Title and notes');
  await field(dialog, 'Title').fill('Elections');
  await tab(dialog, 'Source');
  const titled = RAFT.replace('protocol', 'title: Elections\nprotocol');
  await becomes(() => source(dialog).inputValue(), titled);
  await button(dialog, 'Discard').click();
  await becomes(async () => (await source(dialog).inputValue()).split('\n')[0], 'protocol: pbft');
  await button(dialog, 'Restore draft').click();
  await becomes(() => source(dialog).inputValue(), titled);
  await button(dialog, 'Close').click();
  await page.getByRole('textbox', { name: 'Replicas, n' }).fill('7');
  await scenarioOf(page, ({ nodes }) => nodes === 7);
  await edit(page);
  await becomes(async () => (await source(dialog).inputValue()).split('\n')[1], 'nodes: 7');
  await button(dialog, 'Restore draft').click();
  await becomes(() => source(dialog).inputValue(), titled);
});

test('the comments of an applied source outlast a change of the run and a reload', async () => {
  const page = await openPage(still);
  const commented = '# For week 3\nprotocol: pbft\nseed: 5 # the slow case\n';
  const dialog = await edit(page, 'Source');
  await source(dialog).fill(commented);
  await button(dialog, 'Apply').click();
  await scenarioOf(page, ({ seed }) => seed === 5);
  await page.getByRole('textbox', { name: 'Replicas, n' }).fill('7');
  await scenarioOf(page, ({ nodes }) => nodes === 7);
  await page.reload();
  await edit(page, 'Source');
  await button(dialog, 'Restore draft').click();
  await becomes(() => source(dialog).inputValue(), commented);
});

test('search opens the source, where keys are text and Tab moves on', async () => {
  const page = await openPage(still);
  await page.keyboard.press('/');
  await page.getByRole('searchbox', { name: /^Search terms/ }).fill('yaml');
  await button(page.locator('dialog.search'), 'Edit scenario').waitFor();
  await page.keyboard.press('Enter');
  const dialog = dialogOf(page);
  await source(dialog).fill('{ "seed": 2, } //');
  const events = await page.locator('main').getAttribute('data-events');
  await page.keyboard.type(' s?kl9/');
  await page.keyboard.press('ControlOrMeta+k');
  await dialog.getByText('Valid scenario').waitFor();
  assert.equal(await source(dialog).inputValue(), '{ "seed": 2, } // s?kl9/');
  assert.equal(await page.locator('main').getAttribute('data-events'), events);
  await page.keyboard.press('Tab');
  await focused(dialog.locator('summary'));
  await page.keyboard.press('Enter');
  await dialog.getByText('do: partition').waitFor();
  await accessible(page, 'dialog[open]');
  await page.keyboard.press('ControlOrMeta+Enter');
  await scenarioOf(page, ({ seed }) => seed === 2);
});

test('files open in any usual encoding, and one with an error opens in the editor', async () => {
  const page = await openPage({ ...still });
  const text = (seed) => `title: Café\r\nseed: ${seed}\r\n`;
  const files = [
    ['a.yaml', Buffer.from(`\ufeff${text(2)}`, 'utf16le')],
    ['b.txt', Buffer.from(text(3), 'latin1')],
    ['c.md', Buffer.from(`Try this:\n\n\`\`\`yaml\n${text(4)}\`\`\`\n`)],
  ];
  for (const [index, [name, bytes]] of files.entries()) {
    await pick(page, name, bytes);
    if (name === 'b.txt') await page.locator('.encodings button').click();
    assert.equal((await scenarioOf(page, ({ seed }) => seed === index + 2)).title, 'Café');
  }
  await pick(page, 'long.yml', Buffer.from(`seed: 9\r\n${'# 🙂\r\n'.repeat(80)}nodse: 7\r\n`));
  await page.getByRole('alert').getByRole('button', { name: 'Correct it in the editor' }).click();
  const dialog = dialogOf(page);
  await focused(source(dialog));
  await becomes(() => caretLine(source(dialog)), 82);
  await becomes(() => dialog.locator('mark').evaluate((mark) => {
    const [own, seen] = [mark, mark.parentElement].map((element) => element.getBoundingClientRect());
    return own.top >= seen.top && own.bottom <= seen.bottom;
  }), true, 'the marked line is in sight');
  await source(dialog).fill((await source(dialog).inputValue()).replace('nodse', 'nodes'));
  await button(dialog, 'Apply').click();
  await scenarioOf(page, ({ nodes }) => nodes === 7);
});

test('a read-only page has no editor of scenarios or lessons', async () => {
  const page = await openPage({ path: '?autoplay=0&editable=0&lesson-editor' });
  assert.equal(await page.locator('dialog.draft').count(), 0);
  assert.equal(await button(await openMenu(page), 'Write a lesson').count(), 0);
  assert.equal(await button(await openMenu(page), 'Edit scenario').count(), 0);
  await command(page, 'Files: save, open');
  await page.getByRole('dialog', { name: 'Files' }).waitFor();
  assert.equal(await button(page, 'Write a lesson').count(), 0);
  await page.keyboard.press('Escape');
  await button(page, 'Share').click();
  await button(page, 'Copy').waitFor();
  assert.equal(await button(page, 'Add a title or notes').count(), 0);
  await page.keyboard.press('ControlOrMeta+k');
  await page.getByRole('searchbox', { name: /^Search terms/ }).fill('yaml');
  await page.getByText('“yaml”').waitFor();
  assert.equal(await button(page.locator('dialog.search'), 'Edit scenario').count(), 0);
});

for (const [name, options] of Object.entries({
  'on a phone in the dark': { width: 390, height: 844, dark: true },
  'at 320 pixels': { width: 320, height: 640 },
  'in a low window': { width: 640, height: 400 },
})) {
  test(`the editor is accessible and fits ${name}`, async () => {
    const page = await openPage({ ...still, ...options, touch: true });
    await button(page, 'Menu').tap();
    await button(page, 'Edit scenario').tap();
    const dialog = dialogOf(page);
    const fits = async () => {
      await accessible(page, 'dialog[open]');
      await fitsSideways(page);
      assert.ok(await dialog.getByRole('tabpanel').evaluate((own) => own.scrollWidth <= own.clientWidth));
      const { y, height } = await button(dialog, 'Apply').boundingBox();
      assert.ok(y + height <= options.height, 'Apply is in sight');
    };
    await button(dialog, /^Add a note/).tap();
    await field(dialog, 'Text of note 1').fill('The request is on its way to the primary.');
    await fits();
    await dialog.getByRole('tab', { name: 'Source' }).tap();
    await source(dialog).fill('nodse: 4');
    await button(dialog, /^Line 1/).waitFor();
    await fits();
  });
}

test('errors are in the language of the page, and exports stay English', async () => {
  const page = await openPage({ ...still, path: '?autoplay=0&lang=de' });
  const before = await written(page, '{}', 'svg');
  await pick(page, 'job.yaml', Buffer.from('protocol: raft\nnodez: 6\n'));
  await page.getByText(/ist unbekannt; meintest du "nodes"/).first().waitFor();
  assert.equal(await written(page, '{}', 'svg'), before);
});
