// Causes on the stage: the facts of a violation, the line of a partition, and the selected node's button.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { accessible, becomes, closePage, fitsSideways, openPage, scenarioOf } from './harness.mjs';
import { button, linkTo } from './scenarios.mjs';

const phone = { width: 390, height: 844, touch: true };
const split = linkTo({ protocol: 'raft', script: [{ do: 'partition', groups: [[1, 2]] }] });
const partitioned = (options = '') => `?autoplay=0&t=0.4${options}${split}`;

const node = (page, id) => page.locator(`.stage .actor[data-node="${id}"]`);
const sides = (page) => page.getByRole('button', { name: /, side [AB]/ });

/** The script's actions with their nodes, once there are `count` of them. */
async function actions(page, count) {
  const { script } = await scenarioOf(page, (scenario) => scenario.script?.length === count);
  return script.map((action) => [action.do, action.node].join(' ').trim());
}

/** A point of the page at which only the partition's line lies. */
function pointOnLine(page) {
  return page.locator('.stage .partition path').evaluate((path) => {
    for (let step = 10; step < 20; step += 1) {
      const { x, y } = path.getPointAtLength(path.getTotalLength() * step / 20).matrixTransform(path.getScreenCTM());
      if (document.elementFromPoint(x, y) === path) return [x, y];
    }
    return null;
  });
}

test('a partition heals by a click or a tap on its line, and by the keyboard', async () => {
  const ways = [
    [{}, async (page) => page.mouse.click(...await pointOnLine(page))],
    [phone, async (page) => page.touchscreen.tap(...await pointOnLine(page))],
    [{}, async (page) => {
      await accessible(page, '.stage');
      await button(page, 'Heal partition').press('Enter');
    }],
  ];
  for (const [options, heal] of ways) {
    const page = await openPage({ path: partitioned(), ...options });
    await page.getByRole('button', { name: /^Server 1, side A/ }).waitFor();
    await button(page, 'Heal partition').waitFor();
    await fitsSideways(page);
    await heal(page);
    assert.deepEqual(await actions(page, 2), ['partition', 'heal']);
    await button(page, 'Heal partition').waitFor({ state: 'detached' });
    assert.equal(await sides(page).count(), 0);
    await closePage(page);
  }
});

test('the selected card or dot crashes and restarts with one click each', async () => {
  for (const [nodes, options] of [[4, {}], [64, {}], [4, phone]]) {
    const page = await openPage({ path: `?n=${nodes}&autoplay=0&t=0.1`, ...options });
    const press = (target) => (options.touch ? target.tap() : target.click());
    assert.equal(await page.locator('.on-stage').count(), 0);
    await press(node(page, 2));
    const selected = await page.locator('.stage .actor[aria-pressed="true"]').getAttribute('data-node');
    await press(button(page, 'Crash the selected node'));
    await page.getByRole('button', { name: new RegExp(`^Replica ${selected}, crashed`) }).waitFor();
    // A second tap this soon would be a double tap, which presses no button that has just appeared.
    await button(page, 'Restart the selected node').click();
    assert.deepEqual(await actions(page, 2), [`crash ${selected}`, `restart ${selected}`]);
    await closePage(page);
  }
});

test('the button follows its node in the order of the focus, and keeps the focus', async () => {
  const page = await openPage({ path: '?autoplay=0&t=0.1' });
  const focused = () => page.evaluate(() => document.activeElement.getAttribute('aria-label'));
  await node(page, 1).press('Enter');
  await button(page, 'Crash the selected node').waitFor();
  await accessible(page, '.stage');
  await page.keyboard.press('Tab');
  assert.equal(await focused(), 'Crash the selected node');
  await page.keyboard.press('Enter');
  await becomes(focused, 'Restart the selected node');
  assert.deepEqual(await actions(page, 1), ['crash 1']);
});

test('a read-only page names the sides, and has no buttons on the stage', async () => {
  const page = await openPage({ path: partitioned('&editable=0') });
  await page.getByRole('button', { name: /^Server 1, side A/ }).click();
  await page.locator('.stage .actor[aria-pressed="true"]').waitFor();
  assert.equal(await page.locator('.on-stage, .stage .partition').count(), 0);
});

test('a violation is read out as its facts, each with its node', async () => {
  const page = await openPage({ path: '?preset=snapshot-naive-loses&autoplay=0&t=0.1' });
  await page.getByRole('img', { name: /These facts conflict: N1: sent \$10; N0: not recorded\.$/ }).waitFor();
  await page.getByRole('button', { name: /^Node 0, .*not recorded/ }).waitFor();
});
