// An exam's schedule, entered by hand: the systems' own actions, lists of identifiers, and FIFO channels.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { openPanel } from './controls.mjs';
import { accessible, becomes, openPage, scenarioOf } from './harness.mjs';

/** Chooses an action from the menu of a node, by keyboard. */
async function choose(page, node, name) {
  await page.locator(`.stage [data-node="${node}"]`).first().focus();
  await page.keyboard.press('m');
  await page.getByRole('menuitem', { name }).click();
}

const apply = (page) => page.getByRole('button', { name: /^Apply now/ }).click();
const script = async (page, length) => (await scenarioOf(page, (it) => it.script?.length === length)).script;
const says = (page, node, text) => page.locator(`.stage [data-node="${node}"]`)
  .evaluateAll((all, wanted) => all.some((it) => `${it.getAttribute('aria-label')} ${it.textContent}`.includes(wanted)), text);

async function toTheEnd(page) {
  await page.evaluate(() => document.activeElement.blur());
  await page.keyboard.press('End');
}

test('a proposal reaches only the acceptors that its form names', async () => {
  const page = await openPage({ path: '?protocol=paxos&starters=0&autoplay=0' });
  await choose(page, 4, /^Propose/);
  await page.locator('#knob-value').fill('Y');
  await page.getByLabel('Ballot', { exact: true }).fill('7');
  for (const list of ['Prepare to', 'Accept to']) {
    for (const name of ['A1', 'A2']) await page.getByRole('group', { name: list }).getByRole('button', { name }).click();
  }
  await accessible(page);
  await apply(page);
  const [{ node, value, ballot, prepare_to: prepareTo }] = await script(page, 1);
  assert.deepEqual([node, value, ballot, prepareTo], [4, 'Y', 7, [1, 2]]);
  await toTheEnd(page);
  await becomes(() => says(page, 1, 'Y for slot 1 in ballot 7'), true);
  assert.equal(await says(page, 0, 'Y for slot 1 in ballot 7'), false);
});

test('a snapshot records a transfer that is in flight', async () => {
  const page = await openPage({ path: '?protocol=snapshot&transfers=0&snapshot_ms=0&autoplay=0' });
  await choose(page, 1, /^Transfer money/);
  await page.locator('#knob-to').selectOption('2');
  await page.locator('#knob-amount').fill('17');
  await apply(page);
  await script(page, 1);
  await choose(page, 2, /^Start a snapshot/);
  assert.deepEqual((await script(page, 2)).map((it) => it.do), ['transfer', 'snapshot']);
  await toTheEnd(page);
  await becomes(() => says(page, 2, '$17'), true);
  await accessible(page);
});

test('a broadcast is one choice in the menu, and FIFO channels are a setting', async () => {
  const page = await openPage({ path: '?protocol=broadcast&messages=0&autoplay=0' });
  await choose(page, 1, /^Broadcast/);
  assert.equal((await script(page, 1))[0].node, 1);
  await toTheEnd(page);
  await becomes(() => says(page, 2, '1.1'), true);
  await openPanel(page, 'Settings');
  await page.locator('#fifo').selectOption('true');
  await scenarioOf(page, ({ fifo }) => fifo === true);
});

/** Types a list into its field in the settings. */
async function enterList(page, name, list) {
  await openPanel(page, 'Settings');
  const field = page.locator(`#${name}`);
  if (!await field.isVisible()) await page.locator('summary', { hasText: /seed/i }).click();
  await field.fill(list);
  await field.press('Enter');
}

test('a request for the critical section has the timestamp that its form gives', async () => {
  const page = await openPage({ path: '?protocol=mutex&algorithm=maekawa&entries=0&autoplay=0' });
  await enterList(page, 'voting_sets', '0 1 | 1 2 | 2 0');
  assert.deepEqual((await scenarioOf(page, (it) => it.nodes === 3)).settings.voting_sets, [[0, 1], [1, 2], [2, 0]]);
  await choose(page, 2, 'More actions');
  await page.getByRole('menuitem', { name: /^Request the lock…/ }).click();
  await page.locator('#knob-timestamp').fill('12');
  await apply(page);
  const [action] = await script(page, 1);
  assert.deepEqual([action.do, action.node, action.timestamp], ['acquire', 2, 12]);
});

test('identifiers set the size of a ring, and any node can start its election', async () => {
  const page = await openPage({ path: '?protocol=election&algorithm=chang-roberts&starters=0&probe_ms=0&autoplay=0' });
  await enterList(page, 'ids', '17, x');
  await page.locator('#ids:invalid').waitFor();
  await enterList(page, 'ids', '17, 24, 1, 28');
  assert.deepEqual((await scenarioOf(page, (it) => it.nodes === 4)).settings.ids, [17, 24, 1, 28]);
  await becomes(() => says(page, 1, 'N24'), true);
  await accessible(page);
  await choose(page, 1, /election/);
  assert.equal((await script(page, 1))[0].node, 1);
  await toTheEnd(page);
  await becomes(() => says(page, 0, '28'), true);
});

test('a Chord ring takes identifiers, keys, a lookup and a join', async () => {
  const page = await openPage({ path: '?protocol=chord&lookups=0&stabilize_ms=0&autoplay=0' });
  await enterList(page, 'ids', '8, 21, 26, 32, 56');
  await enterList(page, 'keys', '24, 30');
  await page.locator('#outside').getByRole('button', { name: 'N26' }).click();
  await choose(page, 0, /^Look up/);
  await page.locator('#knob-key').fill('54');
  await apply(page);
  await script(page, 1);
  await choose(page, 2, /^Join/);
  const { settings, script: [lookup, join] } = await scenarioOf(page, (it) => it.script?.length === 2);
  assert.deepEqual([settings.keys, settings.outside, lookup.key, join.node, join.via], [[24, 30], [2], 54, 2, undefined]);
});

test('an update of a replicated set reaches only the peer that is called', async () => {
  const page = await openPage({ path: '?protocol=gossip&nodes=3&data_type=or-set&period_ms=0&updates=0&autoplay=0' });
  await choose(page, 0, 'More actions');
  await page.getByRole('menuitem', { name: /^Update the replica…/ }).click();
  await page.locator('#knob-op').selectOption('add');
  await page.locator('#knob-value').fill('milk');
  await accessible(page);
  await apply(page);
  await script(page, 1);
  await choose(page, 0, /^Call a peer/);
  await page.locator('#knob-to').selectOption('2');
  await apply(page);
  const [update, call] = await script(page, 2);
  assert.deepEqual([update.op, update.value, call.do, call.to], ['add', 'milk', 'gossip', 2]);
  await toTheEnd(page);
  await becomes(() => says(page, 2, '{milk}'), true);
  assert.equal(await says(page, 1, '{milk}'), false);
});

test('miners take their power, an attack and the blocks that they find', async () => {
  const page = await openPage({ path: '?protocol=nakamoto&block_ms=0&autoplay=0' });
  await enterList(page, 'power', '4, 3, 2, 1');
  await scenarioOf(page, (it) => it.settings.power?.join() === '4,3,2,1');
  await choose(page, 3, 'More actions');
  await page.getByRole('menuitem', { name: /^Make traitor/ }).click();
  await page.locator('#knob-behaviour').selectOption('double-spend');
  await page.locator('#knob-give_up').fill('4');
  await apply(page);
  await script(page, 1);
  await choose(page, 3, /^Find a block/);
  await script(page, 2);
  await choose(page, 1, /^Find a block/);
  const [attack] = await script(page, 3);
  assert.deepEqual([attack.node, attack.behaviour, attack.give_up], [3, 'double-spend', 4]);
  await toTheEnd(page);
  await becomes(() => says(page, 0, '1.1'), true);
  assert.equal(await says(page, 0, '3.1'), false);
});

test("the first Byzantine miner is the one that has the attacker's power", async () => {
  const page = await openPage({ path: '?protocol=nakamoto&attacker=2&autoplay=0' });
  await openPanel(page, 'Settings');
  const count = page.locator('#traitors');
  if (!await count.isVisible()) await page.locator('summary', { hasText: 'Byzantine faults' }).click();
  await count.fill('1');
  await count.press('Enter');
  const [{ node, behaviour }] = await script(page, 1);
  assert.deepEqual([node, behaviour], [2, 'double-spend']);
});
