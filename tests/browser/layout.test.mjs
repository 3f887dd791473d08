// Where things stand, from a small phone to a wall: nothing covered, cut off or out of reach.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { command, openMenu, openPanel, showBelow } from './controls.mjs';
import { accessible, becomes, closePage, fitsSideways, idle, inEachFont, openPage } from './harness.mjs';
import { linkTo } from './scenarios.mjs';

const PUPPET = linkTo({ script: [{ do: 'corrupt', node: 3, behaviour: 'puppet' }] });
const still = '?autoplay=0&t=0.1';
const SIZES = {
  small: { width: 320, height: 640, touch: true },
  phone: { width: 390, height: 844, touch: true },
  enlarged: { width: 640, height: 400, deviceScaleFactor: 2 },
  aside: { width: 844, height: 390, touch: true },
  tablet: { width: 768, height: 1024, touch: true },
  usual: { width: 1280, height: 800 },
  wall: { width: 3840, height: 2160 },
};
const FRAME = { path: `${still}&embed=1`, width: 320, height: 480 };

/** The edges of an element in the window. */
function edges(page, selector) {
  return page.locator(selector).evaluate((element) => {
    const { left, top, right, bottom } = element.getBoundingClientRect();
    return { left, top, right, bottom };
  });
}

/** Whether a pointer at the middle of an element reaches it, and nothing over it. */
function reached(locator) {
  return locator.evaluate((element) => {
    const { left, top, width, height } = element.getBoundingClientRect();
    return element.contains(document.elementFromPoint(left + width / 2, top + height / 2));
  });
}

/** Fails if the text of an element is wider than the element. */
async function whole(page, selector) {
  const cut = await page.locator(selector).evaluateAll((all) => all.filter((one) => one.scrollWidth > one.clientWidth + 1).map((one) => one.innerText));
  assert.deepEqual(cut, [], selector);
}

async function allInSight(page, size) {
  await fitsSideways(page);
  const [stage, desk] = [await edges(page, '.stages'), await edges(page, '.controls')];
  const caption = await edges(page, '.caption');
  assert.ok(stage.top >= 0 && caption.bottom <= desk.top + 1, JSON.stringify([stage, caption, desk]));
  assert.ok(desk.bottom <= size.height, JSON.stringify(desk));
  for (const text of ['.clock', '.head [data-does=share]', '.caption .says']) await whole(page, text);
}

async function playUntilAsked(page) {
  await page.getByRole('button', { name: 'Play', exact: true }).click();
  await page.getByRole('button', { name: 'Send', exact: true }).waitFor();
}

async function asked(page) {
  await openPanel(page, 'Settings');
  await page.getByRole('combobox', { name: 'Behaviour' }).selectOption('puppet');
  await page.evaluate(() => scrollTo(0, 0));
  await idle(page);
  await playUntilAsked(page);
}

for (const [name, size] of Object.entries({ ...SIZES, between: { width: 900, height: 700 } })) {
  test(`ring, caption and transport are in sight, and a traitor's question covers no button and moves nothing: ${name}`, async () => {
    const page = await openPage({ path: `?t=0.04&speed=2000${PUPPET}`, ...size });
    await allInSight(page, size);
    await accessible(page);
    await openPanel(page, 'Settings');
    await page.evaluate(() => scrollTo(0, 0));
    await idle(page);
    const before = await page.locator('.stages').boundingBox();
    await playUntilAsked(page);
    for (const button of ['Send', 'Send all unchanged', 'Play']) {
      assert.ok(await reached(page.getByRole('button', { name: button, exact: true })), button);
    }
    assert.deepEqual(await page.locator('.stages').boundingBox(), before);
    await accessible(page, '.puppet, .side');
    await page.getByRole('button', { name: 'Send all unchanged' }).click();
    await page.getByRole('region', { name: /is about to send a COMMIT/ }).waitFor();
  });
}

test('a traitor that is not answered keeps silent while time plays on', async () => {
  const page = await openPage({ path: `?speed=2000${PUPPET}` });
  await page.getByText('Or press play: until you decide, it sends nothing.').waitFor();
  await command(page, 'To the end', 'playback-options');
  await page.waitForFunction(() => document.querySelector('main').dataset.ended === 'true');
  await page.getByRole('button', { name: 'Send', exact: true }).waitFor({ state: 'hidden' });
});

test('the clock is whole at every width', inEachFont(async () => {
  const page = await openPage({ path: `${still}25`, height: 700 });
  for (let width = 320; width <= 1360; width += 40) {
    await page.setViewportSize({ width, height: 700 });
    await fitsSideways(page);
    const cut = await page.evaluate(() => {
      const part = (selector) => document.querySelector(selector).getBoundingClientRect();
      const [clock, speed, main] = ['.clock b', '.playback-options', '.transport'].map(part);
      return [clock.right > speed.left && clock.bottom > speed.top && clock.top < speed.bottom, speed.right > main.right];
    });
    assert.deepEqual(cut, [false, false], `${width} px`);
    await whole(page, '.clock');
  }
}));

test('a frame of 320 pixels holds the run and its clock', inEachFont(async () => {
  for (const touch of [false, true]) {
    const page = await openPage({ ...FRAME, touch });
    await fitsSideways(page);
    await whole(page, '.clock');
    for (const part of ['.transport .buttons', '.clock b', '.home']) {
      const { left, right, bottom } = await edges(page, part);
      assert.ok(left >= 0 && right <= 320 && bottom <= 480, part);
    }
    await accessible(page);
    await closePage(page);
  }
}));

test('on a small screen, the next thing to do is under the main settings', async () => {
  for (const size of [SIZES.phone, SIZES.small, SIZES.enlarged]) {
    const page = await openPage({ path: still, calm: true, ...size });
    const next = page.getByRole('button', { name: 'Crash the primary' });
    const [settings, place] = [await edges(page, '.primary-settings'), await edges(page, '.experiments')];
    assert.ok(place.top - settings.bottom < 20, JSON.stringify(place));
    await next.click();
    await page.getByRole('button', { name: /^Replica 0,.* crashed/ }).waitFor();
    const { top } = await edges(page, '.stages');
    assert.ok(top >= -1 && top < size.height / 2, `${top}`);
    await closePage(page);
  }
});

test('a tap on a node of a phone leads to what is known about it', async () => {
  const page = await openPage({ path: still, ...SIZES.phone });
  const { x, y, width, height } = await page.getByRole('button', { name: /^Replica 1,/ }).boundingBox();
  await page.touchscreen.tap(x + width / 2, y + height / 2);
  const way = page.locator('.chip').getByRole('button', { name: 'Inspect' });
  await accessible(page);
  await way.click();
  const tab = page.getByRole('tab', { name: 'Inspect' });
  await page.waitForFunction(() => document.activeElement?.textContent === 'Inspect' && document.activeElement.role === 'tab');
  const place = await tab.boundingBox();
  assert.ok(Math.abs(place.y - (await edges(page, '.controls')).bottom) <= 2 && await reached(tab), JSON.stringify(place));
});

test('with the knife in hand a finger may begin at the top of the stage', async () => {
  const page = await openPage({ path: still, ...SIZES.phone });
  await command(page, 'Draw a partition');
  await page.getByText('Draw a line between the replicas').waitFor();
  const { x, y } = await page.locator('.stages').boundingBox();
  const driver = await page.context().newCDPSession(page);
  const send = (type, touchPoints) => driver.send('Input.dispatchTouchEvent', { type, touchPoints });
  await send('touchStart', [{ x: x + 130, y: y + 20 }]);
  for (let step = 1; step <= 10; step += 1) await send('touchMove', [{ x: x + 130 + step * 16, y: y + 20 + step * 30 }]);
  await page.getByText(/Release to create the partition/).waitFor();
  await send('touchEnd', []);
  await openPanel(page, 'Faults');
  await page.locator('.script').getByText(/\|/).waitFor();
});

test('the phase bar names what is in flight, and lists all message types on demand', async () => {
  const path = '?preset=crashed-primary&autoplay=0&t=2.185';
  const wide = [{}, { path: `${path}&projector=1` }, { path: `${path}&embed=1`, width: 600, height: 500 }, SIZES.tablet, SIZES.small];
  for (const size of wide) {
    const page = await openPage({ path, ...size });
    const row = await edges(page, '.phase-bar');
    const lit = await page.locator('.phase-bar [aria-current], .phase.lit').evaluateAll((all) => all.map((one) => one.getBoundingClientRect().toJSON()));
    const inside = ({ right, bottom }) => right <= row.right + 1 && bottom <= row.bottom + 1;
    assert.ok(lit.every(inside), JSON.stringify([size, lit, row]));
    assert.equal(await page.locator('.phase-bar [aria-current] > span').innerText(), 'View change');
    await whole(page, '.phase-bar [aria-current] > span');
    const named = await page.locator('.phase-bar ol svg, .phase .name').count();
    const more = page.locator('.phases .more');
    assert.equal(await more.innerText(), 'Legend');
    await more.click();
    await becomes(async () => await page.locator('.phases .all li:has(svg)').count() >= Math.max(named, 8), true);
    await accessible(page, '.phase-bar, .phases');
    await page.keyboard.press('Escape');
    await becomes(() => page.locator('.phases .all').count(), 0);
    await closePage(page);
  }
});

test('the stage gets the room, and keeps it whatever appears below', async () => {
  const least = [[{ path: `${still}&embed=1`, width: 640, height: 400 }, 290], [{ ...SIZES.phone, path: '?chapter=1&step=3' }, 285]];
  for (const [size, height] of least) {
    const page = await openPage({ path: still, ...size });
    assert.ok((await page.locator('.stage canvas').first().boundingBox()).height >= height, JSON.stringify(size));
    await closePage(page);
  }
  // On a phone, the bare address gives three rows to the invitation.
  for (const [size, height] of [[SIZES.usual, 425], [SIZES.phone, 445], [{ ...SIZES.phone, path: '?latency=40' }, 480]]) {
    const page = await openPage(size);
    assert.ok((await page.locator('.stage canvas').first().boundingBox()).height >= height, JSON.stringify(size));
    const before = await page.locator('.stages').boundingBox();
    const stage = await edges(page, '.stages');
    await page.getByRole('button', { name: 'Pause', exact: true }).click();
    await page.getByRole('button', { name: /^Replica 1,/ }).click();
    for (const part of ['.caption', '.toolbar']) assert.ok((await edges(page, part)).top >= stage.bottom, part);
    await asked(page);
    assert.deepEqual(await page.locator('.stages').boundingBox(), before);
    assert.ok((await edges(page, '.puppet')).top >= stage.bottom);
    await closePage(page);
  }
});

/** Runs in the page: collects each size that the stage has from now on. */
function recordStageSizes() {
  globalThis.stageSizes = new Set();
  const record = ([{ contentRect }]) => globalThis.stageSizes.add(`${contentRect.width} by ${contentRect.height}`);
  new ResizeObserver(record).observe(document.querySelector('.stage canvas'));
}

test('the stage keeps its size from the start of a run to its reason', inEachFont(async () => {
  const traitors = 'f=2&attack=two-faced&latency=40';
  const german = 'preset=crashed-primary&lang=de';
  for (const [query, size] of [[traitors, SIZES.usual], [german, { width: 1024, height: 768 }], [german, SIZES.phone]]) {
    const page = await openPage({ path: `?${query}&autoplay=0`, ...size });
    await page.evaluate(recordStageSizes);
    for (const key of ['Space', 'Space', 'End']) await page.keyboard.press(key);
    await page.locator('.phase-bar button.verdict').click();
    await page.locator('.explanation').waitFor();
    const sizes = await page.evaluate(() => [...globalThis.stageSizes]);
    assert.equal(sizes.length, 1, `${query} at ${size.width} px: ${sizes}`);
    await closePage(page);
  }
}));

test('on a phone, one row has the names of the phases, the legend and the verdict', async () => {
  const page = await openPage({ path: '?autoplay=0&t=0.3', ...SIZES.phone });
  const row = await edges(page, '.phase-bar');
  assert.ok(row.bottom - row.top <= 40, JSON.stringify(row));
  const parts = await page.locator('.phase-bar :is(ol span, .more, .verdict)').evaluateAll((all) => all.map((part) => part.getBoundingClientRect().toJSON()));
  assert.equal(parts.length, 7);
  assert.deepEqual(parts.filter(({ top, bottom, right }) => top < row.top || bottom > row.bottom || right > row.right), []);
});

test('the link to the settings is whole, however little room the overview has', inEachFont(async () => {
  const page = await openPage({ path: '?preset=lying-primary', calm: true });
  for (const height of [800, 720, 600]) {
    await page.setViewportSize({ width: 1280, height });
    const link = page.getByRole('button', { name: 'Settings, faults and scenarios' });
    const box = await link.boundingBox();
    assert.ok(box.y + box.height <= height && await reached(link), `${height} px: ${JSON.stringify(box)}`);
  }
}));

test('each system opens with its own diagram, and a link brings back the one that was open', async () => {
  const page = await openPage({ path: '?protocol=raft&autoplay=0' });
  const open = () => page.locator('#bottom-panel option:checked').innerText();
  await becomes(open, 'Terms');
  const usual = page.url();
  await showBelow(page, 'Space-time diagram');
  await page.waitForURL((url) => url.href !== usual);
  await page.reload();
  await becomes(open, 'Space-time diagram');
  const logical = await openPage({ path: '?protocol=logical&autoplay=0' });
  const [stage, diagram] = [await logical.locator('.stages').boundingBox(), await logical.locator('.spacetime').boundingBox()];
  assert.ok(diagram.height > 2 * stage.height, JSON.stringify([stage, diagram]));
});

test("German tabs stay in one row, and a phone shows a system's whole name", async () => {
  const page = await openPage({ path: '?protocol=service&autoplay=0&lang=de' });
  await openPanel(page, 'Szenarien');
  await whole(page, '.tabs');
  for (const row of ['.side .tabs', '.deck .bar']) assert.ok((await page.locator(row).boundingBox()).height < 40, row);
  await page.setViewportSize({ width: 390, height: 844 });
  await whole(page, '.head .system');
});

for (const language of ['en', 'de', 'es']) {
  test(`the tabs are one row whichever is open, and a phone shows five phases by their whole names: ${language}`, inEachFont(async () => {
    const page = await openPage({ path: `?protocol=tendermint&autoplay=0&t=0.1&lang=${language}` });
    await page.locator('.panel-list button').first().click();
    for (const tab of await page.locator('.side .tab').all()) {
      await tab.click();
      assert.ok((await page.locator('.side .tabs').boundingBox()).height < 40, await tab.innerText());
    }
    await page.setViewportSize({ width: 360, height: 800 });
    const names = page.locator('.phase-bar ol span');
    assert.equal(await names.count(), 5);
    const cut = await names.evaluateAll((all) => all.filter((it) => it.scrollWidth > it.clientWidth).map((it) => it.textContent));
    assert.deepEqual(cut, []);
  }));
}

test('a long caption wraps and stays in its place', inEachFont(async () => {
  const page = await openPage({ path: `${still}&clients=8`, width: 320, height: 640 });
  const fits = await page.locator('.caption .says').evaluate((says) => {
    says.textContent = `Replica 1 holds ${Array.from({ length: 9 }, (_, client) => `c${client}#2`).join(',')} for number 12.`;
    const { right } = says.getBoundingClientRect();
    return [says.scrollWidth <= says.clientWidth, right <= innerWidth];
  });
  assert.deepEqual(fits, [true, true]);
  await accessible(page, '.caption');
}));

test('diagram and ledger stand side by side on a wide page, and one below the other on a narrow one', async () => {
  const page = await openPage({ path: '?autoplay=0&t=0.01', width: 1600, height: 900 });
  await showBelow(page, 'Diagram and table');
  await accessible(page, '.deck');
  const sides = async () => [await edges(page, '.spacetime'), await edges(page, '.deck .scroll')];
  let [diagram, ledger] = await sides();
  assert.ok(diagram.right <= ledger.left && diagram.right - diagram.left > 600, JSON.stringify([diagram, ledger]));
  await page.locator('table.ledger').getByText('R1').first().waitFor();
  await page.setViewportSize({ width: 390, height: 844 });
  [diagram, ledger] = await sides();
  assert.ok(diagram.bottom <= ledger.top + 1, JSON.stringify([diagram, ledger]));
  await fitsSideways(page);
  await showBelow(page, 'Table of replica logs');
  await becomes(() => page.getByRole('option', { name: 'Diagram and table' }).count(), 0);
});

test('forced colours keep apart what is chosen, what is off, and what happened', async () => {
  for (const dark of [false, true]) {
    const page = await openPage({ path: '?preset=crashed-primary&autoplay=0&t=2', forcedColors: 'active', dark });
    await openPanel(page, 'Settings');
    await openMenu(page);
    const look = await page.evaluate(() => {
      const of = (selector) => getComputedStyle(document.querySelector(selector));
      const probe = document.body.appendChild(document.createElement('i'));
      const colour = (name) => ((probe.style.color = name), getComputedStyle(probe).color);
      return {
        play: [of('.play').color, of('.play').backgroundColor, colour('HighlightText'), colour('Highlight')],
        off: [of('.item[aria-disabled="true"]').color, colour('GrayText')],
        tabs: [of('.tab[aria-selected="true"]').borderBottomColor, of('.tab[aria-selected="false"]').borderBottomColor],
        ticks: new Set([...document.querySelectorAll('.tick')].map((tick) => tick.getAttribute('d'))).size,
      };
    });
    assert.deepEqual(look.play.slice(0, 2), look.play.slice(2));
    assert.equal(look.off[0], look.off[1]);
    assert.notEqual(look.tabs[0], look.tabs[1]);
    assert.equal(look.ticks, 3);
    await closePage(page);
  }
});

test('no dialog is cut off, however small or far enlarged the page is', inEachFont(async () => {
  const page = await openPage({ path: still });
  for (const [button, name] of [['Files: save, open', 'Files'], ['Share', 'Share this run'], ['Help and keys', 'Help']]) {
    await page.setViewportSize({ width: 1280, height: 800 });
    if (button !== 'Share') await openMenu(page);
    await page.getByRole('button', { name: button, exact: true }).click();
    const dialog = page.getByRole('dialog', { name });
    for (const [width, height] of [[390, 844], [320, 200]]) {
      await page.setViewportSize({ width, height });
      const [wide, seen] = await dialog.evaluate(({ scrollWidth, clientWidth }) => [scrollWidth, clientWidth]);
      assert.ok(wide <= seen, `${name}: ${wide} px in ${seen} px`);
    }
    await page.keyboard.press('Escape');
  }
}));

test('at 320 by 240 pixels there is a ring to see, alone and in a frame', async () => {
  for (const path of [still, `${still}&embed=1`]) {
    const page = await openPage({ path, width: 320, height: 240 });
    await fitsSideways(page);
    const [stage, desk] = [await edges(page, '.stages'), await edges(page, '.controls')];
    const seen = Math.min(stage.bottom, desk.top, 240) - stage.top;
    assert.ok(seen > 100, `${path}: ${seen} px`);
    await closePage(page);
  }
});

test('with the spacing that readers may set, nothing is cut off or out of reach', inEachFont(async () => {
  const page = await openPage({ path: still });
  assert.ok((await page.getByRole('button', { name: 'Crash the primary' }).boundingBox()).x > 900, 'experiments are beside the stage');
  // As WCAG 1.4.12 has it; a sheet made by a script is no business of the page's policy.
  await page.evaluate(() => {
    const sheet = new CSSStyleSheet();
    sheet.replaceSync('* { line-height: 1.5 !important; letter-spacing: 0.12em !important; word-spacing: 0.16em !important } p { margin-bottom: 2em !important }');
    document.adoptedStyleSheets = [sheet];
  });
  for (const [width, height] of [[1280, 800], [390, 844]]) {
    await page.setViewportSize({ width, height });
    await fitsSideways(page);
    for (const text of ['.clock', '.head [data-does=share]', '.caption .says']) await whole(page, text);
  }
}));
