// The forms: what is typed takes effect when it is typed to its end, and what would make no sense is said.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { command, openMenu, openPanel } from './controls.mjs';
import { accessible, becomes, openPage, scenarioOf } from './harness.mjs';

const still = { path: '?autoplay=0' };
const cannotUndo = async (page) => (await openMenu(page)).getByRole('button', { name: 'Undo' }).isDisabled();
const field = (page, name) => page.getByRole('textbox', { name, exact: true });

/** Opens the form of a fault. */
async function form(page, fault) {
  await openPanel(page, 'Faults');
  await page.getByRole('button', { name: fault, exact: true }).click();
}

test('a number typed digit by digit is one change, made from what was there before', async () => {
  const page = await openPage({ path: '?autoplay=0&n=13&f=4&behaviour=two-faced&quorum=8' });
  await openPanel(page, 'Settings');
  await field(page, 'Replicas, n').click();
  await page.keyboard.press('ControlOrMeta+a');
  await page.keyboard.type('1');
  await page.getByText('n = 1 tolerates f = 0').waitFor();
  await page.keyboard.type('0');
  await page.keyboard.press('Enter');
  await page.getByText('n = 10 tolerates').waitFor();
  const ten = await scenarioOf(page, ({ nodes }) => nodes === 10);
  assert.equal(ten.quorum, 8);
  assert.deepEqual(ten.script.map(({ behaviour }) => behaviour), Array(4).fill('two-faced'));
  await command(page, 'Undo');
  await page.getByText('n = 13 tolerates').waitFor();
  assert.ok(await cannotUndo(page));
});

test('the least latency stays while the most is typed, and another model and an open fold come back as they were', async () => {
  const page = await openPage(still);
  await openPanel(page, 'Settings');
  await field(page, 'Maximum').click();
  await page.keyboard.press('ControlOrMeta+a');
  await page.keyboard.type('80', { delay: 30 });
  await page.keyboard.press('Tab');
  await becomes(() => field(page, 'Minimum').inputValue(), '20');
  await page.getByLabel('Latency').selectOption('Exponential');
  await field(page, 'Mean extra delay').waitFor();
  await page.getByLabel('Latency').blur();
  await page.getByLabel('Latency').selectOption('Uniform');
  await becomes(() => field(page, 'Maximum').inputValue(), '80');

  const folds = ['Workload, timeouts, seed', 'Why a quorum of 3?'].map((name) => page.getByText(name));
  for (const fold of folds) await fold.click();
  await field(page, 'Random seed').waitFor();
  await openPanel(page, 'Event log');
  await openPanel(page, 'Settings');
  await field(page, 'Random seed').waitFor();
  await folds[0].focus();
  await page.keyboard.press('Enter');
  await field(page, 'Random seed').waitFor({ state: 'hidden' });
  await page.locator('.overlap figure').waitFor();
});

test('an order is taken out at the instant that it is, and the keyboard stays in the list', async () => {
  const page = await openPage({ path: '?autoplay=0&t=0.124' });
  for (const replica of [1, 2]) {
    await form(page, replica === 1 ? 'Crash' : 'Silence');
    await page.getByLabel('Node', { exact: true }).selectOption(`Replica ${replica}`);
    await page.getByRole('button', { name: /^Apply now/ }).click();
  }
  const list = page.locator('.script');
  const instant = async () => (await page.locator('.clock').first().innerText()).split(/\sof /)[0];
  const now = await instant();
  await list.getByRole('button', { name: /^Remove: Replica 1 crashes/ }).click();
  await list.getByRole('button', { name: /^Remove: Replica 1 crashes/ }).waitFor({ state: 'detached' });
  assert.equal(await instant(), now);
  assert.match(await page.evaluate(() => document.activeElement.ariaLabel), /^Remove: Replica 2/);
  await accessible(page, '.side');
});

test('a form keeps what is typed, and a click on the stage does it there as it stands', async () => {
  const page = await openPage(still);
  await form(page, 'Slow down');
  await field(page, 'Extra delay, ms').fill('1,5');
  await openPanel(page, 'Event log');
  await openPanel(page, 'Faults');
  await becomes(() => field(page, 'Extra delay, ms').inputValue(), '1,5');
  await page.getByRole('button', { name: /^Replica 2/ }).first().click();
  const { script } = await scenarioOf(page, (run) => run.script?.length === 1);
  assert.deepEqual([script[0].from, script[0].extra_ms], [2, 1.5]);
});

test('what makes no sense is refused beside its field, in words', async () => {
  const page = await openPage(still);
  await form(page, 'Crash');
  await page.getByRole('button', { name: /^Apply now/ }).click();
  const node = page.getByLabel('Node', { exact: true });
  await page.getByText('Choose a node.').waitFor();
  assert.equal(await node.getAttribute('aria-invalid'), 'true');
  assert.match(await node.getAttribute('aria-describedby'), /error/);
  await accessible(page, '.side');
  await page.getByRole('button', { name: 'Network partition', exact: true }).click();
  const groups = field(page, 'Groups');
  assert.equal(await groups.inputValue(), 'R0, R1 | R2, R3');
  await groups.fill('');
  await page.getByRole('button', { name: /^Apply now/ }).click();
  await page.getByText('Name at least two groups').waitFor();
  assert.ok(await cannotUndo(page));
});

test('a message is chosen by its name, and the order knows what it looks like', async () => {
  const page = await openPage({ path: '?autoplay=0&t=0.124' });
  await form(page, 'Drop, delay or duplicate a message');
  const message = page.locator('#knob-message');
  const names = await message.locator('option').allInnerTexts();
  assert.match(names[1], /^[A-Z][A-Z-]+ \d+, [RC]\d → [RC]\d, arrives [\d.]+ ms$/);
  await message.selectOption({ index: 1 });
  await page.getByRole('button', { name: /^Apply now/ }).click();
  const { script } = await scenarioOf(page, (run) => run.script?.length === 1);
  assert.deepEqual(Object.keys(script[0]).sort(), ['at_ms', 'do', 'from', 'how', 'kinds', 'message', 'sequence', 'to', 'view']);
  assert.equal(await page.evaluate(() => document.activeElement.dataset.fault), 'tamper', 'the form closed');
});

test('loss is a field of the set-up, read from the address and written to the script', async () => {
  const page = await openPage({ path: '?autoplay=0&loss=5' });
  await openPanel(page, 'Settings');
  assert.equal(await field(page, 'Message loss').inputValue(), '5');
  await field(page, 'Message loss').fill('2.5');
  await page.keyboard.press('Enter');
  const { script } = await scenarioOf(page, (run) => run.script?.[0]?.per_mille !== 50);
  assert.deepEqual(script, [{ do: 'omit', per_mille: 25 }]);
});
