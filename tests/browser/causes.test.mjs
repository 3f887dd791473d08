// Causes on the stage: the facts of a violation, the line of a partition, and the selected node's button.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { accessible, closePage, fitsSideways, openPage, scenarioOf } from './harness.mjs';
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

/** An item in the menu of the selected node. */
const offered = (page, name) => page.getByRole('menuitem', { name, exact: true });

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
    await scenarioOf(page, (scenario) => scenario.script[0].until_ms > 0);
    await button(page, 'Heal partition').waitFor({ state: 'detached' });
    assert.equal(await sides(page).count(), 0);
    await closePage(page);
  }
});

test('a card or a dot crashes and restarts with two clicks each', async () => {
  for (const [nodes, options] of [[4, {}], [64, {}], [4, phone]]) {
    const page = await openPage({ path: `?n=${nodes}&autoplay=0&t=0.1`, ...options });
    const press = (target) => (options.touch ? target.tap() : target.click());
    assert.equal(await page.getByRole('menu').count(), 0);
    await press(node(page, 2));
    const selected = await page.locator('.stage .actor[aria-pressed="true"]').getAttribute('data-node');
    // A second tap this soon would be a double tap, which presses no button that has just appeared.
    await offered(page, 'Crash').click();
    await page.getByRole('button', { name: new RegExp(`^Replica ${selected}, crashed`) }).waitFor();
    assert.equal(await page.getByRole('menu').count(), 0);
    await press(node(page, selected));
    await offered(page, 'Restart').click();
    assert.deepEqual(await actions(page, 2), [`crash ${selected}`, `restart ${selected}`]);
    await closePage(page);
  }
});

test('the faults of a node take the focus and give it back, and one key crashes it', async () => {
  const page = await openPage({ path: '?autoplay=0&t=0.1' });
  const focused = () => page.evaluate(() => document.activeElement.innerText.trim());
  await node(page, 1).press('Enter');
  await offered(page, 'Crash').waitFor();
  await accessible(page, '.stage');
  assert.equal(await focused(), 'Crash');
  await page.keyboard.press('Enter');
  await page.locator('.actor[data-node="1"]:focus').waitFor();
  await node(page, 3).press('c');
  assert.deepEqual(await actions(page, 2), ['crash 1', 'crash 3']);
});

test('in a frame, a finger crashes two leaders after the end, restarts one, and resets the run', async () => {
  const page = await openPage({ path: '?embed=1&view=stage,overview&latency=40&motion=0', ...phone });
  await page.setViewportSize({ width: 640, height: 400 });
  await page.keyboard.press('End');
  await page.getByText('Click or tap a node to break it.').waitFor();
  for (const [replica, deed, ending] of [[0, 'Crash', /^Result.*only costs time/], [1, 'Crash', /^No recovery/], [0, 'Restart', /^Recovery/]]) {
    await node(page, replica).tap();
    await offered(page, deed).click();
    await page.locator('.caption .says').filter({ hasText: ending }).waitFor();
  }
  await button(page, 'Reset').click();
  await page.getByRole('button', { name: /^Replica 1, crashed/ }).waitFor({ state: 'detached' });
});

test('a read-only page names the sides, and has no buttons on the stage', async () => {
  const page = await openPage({ path: partitioned('&editable=0') });
  await page.getByRole('button', { name: /^Server 1, side A/ }).click();
  await page.locator('.stage .actor[aria-pressed="true"]').waitFor();
  assert.equal(await page.locator('.deeds, .on-stage, .stage .partition').count(), 0);
});

test('a violation is read out as its facts, each with its node', async () => {
  const page = await openPage({ path: '?preset=snapshot-naive-loses&autoplay=0&t=0.1' });
  await page.getByRole('img', { name: /These facts conflict: N1: sent \$10; N0: never recorded it\.$/ }).waitFor();
  await page.getByRole('button', { name: /^Node 0, .*never recorded it/ }).waitFor();
});
