// Three pictures under one cursor: what is selected in one is lit in all; what can be done stands beside it.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { openPanel, showBelow } from './controls.mjs';
import { accessible, becomes, openPage } from './harness.mjs';

const still = { path: '?autoplay=0&t=0.124' };
const menu = (page) => page.getByRole('menu', { name: 'Actions: ' });
const chip = (page) => page.locator('.chip .what');
const replica = (page, id) => page.getByRole('button', { name: new RegExp(`^Replica ${id}\\b`) }).first();

/** The middle of a node on the stage. */
async function place(page, id) {
  const { x, y, width, height } = await replica(page, id).boundingBox();
  return [x + width / 2, y + height / 2];
}

/** Pulls a line with the mouse from one replica to another. */
async function pull(page, from, to) {
  await page.mouse.move(...(await place(page, from)));
  await page.mouse.down();
  await page.mouse.move(...(await place(page, to)), { steps: 6 });
  await page.mouse.up();
}

async function told(page) {
  await openPanel(page, 'Faults');
  return page.locator('.script').innerText();
}

test('a node that is selected in the ledger is lit on the stage, and a right click on another offers what can be done', async () => {
  const page = await openPage(still);
  await showBelow(page, 'Table of replica logs');
  await page.locator('.ledger').getByRole('button', { name: 'R2', exact: false }).first().click();
  await page.getByRole('button', { name: /^Replica 2/, pressed: true }).waitFor();
  await page.locator('.ledger tr.lit').getByText('R2').waitFor();
  assert.equal(await chip(page).innerText(), 'Replica 2');

  await page.mouse.click(...(await place(page, 1)), { button: 'right' });
  await accessible(page, '.deeds');
  await menu(page).getByRole('menuitem', { name: /^Crash/ }).click();
  await page.getByRole('button', { name: /^Replica 1, crashed/ }).waitFor();
  await menu(page).waitFor({ state: 'hidden' });
});

test('a message that has landed keeps its contents, and names the rule that it fed', async () => {
  const page = await openPage({ path: '?preset=crashed-primary&autoplay=0&t=3.9' });
  await openPanel(page, 'Event log');
  await page.getByRole('button', { name: 'Full detail', exact: true }).click();
  await page.getByRole('searchbox').fill('receives view-change');
  await page.locator('.log .entry').first().click();
  await openPanel(page, 'Inspect');
  await page.getByRole('button', { name: /^VIEW-CHANGE, R\d → R\d/ }).click();
  await page.getByRole('heading', { name: /^VIEW-CHANGE/ }).waitFor();
  const facts = await page.locator('.pane .facts').first().innerText();
  assert.match(facts, /prepared[\s\S]*voters[\s\S]*stable/);
  await page.getByText('Effects').waitFor();
  await accessible(page, '.side');
  await page.locator('.pane .back').click();
  await page.getByRole('button', { name: /^VIEW-CHANGE, R\d → R\d/ }).waitFor();
});

test('the menu opens and closes by keyboard, and gives the focus back', async () => {
  const page = await openPage(still);
  await replica(page, 3).focus();
  await page.keyboard.press('Enter');
  await menu(page).waitFor();
  const focused = () => page.evaluate(() => document.activeElement.getAttribute('aria-label') ?? document.activeElement.textContent);
  assert.match(await focused(), /^Crash/);
  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('ArrowDown');
  assert.match(await focused(), /^Slow down/);
  await page.keyboard.press('Escape');
  await menu(page).waitFor({ state: 'hidden' });
  assert.match(await focused(), /^Replica 3/);
});

test('a line pulled from node to node takes that link, and cuts one direction of it', async () => {
  const page = await openPage(still);
  await pull(page, 0, 2);
  await becomes(() => chip(page).innerText(), 'Link R0 – R2');
  await menu(page).getByRole('menuitem', { name: 'One-way link failure' }).click();
  await menu(page).waitFor({ state: 'hidden' });
  await openPanel(page, 'Inspect');
  const ways = await page.locator('.pane .facts').innerText();
  assert.match(ways, /R0 → R2\s+link down/);
  assert.match(ways, /R2 → R0\s+healthy/);
});

test('a fault is dragged from its list onto a node', async () => {
  const page = await openPage(still);
  await openPanel(page, 'Faults');
  const crash = await page.locator('[data-fault="crash"]').boundingBox();
  await page.mouse.move(crash.x + 10, crash.y + 10);
  await page.mouse.down();
  await page.mouse.move(...(await place(page, 2)), { steps: 8 });
  await page.locator('.carried').waitFor();
  await page.mouse.up();
  await page.getByRole('button', { name: /^Replica 2, crashed/ }).waitFor();
  assert.match(await told(page), /Replica 2|replica 2/);
});

test('a message under way is found by keyboard, and dropped while time waits', async () => {
  const page = await openPage(still);
  await openPanel(page, 'Inspect');
  await page.getByRole('button', { name: /^COMMIT 1, R3 → R0/ }).press('Enter');
  await page.getByRole('heading', { name: /^COMMIT 1, R3 → R0/ }).waitFor();
  await page.getByRole('button', { name: 'Actions', exact: true }).press('Enter');
  await menu(page).getByRole('menuitem', { name: 'Drop it' }).press('Enter');
  await becomes(async () => /A COMMIT .*from replica 3 to replica 0 is dropped/.test(await told(page)), true);
});

test('seen through one node, the page shows what that node has heard, and nothing else', async () => {
  const page = await openPage({ path: '?preset=two-of-four&autoplay=0&t=0.19' });
  await replica(page, 3).click();
  await page.getByRole('menuitem', { name: 'Inspect' }).click();
  await page.getByRole('button', { name: 'Show only what it knows' }).click();
  await page.getByText('Local knowledge of replica 3').waitFor();
  assert.equal(await page.locator('.main').getByRole('button', { name: /Byzantine|traitor|two-faced/ }).count(), 0);
  await showBelow(page, 'Table of replica logs');
  await becomes(() => page.locator('.ledger').getByText('not seen').count(), 3);
  await openPanel(page, 'Event log');
  await becomes(() => page.locator('.log').getByText(/Property violated|Violation:/).count(), 0);
  await replica(page, 0).click();
  await page.getByText('cannot know').waitFor();
  await accessible(page);
  await page.locator('.glass').getByRole('button', { name: 'Reveal' }).click();
  await page.getByRole('button', { name: /Byzantine/ }).first().waitFor();
});

test('two honest replicas that differ are shouted in the ledger, vote by vote', async () => {
  const page = await openPage({ path: '?preset=two-of-four&autoplay=0&t=1.2' });
  await showBelow(page, 'Table of replica logs');
  await page.locator('.ledger th.clash').getByText('CONFLICT').first().waitFor();
  assert.ok((await page.locator('.ledger .cell.clash').count()) >= 2);
  assert.ok((await page.locator('.ledger .mark.second').count()) > 0);
  await accessible(page, '.deck');
});

test('a click on an arrow of the diagram selects its message and goes there', async () => {
  const page = await openPage({ path: '?preset=one-way&autoplay=0&t=0.7' });
  const { x, y, width, height } = await page.locator('.spacetime canvas').boundingBox();
  // The cross of a PRE-PREPARE that was lost on its way to R2.
  await page.mouse.click(x + width * 0.8472, y + height * 0.495);
  await page.getByRole('heading', { name: /^PRE-PREPARE 2, R0 → R2/ }).waitFor();
  await page.getByText(/, and lost\./).waitFor();
  await page.mouse.click(x + 12, y + height * 0.5);
  assert.match(await page.locator('.clock b').innerText(), /6\d\d\.\d ms/);
});
