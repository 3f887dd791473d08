// Latency by region: the world map, moving a node, and the failure of a region.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { command } from './controls.mjs';
import { accessible, becomes, openPage, scenarioOf } from './harness.mjs';

const node = (page, name) => page.getByRole('button', { name: new RegExp(`^${name}`) });
const item = (page, name) => page.getByRole('menuitem', { name, exact: true });
const landRequests = (page) => page.evaluate(() => performance.getEntriesByType('resource').filter(({ name }) => name.endsWith('land.bin')).length);

async function middle(locator) {
  const { x, y, width, height } = await locator.boundingBox();
  return [x + width / 2, y + height / 2];
}

const distance = (page) => page.getByRole('combobox', { name: 'Distance' });

async function spread(page, label) {
  assert.equal(await distance(page).count(), 0);
  await page.locator('.primary-settings').getByRole('slider', { name: /Latency/ }).press('ArrowRight');
  await distance(page).selectOption({ label });
}

async function drag(page, from, to) {
  await page.mouse.move(...from);
  await page.mouse.down();
  await page.mouse.move(...to, { steps: 4 });
  await page.mouse.up();
}

/** The part of the stage's canvas that has the colour of the land. */
const land = (page) => page.locator('canvas[data-picture=ring]').evaluate((canvas) => {
  const { data } = canvas.getContext('2d').getImageData(0, 0, canvas.width, canvas.height);
  return data.filter((alpha, index) => index % 4 === 3 && Math.abs(alpha - 204) < 2).length / (data.length / 4);
});

test('one choice leads to the world map, where a drag moves a node and a region fails', async () => {
  const page = await openPage({ path: '?autoplay=0', fresh: true });
  assert.equal(await landRequests(page), 0);
  await spread(page, 'The world');
  await node(page, 'Replica 3,.*Sydney').waitFor();
  assert.equal(await landRequests(page), 1);
  assert.ok(await land(page) > 0.1, 'no land is painted');
  const [oregon, ireland, sydney] = await Promise.all([1, 2, 3].map((number) => middle(node(page, `Replica ${number}`))));
  assert.ok(oregon[0] < ireland[0] && ireland[0] < sydney[0] && ireland[1] < sydney[1]);
  await command(page, 'Draw a partition');
  await page.locator('.stage.cutting').waitFor();
  await drag(page, await middle(node(page, 'Replica 1,')), await middle(node(page, 'Replica 3,')));
  await page.getByRole('menu', { name: /link/i }).waitFor();
  await page.keyboard.press('Escape');
  await drag(page, await middle(node(page, 'Replica 0,')), await middle(node(page, 'Replica 3,')));
  await node(page, 'Replica 0,.*Sydney').click({ button: 'right' });
  await item(page, 'Crash its region').click();
  const { script } = await scenarioOf(page, (it) => it.script?.length > 0);
  assert.deepEqual(script.map((it) => [it.do, it.node]), [['crash', 0], ['crash', 3]]);
  await page.keyboard.press('ControlOrMeta+z');
  await scenarioOf(page, (it) => !it.script);
  await page.reload();
  await node(page, 'Replica 0,.*Sydney').waitFor();
});

test('a finger drags a node, taps it, and scrolls elsewhere', async () => {
  const page = await openPage({ path: '?preset=round-the-world&autoplay=0', width: 390, height: 844, touch: true });
  await becomes(async () => await land(page) > 0.05, true);
  const driver = await page.context().newCDPSession(page);
  const send = (type, touchPoints) => driver.send('Input.dispatchTouchEvent', { type, touchPoints });
  const swipe = async ([x, y], to) => {
    await send('touchStart', [{ x, y }]);
    for (let step = 1; step <= 8; step += 1) await send('touchMove', [{ x: x + (to[0] - x) * step / 8, y: y + (to[1] - y) * step / 8 }]);
    await send('touchEnd', []);
  };
  await node(page, 'Replica 4,').tap();
  await becomes(() => node(page, 'Replica 4,').getAttribute('aria-pressed'), 'true');
  await page.keyboard.press('Escape');
  await swipe(await middle(node(page, 'Replica 0,')), await middle(node(page, 'Replica 6,')));
  await node(page, 'Replica 0,.*Sydney').waitFor();
  const stage = page.locator('canvas[data-picture=ring]');
  const { x, y, height } = await stage.boundingBox();
  await swipe([x + 60, y + height * 0.7], [x + 60, y]);
  await becomes(async () => (await stage.boundingBox()).y < y, true);
});

test('the keyboard moves a node to a region that had none', async () => {
  const page = await openPage({ path: '?autoplay=0&protocol=raft&n=3' });
  await spread(page, 'The world');
  await node(page, 'Server 1').press('m');
  await item(page, 'Move to another region').press('Enter');
  await accessible(page);
  await item(page, 'São Paulo').press('Enter');
  await node(page, 'Server 1,.*São Paulo').waitFor();
  await distance(page).selectOption({ label: 'No regions' });
  await node(page, 'Server 1,.*São Paulo').waitFor({ state: 'detached' });
  assert.equal(await distance(page).count(), 1);
});

test('regions without coordinates need no land', async () => {
  const page = await openPage({ path: '?chapter=paxos&step=1', fresh: true });
  await node(page, 'Acceptor 1,.*\\bB\\b').waitFor();
  assert.equal(await landRequests(page), 0);
});
