// The audit of the run on the stage, and the game "Find the traitor".

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { command, openPanel } from './controls.mjs';
import { accessible, becomes, closePage, fitsSideways, openPage, painted, scenarioOf } from './harness.mjs';

const PHONE = { width: 390, height: 844, touch: true };
// Two cases with the same logs: a silent traitor, and a correct node whose messages do not arrive.
const TWINS = [12, 47];

const button = (within, name) => within.getByRole('button', { name, exact: true });
const shown = (page, number) => page.locator(`.case[data-case="${number}"] .hearing .logs`).waitFor();
const marks = (page) => page.locator('[data-marked]').evaluateAll((all) => all.map((it) => it.ariaLabel).join('; '));

/** For each sender under whom the table has two values for one topic, the indices of their buttons. */
const contradictions = (page) => page.locator('.game table.logs').evaluate((table) => {
  const [, ...senders] = [...table.tHead.rows[0].cells].map((cell) => cell.textContent);
  const all = [...table.querySelectorAll('.said')];
  const topics = [...table.tBodies].filter((topic) => !topic.textContent.includes('relayed'));
  return senders.flatMap((sender, column) => topics.map((topic) => {
    const said = [...topic.querySelectorAll(`td:nth-child(${column + 2}) .said:not(.unsigned)`)];
    const other = said.find((it) => it.textContent !== said[0].textContent);
    return other && { sender, pair: [all.indexOf(said[0]), all.indexOf(other)] };
  }).find(Boolean) ?? []);
});

for (const system of ['pbft', 'generals']) {
  test(`on a phone, a reader of the logs solves three cases of ${system}, one without a proof`, async () => {
    const page = await openPage({ path: `?protocol=${system}&autoplay=0`, ...PHONE });
    await command(page, 'Find the traitor');
    const [game, answers] = [page.locator('.game'), new Set()];
    // Two quick taps on one spot are a double tap, which does not press a button that has just appeared.
    const tap = async (name) => {
      await page.locator('#game-heading').tap();
      await button(game, name).tap();
    };
    for (const number of [1, 2, 3]) {
      await page.locator('.case .hearing .logs').waitFor();
      assert.ok(await page.locator('.case').evaluate((it) => it.scrollWidth <= it.clientWidth));
      const proofs = await contradictions(page);
      const accused = proofs.map((it) => it.sender);
      const isNew = !answers.has(accused.length);
      if (number === 1) await accessible(page);
      for (const index of proofs.flatMap((it) => it.pair)) await game.locator('.said').nth(index).tap();
      await tap(accused.length ? `Accuse ${accused.join(', ')}` : 'Cannot tell');
      assert.match(await page.locator('.ruling').innerText(), /^Solved/);
      assert.equal(await page.locator('.proof > .messages:visible .message').count(), 2 * accused.length);
      assert.equal(await page.locator('.possible-run').count(), accused.length ? 0 : 2);
      assert.equal(await page.locator('.truth').count(), 0);
      await tap('Show the truth');
      assert.match(await page.locator('.truth').innerText(), new RegExp(accused.length ? `The traitor is ${accused}` : 'traitor'));
      if (isNew) await accessible(page);
      answers.add(accused.length);
      await tap('Another case');
    }
    assert.deepEqual([...answers].sort(), [0, 1]);
    assert.equal(await page.locator('.score').innerText(), '3 of 3 solved');
    await page.waitForFunction(() => document.activeElement.id === 'case-title');
  });
}

test('nothing on the page tells a traitor from a correct node with the same logs', async () => {
  const [before, truths] = [[], []];
  for (const number of TWINS) {
    const page = await openPage({ path: `?case=${number}&autoplay=0` });
    await shown(page, number);
    assert.equal((await scenarioOf(page)).script?.length ?? 0, 0);
    await page.locator('main[data-end-hash]').waitFor({ state: 'attached' });
    await painted(page, 2);
    const html = await page.locator('.page').innerHTML();
    const stage = await page.locator('.stage canvas').evaluate((it) => it.toDataURL());
    before.push([await page.title(), html.replace(new RegExp(`(case="?|Case )${number}\\b`, 'g'), '$1'), stage]);
    const silent = await page.locator('.game table.logs').evaluate((table) => [...table.tHead.rows[0].cells]
      .find((_, column) => column > 0 && !table.querySelector(`td:nth-child(${column + 1}) .said-value`)).textContent);
    await button(page, 'Cannot tell').click();
    assert.match(await page.locator('.ruling').innerText(), /^Solved. The logs convict nobody/);
    assert.match(await page.locator('.lookalike').innerText(), /exactly the same logs/);
    await button(page, 'Show the truth').click();
    truths.push((await page.locator('.truth').innerText()).replace(silent, 'it').replace(/\s+/g, ' '));
    await closePage(page);
  }
  assert.deepEqual(before[0], before[1]);
  assert.deepEqual(truths.sort(), [
    'The truth The traitor is it.',
    'The truth There is no traitor.',
  ]);
});

test('the right node with the wrong messages is no proof', async () => {
  const page = await openPage({ path: '?case=1&autoplay=0' });
  await shown(page, 1);
  const [{ sender, pair }] = await contradictions(page);
  await page.locator('.game .said').nth(pair[0]).click();
  await button(page, `Accuse ${sender}`).click();
  assert.match(await page.locator('.ruling').innerText(), /^Not solved. .*not by the messages that you picked/);
});

test('the experiments and Search lead to the game, which a keyboard plays and which puts its run on the stage', async () => {
  const page = await openPage({ path: '?autoplay=0', calm: true });
  assert.equal(await button(page, 'Find the traitor').count(), 0);
  await button(page, 'Let the primary lie').click();
  await button(page.locator('.experiments'), 'Find the traitor').click();
  await shown(page, 1);
  await page.keyboard.press('Escape');
  await page.keyboard.press('/');
  await page.locator('.search input').fill('who is the traitor');
  await page.locator('.search').getByRole('button', { name: /^Audit this run/ }).waitFor();
  await page.locator('.search input').fill('which node is the traitor');
  await page.locator('.search').getByRole('button', { name: /^Find the traitor/ }).click();
  await button(page, 'Hard').press('Enter');
  await shown(page, 8);
  await page.waitForFunction(() => document.activeElement.id === 'case-title');
  await button(page, 'Cannot tell').press('Space');
  await page.waitForFunction(() => document.activeElement.id === 'case-ruling');
  await button(page, 'Show the truth').press('Enter');
  await page.waitForFunction(() => document.activeElement.id === 'case-truth');
  await button(page, 'Watch this run').first().press('Enter');
  await scenarioOf(page, ({ settings }) => settings?.audit);
  assert.equal(await page.locator('dialog[open]').count(), 0);
});

test('the audit says that it did not examine a false reply', async () => {
  const page = await openPage({ path: '?preset=wrong-answers&autoplay=0', calm: true });
  await page.keyboard.press('End');
  await command(page, 'Audit this run');
  await button(page, 'All logs').click();
  assert.match(await page.locator('.findings').innerText(), /^This run has a false REPLY, which the audit did not examine/);
});

test('the reason for a fork leads to its proof, which needs the logs of both sides', async () => {
  const page = await openPage({ path: '?preset=two-of-four&autoplay=0', calm: true });
  await page.keyboard.press('End');
  await button(page, 'Who can prove it?').click();
  await becomes(() => marks(page), 'Replica 0: proved faulty; Replica 1: proved faulty');
  assert.deepEqual((await page.locator('.fork .lit').allInnerTexts()).map((it) => it.trim()), ['R0', 'R1', 'R0', 'R1']);
  assert.match(await page.locator('.audit').innerText(), /Wrong replies and states are not examined/);
  assert.doesNotMatch(await page.locator('.main').ariaSnapshot(), /Byzantine(?! Fault Tolerance)|traitor|violat/i);
  await accessible(page);

  const events = await page.locator('.main').getAttribute('data-events');
  await page.locator('.proof .message button').first().click();
  await page.locator(`.main:not([data-events="${events}"])`).waitFor();
  assert.equal(await page.locator('.findings > .proof').count(), 2);
  await button(page.locator('.audit'), 'To the end').click();

  await button(page, 'All logs').click();
  await page.locator('.actor[data-node="2"]').press('Enter');
  await page.locator('.no-proof').waitFor();
  assert.doesNotMatch(await marks(page), /proved/);
  await page.keyboard.press('ControlOrMeta+z');
  await scenarioOf(page, ({ settings }) => !settings?.audit);
  assert.match(await page.locator('.actor[data-node="0"]').getAttribute('aria-label'), /Byzantine/);
});

test('on a phone, a node suspects a silent primary, and only knows of a double vote with MACs', async () => {
  for (const [query, mark] of [['preset=silent-primary', 'Replica 0: suspected'], ['preset=double-vote&macs=true', 'Replica 2: known to be faulty']]) {
    const page = await openPage({ path: `?${query}&autoplay=0`, calm: true, ...PHONE });
    await command(page, 'Audit this run');
    await button(page.locator('.audit'), 'R1').tap();
    await button(page.locator('.audit'), 'To the end').tap();
    await becomes(() => marks(page), mark);
    await fitsSideways(page);
    await closePage(page);
  }
});

test('the setting audits the run before the auditor has loaded', async () => {
  const page = await openPage({ path: '?autoplay=0' });
  await openPanel(page, 'Settings');
  await page.locator('.side details').evaluateAll((all) => all.forEach((it) => { it.open = true; }));
  await page.getByLabel('Audit', { exact: true }).selectOption('true');
  await scenarioOf(page, ({ settings }) => settings?.audit);
  assert.equal(await page.getByLabel('Audit', { exact: true }).inputValue(), 'true');
});

test('a system without cases says whose case it shows', async () => {
  for (const [system, count] of [['tendermint', 1], ['pbft', 0]]) {
    const page = await openPage({ path: `?protocol=${system}&case=1&autoplay=0` });
    await shown(page, 1);
    assert.equal(await page.getByText('has no cases, so this one is from pBFT.').count(), count);
  }
});
