// The first screen: few controls, the main settings, the phase bar, one caption and one verdict.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { openMenu, openPanel, showBelow } from './controls.mjs';
import { accessible, becomes, closePage, fitsSideways, hasStarted, inEachFont, openPage, scenarioOf } from './harness.mjs';
import { theSite } from './chromium.mjs';
import { SYSTEMS } from './registry.mjs';

const PHONE = { width: 390, height: 844, touch: true };
const open = (path, options) => openPage({ path, calm: true, ...options });
const button = (page, name) => page.getByRole('button', { name, exact: true });
const text = (page, selector) => page.locator(selector).innerText();
const verdict = (page) => text(page, '.phase-bar .verdict');
const phase = (page) => text(page, '.phase-bar [aria-current] span');

/** Fails unless an element, or its first `height` pixels, is in the window and covered by nothing. */
async function inView(locator, height = Infinity) {
  const seen = await locator.evaluate((element, most) => {
    const box = element.getBoundingClientRect();
    const ends = [box.top + 2, box.top + Math.min(box.height, most) - 2];
    return ends.every((y) => element.contains(document.elementFromPoint(box.left + box.width / 2, y)));
  }, height);
  assert.ok(seen, `${locator} is not in view`);
}

for (const [device, options] of [['desktop', {}], ['phone', PHONE]]) {
  test(`on a ${device}, every system opens with its stage, its main settings and at most 32 controls`, async () => {
    const page = await open('', options);
    await page.locator('.system').click();
    const cards = await page.locator('.systems .card').all();
    assert.equal(cards.length, SYSTEMS.length);
    // The list may scroll, but its title covers no system that has the focus, and it can always be closed.
    for (const card of [...cards, ...cards.slice().reverse()]) {
      await card.focus();
      await inView(card);
    }
    await cards.at(-1).focus();
    await inView(page.locator('.systems').getByRole('button', { name: 'Close', exact: true }));
    await page.keyboard.press('Escape');
    for (const card of cards) {
      await page.locator('.system').click();
      await card.click();
      const system = await text(page, '.system');
      assert.ok(await page.locator('.invitation nav button').count() <= 4, 'the line of topics has its own limit');
      // Nodes are the picture, and their number is a setting.
      const controls = await page.locator(':is(button, input, select, summary, a[href]):not(.actor, .invitation nav *):visible').evaluateAll(
        (all) => all.map((control) => control.getBoundingClientRect()).filter(({ top, bottom }) => bottom > 0 && top < innerHeight).length,
      );
      assert.ok(controls <= 32, `${system} has ${controls} controls`);
      const settings = await page.locator('.primary-settings > div > .field:first-child:visible').all();
      // A desktop has room for the latency after the system's own three settings.
      const hasFourth = device === 'desktop' && settings.length > 3;
      assert.equal(settings.length, hasFourth ? 4 : 3, system);
      if (hasFourth) assert.match(await settings[3].innerText(), /^Latency/, system);
      for (const part of [...settings, page.locator('.stage').first()]) await inView(part);
      await fitsSideways(page);
    }
  });
}

test('the first screen has at most 41 controls, with its nodes and topics', async () => {
  const page = await open('');
  await page.locator('.primary-settings').waitFor();
  const controls = await page.locator(':is(button, input, select, summary, a[href]):not(.skip-link):visible').count();
  assert.ok(controls <= 41, `${controls} controls`);
});

test('a notice moves neither the stage nor playback, and covers neither', async () => {
  for (const options of [{}, PHONE]) {
    const page = await open('?autoplay=0&nonsense=1', options);
    const boxes = () => Promise.all(['.stage', '.transport'].map((part) => page.locator(part).first().boundingBox()));
    await page.locator('.primary-settings').waitFor();
    for (const part of ['.stage', '.transport', '.notice:visible']) await inView(page.locator(part).first());
    const before = await boxes();
    await button(page.locator('.notice:visible'), 'Close').click();
    await becomes(() => page.locator('.notice:visible').count(), 0);
    assert.deepEqual(await boxes(), before);
  }
});

test('on a phone, a topic opens with its title, its task, its picture and its first slider', inEachFont(async () => {
  for (const demo of ['scaling', 'availability', 'caching', 'parallelism', 'delegation']) {
    const page = await open(`?preset=${demo}`, PHONE);
    const parts = ['.introduction h2', '.introduction p', '.stage', '.primary-settings [type=range]'];
    for (const part of parts) await inView(page.locator(part).first());
    assert.doesNotMatch(await text(page, '.system'), /^Load balancing/);
    await accessible(page);
    await page.evaluate(() => scrollTo(0, document.body.scrollHeight));
    for (const part of ['.stage', '.caption', '.transport']) await inView(page.locator(part).first());
    await closePage(page);
  }
}));

test('the legend of a schematic has its own marks, and no lettered ones', async () => {
  const page = await open('?preset=write-then-read&autoplay=0&t=0.1');
  await becomes(async () => (await page.locator('.phase').allInnerTexts()).join(), 'request,reply,version');
  assert.equal(await page.locator('.phase-bar svg text').count(), 0);
});

test('traitors beyond the bound stall pBFT, and enough replicas restore it', async () => {
  const page = await open('', PHONE);
  await button(page, 'Increase Traitors, f').tap();
  assert.equal(await text(page, '.bound .condition'), 'n ≥ 3f + 1 holds: n = 4 tolerates 1 traitor.');
  await button(page, 'Increase Traitors, f').tap();
  assert.equal(await text(page, '.bound .condition'), 'n ≥ 3f + 1 fails: 2 traitors need n = 7.');
  await page.getByRole('combobox', { name: 'Behaviour' }).selectOption('silent');
  await page.getByRole('combobox', { name: 'Behaviour' }).blur();
  await page.keyboard.press('End');
  assert.equal(await verdict(page), 'No quorum');
  await accessible(page);
  for (let more = 0; more < 3; more += 1) await button(page, 'Increase Replicas, n').tap();
  await page.keyboard.press('End');
  assert.equal(await verdict(page), 'Agreement holds');
});

test('a behaviour brings its occasion, which Undo and f = 0 take away', async () => {
  const page = await open('');
  const menu = page.getByRole('combobox', { name: 'Behaviour' });
  const traitors = page.getByRole('textbox', { name: 'Traitors, f' });
  await traitors.fill('2');
  await traitors.blur();
  assert.match(await text(page, '.occasion'), /^The primary is a traitor/);
  const plain = await menu.locator(':scope > option').allTextContents();
  assert.deepEqual(plain, ['Two-faced', 'Silent', 'Corrupt reply']);
  await page.keyboard.press('End');
  assert.match(await verdict(page), /^Agreement violated/);
  const bySlider = await scenarioOf(page, ({ script }) => script?.length === 2);
  await menu.selectOption('hiding-view-change');
  const hiding = await scenarioOf(page, ({ script }) => script?.length === 3);
  assert.deepEqual([hiding.clients, hiding.script[2].do], [undefined, 'omit']);
  await page.locator('.experiments').getByRole('button', { name: 'Undo' }).click();
  assert.equal((await scenarioOf(page, ({ script }) => script?.length === 2)).trace, bySlider.trace);
  await traitors.fill('0');
  await page.locator('.occasion').waitFor({ state: 'detached' });
  await button(page, 'Add too many traitors').click();
  assert.equal((await scenarioOf(page, ({ script }) => script?.length === 2)).trace, bySlider.trace);
});

test('an experiment waits for a leader to crash, and then offers its restart', async () => {
  const page = await open('?protocol=raft');
  await button(page, 'Crash the leader').click();
  const crashed = page.getByRole('button', { name: /^Server \d, crashed/ });
  assert.equal(await crashed.count(), 1);
  await button(page, 'Restart the crashed node').click();
  assert.equal(await crashed.count(), 0);
});

test('the inspector leads back to the experiments that it has replaced', async () => {
  const page = await open('?autoplay=0');
  for (const leave of [() => button(page, 'Back to the overview').click(), () => button(page, 'Clear selection').click()]) {
    await page.locator('.actor').first().press('Enter');
    await page.getByRole('menuitem', { name: 'Inspect' }).click();
    await page.getByRole('heading', { name: 'Replica 0' }).waitFor();
    await leave();
    await inView(button(page, 'Crash the primary'));
  }
});

test("a scenario's card gives its description the whole width", async () => {
  const page = await open('?n=5&latency=33&autoplay=0');
  await button(page, 'Crash the primary').click();
  await page.keyboard.press('End');
  await openPanel(page, 'Scenarios');
  const card = page.locator('.card.run').first();
  const [whole, story] = [await card.boundingBox(), await card.locator('span').boundingBox()];
  assert.ok(story.width > 0.8 * whole.width, JSON.stringify([whole, story]));
  await page.locator('.next').getByText('This is your own scenario.').waitFor();
});

test('a violation is named, and its verdict leads to it', async () => {
  const page = await open('?preset=hit-miss-stale&t=1');
  assert.equal(await verdict(page), 'Stale read at 322 ms');
  await page.locator('.violation').click();
  assert.equal(await text(page, '.clock b'), '322.0 ms');
});

test('the verdict is neutral at first, a click on a phase seeks to it, and the latency setting scales the model', async () => {
  const page = await open('');
  assert.equal(await text(page, '.phase-bar .verdict.open'), 'No decision');
  for (const name of ['Commit', 'Pre-prepare', 'Reply', 'Prepare', 'Request']) {
    await button(page, name).click();
    assert.equal(await phase(page), name);
  }

  await page.locator('#mean-latency').fill('100');
  await page.keyboard.press('Enter');
  const { latency } = await scenarioOf(page, (scenario) => scenario.latency?.ms > 40);
  assert.deepEqual(latency, { model: 'constant', ms: 100 });
});

test('after the primary crashes, the caption and the bar name the view change', async () => {
  const page = await open('?t=0.5');
  await button(page, 'Crash the primary').click();
  assert.match(await text(page, '#why-says'), /took over from/);
  await page.keyboard.press('5');
  assert.match(await text(page, '.caption .says'), /^Detection: Timeout. The client sends m2 to all replicas/);
  assert.equal(await button(page, 'View change').count(), 0);
  await page.getByRole('slider', { name: 'Instant' }).fill('5060');
  assert.equal(await phase(page), 'View change');
  assert.match(await text(page, '.caption .says'), /^Detection: .* new primary: VIEW-CHANGE/);
  await accessible(page);
});

test('panels stay open on the next visit', async () => {
  const page = await open('');
  const { origin, below } = await theSite();
  await openPanel(page, 'Event log');
  await showBelow(page, 'Table of replica logs');
  await page.goto(origin + below);
  await hasStarted(page);
  assert.equal(await text(page, '.side [aria-selected="true"]'), 'Event log');
  assert.equal(await page.locator('.ledger').isVisible(), true);
  await button(page, 'Close the panel').click();
  assert.equal(await page.locator('.panel-list').isVisible(), true);
});

test('Search finds every command of the menus, and runs it', async () => {
  const page = await open('');
  const names = await page.locator('#bottom-panel option').allTextContents();
  names.push('All settings', 'Faults', 'Event log', 'Scenarios');
  for (const menu of ['main-menu', 'playback-options', 'zoom']) {
    names.push(...await (await openMenu(page, menu)).locator('.item:not([aria-disabled])').allInnerTexts());
    await page.keyboard.press('Escape');
  }
  assert.ok(names.length > 25);
  await page.keyboard.press('/');
  for (const name of [...names, 'Dark theme']) {
    await page.locator('.search input').fill(name);
    assert.equal(await button(page.locator('.search'), name).count(), 1, name);
  }
  await page.keyboard.press('Enter');
  assert.equal(await page.locator('html').getAttribute('data-theme'), 'dark');
});

test('the menu works by keyboard, and gets the focus back from a dialog', async () => {
  const page = await open('');
  const focused = () => text(page, ':focus');
  await button(page, 'Menu').press('Enter');
  await accessible(page, '.head');
  for (let down = 0; down < 7; down += 1) await page.keyboard.press('ArrowDown');
  assert.equal(await focused(), 'Parameter sweep');
  await page.keyboard.press('Enter');
  await page.locator('.sweep-chart').waitFor();
  await page.keyboard.press('Escape');
  await becomes(focused, 'Menu');
  assert.equal(await page.locator('.popup').count(), 0);
});

for (const [width, height] of [[1280, 800], [900, 666], [640, 400], [390, 844]]) {
  for (const frame of ['', '&embed=1']) {
    test(`at ${width}x${height}${frame}, a goal and its stage stay in view while nodes are picked`, async () => {
      const page = await open(`?chapter=paxos&step=4${frame}`, { width, height });
      const stage = page.locator('.stage').first();
      await inView(stage);
      await inView(page.locator('#question'));
      assert.equal(await page.locator('.reply').count(), 0, 'no verdict before an attempt');
      await openPanel(page, 'Faults');
      await page.locator('[data-fault="propose"]').click();
      for (const node of [4, 0, 2]) await page.locator(`.actor[data-node="${node}"]`).click();
      await page.locator('#knob-ballot').fill('4');
      assert.deepEqual(await page.locator('#knob-prepare_to [aria-pressed="true"]').allInnerTexts(), ['A0', 'A2']);
      await inView(stage);
      await inView(page.locator('.task .goal'));
      await page.getByRole('button', { name: /^Apply now/ }).click();
      await page.keyboard.press('End');
      await page.locator('.reply.good').waitFor();
    });
  }
}
