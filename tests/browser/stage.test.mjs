// The stage under the hand: cut it, drag and pinch the diagram, scrub, go round, flip, project.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { command, openMenu, openPanel } from './controls.mjs';
import { accessible, becomes, fitsSideways, idle, openPage } from './harness.mjs';

const still = { path: '?autoplay=0&t=0.1' };
const phone = { width: 390, height: 844, touch: true, ...still };
const now = (page) => page.locator('.clock b').innerText();

/** The corners of a picture on the page. */
async function box(page, selector) {
  const place = page.locator(`${selector} canvas`).first();
  await place.scrollIntoViewIfNeeded();
  return place.boundingBox();
}

/** Draws a line with the mouse between two parts of the stage; lets go at its end, or not. */
async function stroke(page, from, to, release = true) {
  const { x, y, width, height } = await box(page, '.stages');
  await page.mouse.move(x + width * from[0], y + height * from[1]);
  await page.mouse.down();
  await page.mouse.move(x + width * to[0], y + height * to[1], { steps: 8 });
  if (release) await page.mouse.up();
}

/** Fingers that move across a picture: lists of their places, as parts of it. */
async function fingers(page, selector, ...ways) {
  const { x, y, width, height } = await box(page, selector);
  const driver = await page.context().newCDPSession(page);
  const at = (step) => ways.map((way, id) => ({ id, x: x + width * way[step][0], y: y + height * way[step][1] }));
  const send = (type, touchPoints) => driver.send('Input.dispatchTouchEvent', { type, touchPoints });
  await send('touchStart', at(0));
  for (let step = 1; step < ways[0].length; step += 1) await send('touchMove', at(step));
  await send('touchEnd', []);
}

/** The point halfway between two nodes, as fractions of the stage. */
async function between(page, ...nodes) {
  const stage = await box(page, '.stages');
  const [a, b] = await Promise.all(nodes.map((id) => page.locator(`.stage .actor[data-node="${id}"]`).boundingBox()));
  const middle = (start, size) => ((a[start] + b[start]) / 2 + (a[size] + b[size]) / 4 - stage[start]) / stage[size];
  return [middle('x', 'width'), middle('y', 'height')];
}

/** A way in steps from one place to another. */
function way(from, to, steps = 10) {
  return Array.from({ length: steps + 1 }, (_, step) => from.map((start, axis) => start + ((to[axis] - start) * step) / steps));
}

/** From when to when the diagram shows the run, in milliseconds. */
async function span(page) {
  const says = await page.locator('.spacetime canvas').getAttribute('aria-label');
  return says.match(/from ([\d.]+) to ([\d.]+)/).slice(1).map(Number);
}

/** Waits until what the diagram shows is so. */
async function shows(page, so) {
  await idle(page);
  const [from, to] = await span(page);
  assert.ok(so(from, to), `the diagram shows ${[from, to]}: not ${so}`);
  return [from, to];
}

/** Fails unless nothing was done to the run. */
async function untouched(page) {
  await openPanel(page, 'Faults');
  await page.getByText('None yet.').waitFor();
}

async function parted(page) {
  await openPanel(page, 'Faults');
  await page.locator('.script').getByText(/network is partitioned/).waitFor();
  return page.locator('.script').innerText();
}

test('a line drawn across the ring parts it; one beside the ring, or given up by Escape, does not', async () => {
  const page = await openPage(still);
  await stroke(page, [0.25, 0.39], [0.62, 0.39], false);
  await page.getByText('A: R0, C4 | B: R1, R2, R3. Release to create the partition.').waitFor();
  await page.mouse.up();
  const told = await parted(page);
  assert.match(told, /0.*\|.*1, 2 and 3/);
  await command(page, 'Undo');
  await untouched(page);

  await stroke(page, [0.25, 0.39], [0.62, 0.39], false);
  await page.getByText('Release to create the partition.').waitFor();
  await page.keyboard.press('Escape');
  await page.getByText('Release to create the partition.').waitFor({ state: 'hidden' });
  await page.mouse.up();
  await stroke(page, [0.25, 0.02], [0.6, 0.02]);
  await untouched(page);
});

test('the keyboard takes up the knife and gets the form with it', async () => {
  const page = await openPage(still);
  await page.getByRole('button', { name: 'Menu', exact: true }).press('Enter');
  await page.getByRole('button', { name: 'Draw a partition' }).focus();
  await page.keyboard.press('Enter');
  await page.getByText('Draw a line between the replicas').waitFor();
  await accessible(page);
  await page.getByLabel('Groups').fill('0, 1 | 2, 3');
  await page.keyboard.press('Enter');
  assert.match(await parted(page), /0 and 1.*\|.*2 and 3/);
  await (await openMenu(page)).getByRole('button', { name: 'Draw a partition', pressed: false }).waitFor();
});

test('a finger cuts with the knife, and scrolls without it', async () => {
  const page = await openPage(phone);
  await fingers(page, '.stages', way([0.6, 0.7], [0.6, 0.2]));
  await page.waitForFunction(() => scrollY > 50);
  await untouched(page);
  await command(page, 'Draw a partition');
  await accessible(page);
  await fingers(page, '.stages', way(await between(page, 0, 3), await between(page, 1, 2)));
  assert.match(await parted(page), /2 and 3/);
  await fitsSideways(page);
});

test('the mouse drags the diagram, its wheel zooms at the pointer, a click goes there', async () => {
  const page = await openPage(still);
  const { x, y, width, height } = await box(page, '.spacetime');
  const first = await span(page);
  await page.mouse.move(x + width * 0.8, y + height / 2);
  await page.mouse.down();
  await page.mouse.move(x + width * 0.4, y + height / 2, { steps: 5 });
  await page.mouse.up();
  const wide = first[1] - first[0];
  const dragged = await shows(page, (from) => Math.abs((from - first[0]) / wide - 0.42) < 0.02);
  assert.equal(await now(page), '100.0 ms');
  await page.mouse.move(x + width - 1, y + height / 2);
  await page.mouse.wheel(0, -100);
  await shows(page, (from, to) => Math.abs(to - dragged[1]) < 2 && from > dragged[0] + 20);
  const [from, to] = await span(page);
  await page.mouse.click(x + width * 0.5, y + height - 6);
  await page.waitForFunction(() => document.querySelector('.clock b').textContent !== '100.0 ms');
  const [number, unit] = (await now(page)).split(' ');
  const share = (number * (unit === 's' ? 1000 : 1) - from) / (to - from);
  assert.ok(Math.abs(share - 0.475) < 0.03, `the click went to ${share} of the span`);
});

test('a finger pans the diagram, two pinch it, a tap goes there, and the page still scrolls', async () => {
  const page = await openPage(phone);
  const first = await span(page);
  await fingers(page, '.spacetime', way([0.8, 0.5], [0.3, 0.5]));
  const wide = first[1] - first[0];
  const panned = await shows(page, (from) => from > first[0] + wide / 2);
  await fingers(page, '.spacetime', way([0.5, 0.5], [0.25, 0.5]), way([0.6, 0.5], [0.85, 0.5]));
  const pinched = await shows(page, (from, to) => Math.abs((to - from) * 6 - wide) < wide / 20 && from > panned[0]);
  const before = await page.evaluate(() => scrollY);
  await fingers(page, '.spacetime', way([0.5, 0.3], [0.5, 0.9]));
  await page.waitForFunction((before) => scrollY < before - 30, before);
  assert.deepEqual(await span(page), pinched);
  await fingers(page, '.spacetime', [[0.7, 0.95]]);
  await page.waitForFunction(() => document.querySelector('.clock b').textContent !== '100.0 ms');
});

test('the scrubber says what happens under the pointer, and keys move the diagram', async () => {
  const page = await openPage(still);
  const slider = page.getByRole('slider', { name: 'Instant' });
  const { x, y, width, height } = await slider.boundingBox();
  await page.mouse.move(x + 8, y + height / 2);
  const bubble = page.locator('.bubble');
  await bubble.getByText('The client submits request m1').waitFor();
  await page.mouse.move(x + width * 0.998, y + height / 2);
  await bubble.getByText(/view 0/).waitFor();
  await bubble.getByText('The client accepts the result').waitFor();
  await page.mouse.move(x, y - 200);
  await bubble.waitFor({ state: 'hidden' });
  assert.equal(await now(page), '100.0 ms');

  const first = await span(page);
  await page.keyboard.press('Shift+ArrowRight');
  const later = await shows(page, (from) => from > first[0]);
  await page.keyboard.press('+');
  await shows(page, (from, to) => to - from < (later[1] - later[0]) * 0.9);
  assert.equal(await now(page), '100.0 ms');
});

test('a key and the menu set the marks of a loop, and clear them', async () => {
  const page = await openPage({ path: '?autoplay=0&t=0.1&speed=200' });
  await page.keyboard.press('i');
  const [from, till] = ['Loop from here', 'Loop to here'];
  const pressed = async (name, is) => {
    await (await openMenu(page, 'playback-options')).getByRole('button', { name, pressed: is }).waitFor();
    await page.locator('.playback-options > .button').click();
  };
  await pressed(from, true);
  await page.keyboard.press('5');
  await command(page, till, 'playback-options');
  await pressed(till, true);
  await accessible(page, '.controls');
  await command(page, till, 'playback-options');
  await pressed(from, false);
});

test('before and after a change are a click apart, at the same instant', async () => {
  const page = await openPage(still);
  await stroke(page, [0.25, 0.39], [0.62, 0.39]);
  const ways = page.getByRole('group', { name: /^The run before and after the last change/ });
  await ways.getByRole('button', { name: 'Compare' }).click();
  await page.waitForFunction(() => document.activeElement?.matches('.futures'));
  await accessible(page);
  await page.keyboard.press('1');
  const at = await now(page);
  const hash = () => page.locator('main').getAttribute('data-trace-hash');
  const after = await hash();
  await ways.getByRole('button', { name: 'Without the partition' }).click();
  await ways.getByRole('button', { name: 'With the partition', disabled: false }).waitFor();
  assert.equal(await now(page), at);
  assert.notEqual(await hash(), after);
  await ways.getByRole('button', { name: 'With the partition' }).click();
  await ways.getByRole('button', { name: 'Without the partition', disabled: false }).waitFor();
  assert.deepEqual([await now(page), await hash()], [at, after]);
  const table = page.getByRole('region', { name: 'Effect of the last change' });
  await table.getByRole('row', { name: /^Answered 5 of 5/ }).waitFor();
});

test('for a wall everything is large, and clicks still meet the nodes', async () => {
  const page = await openPage({ path: '?autoplay=0&t=0.1&projector=1' });
  const size = () => page.evaluate(() => parseFloat(getComputedStyle(document.documentElement).fontSize));
  assert.ok((await size()) > 20);
  await accessible(page);
  await fitsSideways(page);
  const button = await page.getByRole('button', { name: /^Replica 1/ }).boundingBox();
  await page.mouse.click(button.x + button.width / 2, button.y + button.height / 2);
  await page.getByRole('menu', { name: 'Actions: Replica 1' }).waitFor();
  await command(page, 'Projector mode: large text');
  assert.equal(await size(), 16);
});

test('a clicker tells the steps of the account, also while a slider has the focus', async () => {
  const page = await openPage({ path: '?preset=crashed-primary&autoplay=0&projector=1' });
  const caption = page.locator('.notes');
  await page.locator('.side input[type=range]').first().focus();
  for (const words of [/No other node is told/, /has no reply/, /to all replicas/, /VIEW-CHANGE/, /NEW-VIEW/, /enough for a quorum/, /only costs time/]) {
    await page.keyboard.press('PageDown');
    await becomes(async () => words.test(await caption.innerText()), true);
  }
  await page.keyboard.press('PageUp');
  await becomes(async () => /enough for a quorum/.test(await caption.innerText()), true);
});

test('the page is accessible and fits in colours of the visitor', async () => {
  const page = await openPage({ forcedColors: 'active', ...still });
  await accessible(page);
  await fitsSideways(page);
});

test('a lie and the facts that it causes are read out, except in an exercise', async () => {
  const path = '?n=4&f=2&behaviour=two-faced&autoplay=0&t=0.3';
  const page = await openPage({ path });
  await page.getByRole('button', { name: /^Replica 0, Byzantine, .*tells R2: m1; tells R3: no-op/ }).waitFor();
  await page.getByRole('img', { name: /These facts conflict: R3: position 1: no-op; R2: position 1: m1\./ }).waitFor();
  await accessible(page);
  const exercise = await openPage({ path: `${path}&reveal=0` });
  await exercise.getByRole('button', { name: /^Replica 0/ }).waitFor();
  assert.doesNotMatch(await exercise.getByRole('region', { name: 'Stage', exact: true }).ariaSnapshot(), /tells|conflict/);
});
