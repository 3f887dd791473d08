// The fault menu: common faults first, the others behind "More actions"; by mouse, keyboard and touch.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { accessible, becomes, openPage, scenarioOf } from './harness.mjs';

const PAUSED = '?autoplay=0&t=0.1';

const item = (page, name) => page.getByRole('menuitem').filter({ has: page.getByText(name, { exact: true }) });
const titles = (page) => page.locator('[role=menuitem] > span').allInnerTexts();
const focused = (page) => page.evaluate(() => document.activeElement.innerText.split('\n')[0]);
const lastFault = async (page, name) => (await scenarioOf(page, ({ script }) => script?.at(-1).do === name)).script.at(-1);

/** Opens the menu of a node by keyboard. */
async function openMenu(page, node) {
  await page.locator(`.stage [data-node="${node}"]`).first().focus();
  await page.keyboard.press('m');
  await page.getByRole('menu').waitFor();
}

test('the common faults come first, each with an explanation, and follow the state of the node', async () => {
  const page = await openPage({ path: PAUSED });
  await openMenu(page, 2);
  assert.deepEqual((await titles(page)).slice(0, 4), ['Crash', 'Cut off', 'Slow down', 'Lose messages']);
  assert.equal(await page.locator('[role=menuitem][title]').count(), 6);
  await accessible(page, '.deeds');
  await item(page, 'Cut off').click();
  assert.equal((await lastFault(page, 'isolate')).node, 2);
  await openMenu(page, 2);
  await item(page, 'Reconnect').waitFor();
  await item(page, 'Crash').click();
  await openMenu(page, 2);
  assert.equal(await focused(page), 'Restart');
  await item(page, 'Restart with an empty disk').click();
  assert.equal((await lastFault(page, 'restart')).keeps, 'nothing');
});

test('a click, a right click and a key open one and the same menu of a node', async () => {
  const page = await openPage({ path: PAUSED });
  const node = page.locator('.stage [data-node="2"]');
  await openMenu(page, 2);
  const first = await titles(page);
  for (const button of ['left', 'right']) {
    await page.keyboard.press('Escape');
    await page.getByRole('menu').waitFor({ state: 'hidden' });
    await node.click({ button });
    await becomes(async () => (await titles(page)).join(), first.join(), button);
  }
});

test('a click on a node that is still selected after its crash offers the restart', async () => {
  const page = await openPage({ path: PAUSED, calm: true });
  const node = page.locator('.stage [data-node="0"]');
  await node.click();
  await item(page, 'Crash').click();
  await node.click();
  await item(page, 'Restart').click();
  await lastFault(page, 'restart');
});

test('keys move through the menu and its submenus, and a press elsewhere closes it and keeps its focus', async () => {
  const page = await openPage({ path: PAUSED });
  await openMenu(page, 1);
  for (const [key, title] of [
    ['ArrowUp', 'Inspect'], ['Home', 'Crash'], ['s', 'Slow down'], ['End', 'Inspect'], ['ArrowUp', 'More actions'],
    ['ArrowRight', 'Crash'], ['ArrowLeft', 'More actions'], ['Enter', 'Crash'], ['r', 'Restart'],
    [' ', 'Everything'], ['Escape', 'Restart'], ['ArrowRight', 'Everything'], ['s', 'Stale state (last writes lost)'],
  ]) {
    await page.keyboard.press(key);
    await becomes(() => focused(page), title, key);
  }
  await accessible(page, '.deeds');
  await page.keyboard.press('Enter');
  assert.equal((await lastFault(page, 'restart')).keeps, 'stale');
  await openMenu(page, 1);
  await page.keyboard.press('Tab');
  await page.getByRole('menu').waitFor({ state: 'hidden' });
  await becomes(() => page.evaluate(() => document.activeElement.dataset.node), '1');

  await openMenu(page, 3);
  await page.locator('#nodes').click();
  await page.getByRole('menu').waitFor({ state: 'hidden' });
  assert.equal(await page.evaluate(() => document.activeElement.id), 'nodes');
});

test('on a phone the menu fits, and a fault with options leads to its form', async () => {
  const page = await openPage({ path: PAUSED, width: 390, height: 844, touch: true, dark: true });
  await openMenu(page, 1);
  for (const next of ['More actions', 'Slow down…']) {
    const { x, y, width, height } = await page.locator('.deeds').boundingBox();
    assert.ok(x >= 0 && y >= 0 && x + width <= 390 && y + height <= 844, next);
    await accessible(page, '.deeds');
    await item(page, next).tap();
  }
  const from = page.locator('#knob-from');
  assert.equal(await from.inputValue(), '1');
  await becomes(() => from.evaluate((field) => field.getBoundingClientRect().bottom < innerHeight), true, 'the form is in sight');
});

test('on a phone, no menu opens under the finger', async () => {
  const page = await openPage({ path: `${PAUSED}&n=10`, width: 390, height: 844, touch: true });
  for (const node of await page.locator('.stage .actor:not(.client)').all()) {
    const box = await node.boundingBox();
    const [x, y] = [box.x + box.width / 2, box.y + box.height / 2];
    await page.touchscreen.tap(x, y);
    await page.getByRole('menu').waitFor();
    const isUnderFinger = await page.evaluate((point) => Boolean(document.elementFromPoint(...point).closest('.deeds')), [x, y]);
    assert.equal(isUnderFinger, false, `node ${await node.getAttribute('data-node')}`);
    await page.keyboard.press('Escape');
    await page.getByRole('menu').waitFor({ state: 'hidden' });
  }
});

test('the form of a fault opens in sight, from the menu and from its button', async () => {
  const page = await openPage({ path: PAUSED });
  const isInSight = () => page.locator('form.theory').evaluate((form) => {
    const [inner, outer] = [form, form.closest('.pane')].map((part) => part.getBoundingClientRect());
    return inner.top >= outer.top && (inner.bottom <= outer.bottom || inner.top < outer.top + 16);
  });
  await openMenu(page, 1);
  for (const next of ['More actions', 'Slow down…']) await item(page, next).click();
  await becomes(isInSight, true);
  await page.locator('[data-fault="omit"]').click();
  await becomes(isInSight, true);
});
