// One gesture does one thing: faults, keys, buttons that stay what they are, and nothing in the way of the eye.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { command, openPanel } from './controls.mjs';
import { accessible, becomes, closePage, fitsSideways, idle, openPage, scenarioOf } from './harness.mjs';

const still = { path: '?autoplay=0&t=0.124' };
const node = (page, id) => page.locator(`.actor[data-node="${id}"]`);
const now = (page) => page.locator('.clock b').innerText();

test('a fault that is taken up is done by a click on its target, once, with a way back beside the news', async () => {
  const page = await openPage(still);
  await openPanel(page, 'Faults');
  await page.locator('[data-fault="crash"]').click();
  await openPanel(page, 'Event log');
  await page.locator('.log .entry').first().click();
  await openPanel(page, 'Faults');
  await becomes(() => page.locator('#knob-node').inputValue(), '', 'an event is no target');
  const before = await now(page);
  await node(page, 2).click();
  await page.getByRole('button', { name: /^Replica 2, crashed/ }).waitFor();
  await page.waitForFunction(() => /Replica 2 crashes/.test(document.querySelector('p[role="status"][aria-live]').textContent));
  await node(page, 1).click();
  assert.equal((await scenarioOf(page, ({ script }) => script)).script.length, 1, 'the next click only selects');
  for (let step = 0; step < 2; step += 1) await page.keyboard.press('ArrowRight');
  await command(page, 'Undo');
  await page.waitForFunction(() => /^Undone: Replica 2 crashes/.test(document.querySelector('p[role="status"][aria-live]').textContent));
  assert.equal(await now(page), before, 'undo goes back to where it was done');
  await node(page, 2).focus();
  await openPanel(page, 'Faults');
  await page.locator('[data-fault="crash"]').click();
  await node(page, 3).press('Enter');
  await page.locator('.caption').getByRole('button', { name: 'Undo' }).click();
  await page.getByRole('button', { name: /^Replica 3, crashed/ }).waitFor({ state: 'detached' });
});

test('the space bar plays whatever was clicked last, and presses what the keyboard came to', async () => {
  const page = await openPage(still);
  const pause = page.getByRole('button', { name: 'Pause', exact: true });
  for (const click of [() => openPanel(page, 'Scenarios'), () => command(page, 'Draw a partition'), () => openPanel(page, 'Event log')]) {
    await click();
    await page.keyboard.press(' ');
    await pause.waitFor();
    await page.keyboard.press(' ');
    await page.getByRole('button', { name: 'Play', exact: true }).waitFor();
  }
  await page.getByRole('button', { name: 'Search', exact: true }).focus();
  await page.keyboard.press('Tab');
  await page.keyboard.press(' ');
  await page.getByRole('dialog').first().waitFor();
  assert.equal(await pause.count(), 0);
});

test('M asks about the node that has the keyboard, and gives it back', async () => {
  const page = await openPage(still);
  await node(page, 1).click();
  await node(page, 3).focus();
  await page.locator('.chip').getByText('Replica 3').waitFor();
  await page.keyboard.press('m');
  await page.getByRole('menu', { name: 'Actions: Replica 3' }).getByRole('menuitem', { name: /^Crash/ }).press('Enter');
  await page.getByRole('button', { name: /^Replica 3, crashed/ }).waitFor();
  await page.waitForFunction(() => document.activeElement.dataset.node === '3');
});

test('a double click runs an experiment once', async () => {
  const page = await openPage(still);
  await page.getByRole('button', { name: 'Crash the primary' }).dblclick();
  assert.deepEqual((await scenarioOf(page, ({ script }) => script)).script.map((order) => order.do), ['crash']);
});

test('a double click presses one button, not what comes in its place', async () => {
  const page = await openPage(still);
  await openPanel(page, 'Scenarios');
  await page.getByRole('button', { name: 'Crash the primary' }).dblclick();
  await page.getByRole('button', { name: /^Replica 0,.* crashed/ }).waitFor();
  await page.getByText('This is your own scenario.').waitFor();
  const { script } = await scenarioOf(page, ({ script }) => script);
  assert.deepEqual(script.map((order) => [order.do, Math.round(order.at_ms)]), [['crash', 124]]);
  await command(page, 'Undo');
  await page.getByRole('button', { name: 'Crash the primary' }).press('Enter');
  await page.getByText('This is your own scenario.').waitFor();
  assert.equal(await page.evaluate(() => document.activeElement.tagName), 'P', 'the keyboard waits before the next one');
});

test('a number that is tapped is replaced by what is typed, and who lies is chosen beside how many', async () => {
  const page = await openPage({ ...still, width: 390, height: 844, touch: true });
  await page.getByRole('textbox', { name: 'Replicas, n' }).tap();
  await page.keyboard.type('7');
  await page.keyboard.press('Enter');
  await page.getByText('n = 7 tolerates 2 traitors').first().waitFor();
  await openPanel(page, 'Settings');
  const who = page.getByRole('group', { name: 'Which nodes are Byzantine' });
  await who.getByRole('button', { name: 'R2' }).click();
  const { script } = await scenarioOf(page, ({ script }) => script?.length === 1);
  assert.equal(script[0].node, 2);
  const groups = await page.locator('#behaviour optgroup').evaluateAll((all) => all.map(({ label }) => label));
  assert.ok(groups.includes('Sends false messages') && groups.includes('Stays silent'), groups.join());
  await accessible(page);
});

test('an order is pulled to another time on the scrubber, and moved by arrow keys', async () => {
  const page = await openPage({ path: '?preset=crashed-primary&autoplay=0' });
  await openPanel(page, 'Faults');
  const order = page.getByRole('slider', { name: /Replica 0 crashes/ });
  const { x, y, width, height } = await order.boundingBox();
  await page.mouse.move(x + width / 2, y + height / 2);
  await page.mouse.down();
  await page.mouse.move(x + width / 2 + 90, y, { steps: 4 });
  await page.mouse.up();
  const pulled = await scenarioOf(page, ({ script }) => script[0].at_ms > 510);
  await order.press('ArrowLeft');
  const [{ at_ms }] = (await scenarioOf(page, ({ script }) => script[0].at_ms !== pulled.script[0].at_ms)).script;
  assert.equal(at_ms, pulled.script[0].at_ms - 10);
});

const sizes = {
  'a small phone': { width: 320, height: 568 },
  'a phone': { width: 390, height: 844 },
  'a frame': { width: 640, height: 500, path: '?embed=1&autoplay=0&t=0.124' },
  'a desk': {},
  'a wall of 4K': { width: 3840, height: 2160 },
};

/** Fails if something that is said under the hand lies over a picture or a sentence. */
async function coversNothing(page, what) {
  const shown = page.locator(what);
  await shown.waitFor();
  const over = await shown.evaluate((said) => {
    const one = said.getBoundingClientRect();
    const meets = (other) => other.left < one.right - 1 && other.right > one.left + 1 && other.top < one.bottom - 1 && other.bottom > one.top + 1;
    const others = [...document.querySelectorAll('.stage, .caption, .phase-bar')];
    return others.filter((other) => meets(other.getBoundingClientRect())).map(({ className }) => className);
  });
  assert.deepEqual(over, [], what);
}

for (const [name, options] of Object.entries(sizes)) {
  test(`what is said under the hand covers no node, caption or phase: ${name}`, async () => {
    const page = await openPage({ ...still, ...options });
    await node(page, 2).click();
    await coversNothing(page, '.chip');
    const { x, y, width, height } = await page.getByRole('slider', { name: 'Instant' }).boundingBox();
    await page.mouse.move(x + width / 2, y + height - 4);
    await coversNothing(page, '.bubble');
    await page.mouse.move(x + width / 2, y - 150);
    if (!options.path) {
      await command(page, 'Draw a partition');
      await coversNothing(page, '.toolbar .hint');
    }
    await fitsSideways(page);
  });
}

test('the ledger shows four replicas at once, and of a hundred the slowest first', async () => {
  const page = await openPage({ path: '?autoplay=0&t=0.14&view=ledger' });
  const seen = await page.locator('.ledger tbody tr:not([aria-hidden])').evaluateAll((rows) => {
    const { bottom } = document.querySelector('.deck .body').getBoundingClientRect();
    return rows.filter((row) => row.getBoundingClientRect().bottom <= Math.min(bottom, innerHeight) + 1).length;
  });
  assert.equal(seen, 4);
  await page.goto(`${page.url().split('?')[0]}?autoplay=0&n=100&t=3&view=ledger`);
  await page.locator('.side:not([aria-busy])').waitFor();
  await page.getByRole('button', { name: 'Slowest first' }).click();
  const first = await page.locator('.ledger tbody th').first().innerText();
  assert.match(first, /^R\d+/);
});

const SIZES = [4, 5, 6, 7, 8, 9, 10].map((n) => `n=${n}`);
const TOPICS = ['scaling', 'availability', 'caching', 'provider', 'parallelism'].map((name) => `preset=${name}`);

for (const query of [...SIZES, ...TOPICS]) {
  test(`on a phone, one tap on a node does nothing but select it: ${query}`, async () => {
    for (const form of ['autoplay=0', 'figure']) {
      // The bare address has the lowest stage, on which a node's buttons come nearest to it.
      const isBare = form !== 'figure' && SIZES.includes(query);
      const page = await openPage({ path: isBare ? '' : `?${query}&${form}`, width: 390, height: 844, touch: true, calm: true });
      if (isBare) {
        await page.locator('.primary-settings .number input').first().fill(query.slice(2));
        await page.keyboard.press('Enter');
      }
      await page.evaluate(() => {
        globalThis.pressed = [];
        addEventListener('click', ({ target }) => globalThis.pressed.push(target.closest('button:not(.actor)')?.textContent));
      });
      const ids = await page.locator('.actor').evaluateAll((all) => all.map(({ dataset }) => dataset.node));
      assert.ok(ids.length > 1, form);
      for (const id of ids) {
        await node(page, id).tap({ force: true });
        await idle(page);
        assert.deepEqual(await page.evaluate(() => globalThis.pressed.filter(Boolean)), [], `${form}, node ${id}`);
        assert.equal(await page.locator('.actor[aria-pressed="true"]').count(), 1, `${form}, node ${id}`);
        await page.keyboard.press('Escape');
      }
      await closePage(page);
    }
  });
}
