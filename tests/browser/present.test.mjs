// Present: the figures of some notes, of the primer and of the page, each filling the window, by one key.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { command } from './controls.mjs';
import { linked, openWithStills } from './figures.mjs';
import { accessible, becomes, openPage, withoutWaiting } from './harness.mjs';

const SCRIPT = '<script src="{page}embed.js" async></script>';
const PROJECTOR = { width: 1024, height: 768, calm: true };
const LECTURE = readFileSync(new URL('hosts/lecture.md', import.meta.url), 'utf8');
const HEADINGS = [...LECTURE.matchAll(/^## (.*)/gm)].map((match) => match[1]);

/** What a site generator makes of the lecture. */
const html = (markdown) => markdown.replaceAll('&', '&amp;')
  .replace(/^(#+) (.*)/gm, (_, { length }, text) => `<h${length}>${text}</h${length}>`)
  .replace(/!\[(.*?)\]\((.*?)\)/g, '<img alt="$1" src="$2">')
  .replace(/\[(.*?)\]\((.*?)\)/g, '<p><a href="$2">$1</a></p>');

const twoFigures = `<h2>Phases</h2>${linked('{page}?preset=three-phases&figure=n:3..4&motion=0')}
  <h2>Replies <a href="#replies">¶</a></h2><quorumscope-run scenario="wrong-answers" motion="0"></quorumscope-run>`;

const place = (page) => new URL(page.url()).searchParams.get('quorumscope-present');
const heading = (page) => page.locator('dialog h2').textContent();
const slide = (page) => page.locator('dialog quorumscope-run:not([inert])').frameLocator('iframe');
const sentence = async (frame) => (await frame.locator('.sentence:not(.pending) p').innerText()).trim();

/** Opens notes whose link starts the presentation, and follows it. */
async function present(body, options = PROJECTOR) {
  const page = await openWithStills(`${SCRIPT}<main>${body}</main>`, options);
  await page.locator('quorumscope-run').first().waitFor();
  await page.getByRole('link', { name: 'Present', exact: true }).click();
  await slide(page).locator('main[data-drawn="true"]').waitFor();
  return page;
}

/** Presses a key, and waits for the place that it leads to. */
async function turn(page, key, wanted) {
  await page.keyboard.press(key);
  await becomes(() => place(page), wanted, key);
}

test('one key gives a whole lecture, in type that the back row can read', async () => {
  const page = await present(html(LECTURE));
  for (const [index, title] of HEADINGS.entries()) {
    await slide(page).locator('main[data-drawn="true"]').waitFor();
    assert.equal(await heading(page), title);
    assert.equal(await slide(page).locator('.notice:visible').count(), 0, title);
    const steps = Math.max(1, await slide(page).locator('.steps i').count());
    for (let step = 1; step <= steps; step += 1) {
      await becomes(() => place(page), `${index + 1}.${step}`);
      const [size, isWhole] = await slide(page).locator('.sentence').evaluate((band) => (
        [parseFloat(getComputedStyle(band).fontSize), band.scrollHeight <= band.clientHeight]
      ));
      assert.ok(size >= 768 / 30 && isWhole, `${title}, step ${step}: ${size} px`);
      if (process.env.FILM) await page.screenshot({ path: `${process.env.FILM}/${String(index + 1).padStart(2, '0')}-${step}.png` });
      await page.keyboard.press('PageDown');
    }
    await becomes(() => heading(page), HEADINGS[index + 1] ?? title);
  }
});

test('the address follows, Escape returns to the text, and the router keeps what is its own', async () => {
  const page = await present(`<a href="?quorumscope-present">Present</a><div style="height: 2000px"></div>${twoFigures}`);
  await page.evaluate(() => history.replaceState({ route: 7 }, '', `?a=b%20c&${location.search.slice(1)}#mine`));
  await accessible(page);
  await turn(page, ' ', '1.2');
  await turn(page, 'ArrowRight', '1.3');
  await turn(page, 'PageUp', '1.2');
  const second = await sentence(slide(page));
  await page.reload();
  await becomes(() => sentence(slide(page)), second);
  const steps = await slide(page).locator('.steps i').count();
  for (let step = 2; step <= steps; step += 1) await page.keyboard.press('PageDown');
  await becomes(() => place(page), '2.1');
  assert.equal(await heading(page), 'Replies');
  await turn(page, 'PageUp', `1.${steps}`);
  await turn(page, 'PageDown', '2.1');
  await turn(page, 'Escape', null);
  assert.equal(await page.locator('dialog').count(), 0);
  assert.deepEqual(await page.evaluate(() => [location.search, location.hash, history.state]), ['?a=b%20c', '#mine', { route: 7 }]);
  const { y } = await page.locator('quorumscope-run[scenario="wrong-answers"]').boundingBox();
  assert.ok(y > 0 && y < 768, `the figure is at ${y}`);
});

test('a question from the class is a click, and going back undoes it', async () => {
  const page = await present(`<a href="?quorumscope-present">Present</a>${twoFigures}`);
  await turn(page, 'PageDown', '1.2');
  await turn(page, 'PageDown', '1.3');
  const frame = slide(page);
  const before = await sentence(frame);
  const film = (name) => process.env.FILM && page.screenshot({ path: `${process.env.FILM}/what-if-${name}.png` });
  await frame.locator('.actor[data-node="1"]').click();
  await frame.getByRole('menuitem', { name: /^Messages/ }).click();
  await frame.getByRole('menuitem', { name: 'PREPARE 1, R1 → R3' }).click();
  await film('1');
  await frame.getByRole('menuitem', { name: /nobody proposed/ }).click();
  await becomes(async () => /^Replica 1 is Byzantine, and will send/.test(await sentence(frame)), true);
  await film('2');
  const later = await frame.locator('.steps i:not(.past)').count();
  for (let press = 0; press < later; press += 1) await page.keyboard.press('PageDown');
  await becomes(async () => /its own/.test(await sentence(frame)), true);
  await film('3');
  for (let press = 0; press <= later; press += 1) await page.keyboard.press('PageUp');
  await becomes(() => sentence(frame), before);
  assert.equal(await frame.getByRole('button', { name: /Byzantine|traitor/ }).count(), 0);
  await film('4');
  // The remote works after a click on the control, too.
  await frame.getByRole('switch').click();
  await becomes(() => frame.locator('.actor:not(.client)').count(), 3);
  await page.keyboard.press('ArrowLeft');
  await becomes(() => frame.locator('.actor:not(.client)').count(), 4);
  await becomes(() => sentence(frame), before);
});

const START = '<a href="#quorumscope-present">Present</a>';
const threeFigures = ['three-phases', 'parallelism', 'wrong-answers']
  .map((preset) => `<h2>${preset}</h2>${linked(`{page}?preset=${preset}&figure&motion=0`)}`).join('');
const stepCount = (page) => slide(page).locator('.steps i').count();

/** Presses keys faster than the figures answer. */
const hammer = (page, keys) => withoutWaiting(page, async () => {
  for (const key of keys) await page.keyboard.press(key);
});

test('no quick press is lost, whether the dialog or a figure has the focus', async () => {
  const page = await present(START + threeFigures);
  const first = await stepCount(page);
  await hammer(page, Array(first).fill('PageDown'));
  await becomes(() => place(page), '2.1');
  const second = await stepCount(page);
  await hammer(page, [...Array(second + 1).fill('PageDown'), 'PageUp', 'PageUp', 'PageDown']);
  await becomes(() => place(page), '3.1');
  await slide(page).locator('.sentence').click();
  await hammer(page, Array(second + 2).fill('PageUp'));
  await becomes(() => place(page), `1.${first - 1}`);
});

for (const [part, pattern] of [['program', /\.wasm$/], ['page', /preset=parallelism/]]) {
  test(`a figure whose ${part} cannot load is its still and one step, until the network returns`, async () => {
    const page = await openWithStills(SCRIPT + START + threeFigures, { ...PROJECTOR, serviceWorkers: 'block' });
    let isDown = true;
    await page.route(pattern, (route, request) => {
      const isOfSecond = /parallelism/.test(request.url() + request.frame().url());
      return isDown && isOfSecond ? route.abort() : route.continue();
    });
    await page.getByRole('link', { name: 'Present', exact: true }).click();
    await slide(page).locator('main[data-drawn="true"]').waitFor();
    const steps = await stepCount(page);
    const still = page.locator('dialog .still:not([hidden])');
    await still.waitFor();
    await hammer(page, Array(steps).fill('PageDown'));
    await becomes(() => place(page), '2.1');
    assert.match(await still.getByRole('img').getAttribute('src'), /still\.svg$/);
    await turn(page, 'PageDown', '3.1');
    await turn(page, 'PageUp', '2.1');
    await still.getByText('The live figure could not be loaded.', { exact: true }).waitFor();
    isDown = false;
    await page.context().setOffline(true);
    await page.context().setOffline(false);
    await slide(page).locator('main[data-drawn="true"]').waitFor();
    await turn(page, 'PageUp', `2.${await stepCount(page) - 1}`);
    // The browser logs the downloads that have failed.
    page.problems.length = 0;
  });
}

test('the fragment starts it, under whole headings and without a folded solution', async () => {
  const figure = linked('{page}?preset=three-phases&figure&motion=0');
  const page = await openWithStills(`${SCRIPT}<h2>Leases in C#<a href="#leases">#</a></h2>${figure}
    <details><summary>Solution</summary><h3>The answer</h3>${figure}</details><details open><summary>More</summary>${figure}</details>`, PROJECTOR);
  await page.goto(`${page.url()}#quorumscope-present=2.3`);
  await slide(page).locator('main[data-drawn="true"]').waitFor();
  assert.deepEqual([await heading(page), await page.locator('dialog .bar span').textContent()], ['Leases in C#', '2 / 2']);
  assert.deepEqual([place(page), new URL(page.url()).hash], ['2.3', '']);
  await turn(page, 'Escape', null);
});

test('after a question, the address keeps the step at which it was asked', async () => {
  const page = await present(START + twoFigures);
  await turn(page, 'PageDown', '1.2');
  const before = await sentence(slide(page));
  await slide(page).getByRole('switch').click();
  await slide(page).getByRole('button', { name: 'Reset' }).waitFor();
  await page.keyboard.press('PageDown');
  await becomes(() => slide(page).locator('.steps .past').count(), 3);
  await page.reload();
  await becomes(() => sentence(slide(page)), before);
});

const withPositions = `<h2>Scaling</h2>${linked('{page}?preset=scaling&figure=n:1..5&then=n:2,n:3&motion=0')}${twoFigures}`;
const servers = (page) => slide(page).getByRole('slider', { name: 'Servers' }).inputValue();

test('Page Down moves the control of a figure, and the address keeps that position', async () => {
  const page = await present(START + withPositions);
  const last = await stepCount(page);
  assert.equal(await slide(page).locator('.steps .position').count(), 2);
  await hammer(page, Array(last - 1).fill('PageDown'));
  await becomes(() => place(page), `1.${last}`);
  assert.equal(await servers(page), '3');
  await slide(page).locator('.moved').getByRole('slider', { name: 'Servers' }).waitFor();
  await slide(page).locator('.was').getByText(/\d/).waitFor();
  const result = await sentence(slide(page));
  await page.reload();
  await becomes(() => sentence(slide(page)), result);
  assert.equal(place(page), `1.${last}`);
  await turn(page, 'PageDown', '2.1');
  await turn(page, 'PageUp', `1.${last}`);
  await turn(page, 'PageUp', `1.${last - 1}`);
  assert.equal(await servers(page), '2');
  await turn(page, 'PageUp', `1.${last - 2}`);
  assert.equal(await servers(page), '1');
});

test('a figure that cannot load at a further position returns to it with the network', async () => {
  const page = await openWithStills(SCRIPT + withPositions, { ...PROJECTOR, serviceWorkers: 'block' });
  let isDown = true;
  await page.route(/\.wasm$/, (route) => (isDown ? route.abort() : route.continue()));
  await page.goto(`${page.url()}?quorumscope-present=1.5`);
  await page.locator('dialog .still:not([hidden])').getByText('The picture shows the run before the figure changes it.').waitFor();
  assert.equal(place(page), '1.5');
  isDown = false;
  await page.context().setOffline(true);
  await page.context().setOffline(false);
  await slide(page).locator('main[data-drawn="true"]').waitFor();
  assert.deepEqual([await servers(page), place(page)], ['3', '1.5']);
  // The browser logs the downloads that have failed.
  page.problems.length = 0;
});

test('the sentence grows with the window, and a finger turns the steps on a phone', async () => {
  const page = await present(`<a href="?quorumscope-present">Present</a>${twoFigures}`, { width: 390, height: 844, touch: true });
  await page.getByRole('button', { name: 'Next step' }).tap();
  await becomes(() => place(page), '1.2');
  for (const [width, height] of [[1920, 1080], [3840, 2160], [1280, 1024]]) {
    await page.setViewportSize({ width, height });
    const size = () => slide(page).locator('.sentence').evaluate((band) => parseFloat(getComputedStyle(band).fontSize));
    await becomes(async () => await size() >= height / 30 && await size() < height / 20, true, `${width}x${height}`);
  }
});

test('unasked, and in a slide deck, the script adds nothing', async () => {
  const page = await openWithStills(`${SCRIPT}<div class="reveal">${twoFigures}</div><iframe title="Plain" src="{page}?figure"></iframe>`);
  await page.goto(`${page.url()}?quorumscope-present`);
  await page.locator('quorumscope-run iframe').first().waitFor();
  assert.equal(await page.locator('dialog').count(), 0);
  const notes = await openWithStills(SCRIPT + twoFigures);
  await notes.locator('quorumscope-run iframe').first().waitFor();
  await notes.keyboard.press('PageDown');
  assert.deepEqual([await notes.locator('dialog').count(), new URL(notes.url()).search], [0, '']);
});

test('the primer has the button', async () => {
  const page = await openPage({ path: 'primer/de/', started: false, ...PROJECTOR });
  await page.getByRole('link', { name: 'Präsentieren' }).click();
  await slide(page).locator('main[data-drawn="true"]').waitFor();
  assert.equal(await heading(page), await page.locator('h1').textContent());
  await page.getByRole('button', { name: 'Schließen' }).click();
  await becomes(() => place(page), null);
});

test('the page presents its run, and Escape returns to the moment on show', async () => {
  const page = await openPage({ path: '?preset=without-commit&autoplay=0&motion=0', ...PROJECTOR });
  const frame = page.frameLocator('dialog.presentation iframe');
  const clock = () => page.locator('.clock b').innerText();
  const start = await clock();
  for (const presses of [0, 2]) {
    await command(page, 'Present as slides');
    await frame.locator('main[data-drawn="true"]').waitFor();
    await accessible(page, 'dialog.presentation');
    for (let press = 1; press <= presses; press += 1) {
      await page.keyboard.press('PageDown');
      await becomes(() => frame.locator('.steps .past').count(), press + 1);
    }
    const moment = new URL(await frame.getByRole('link', { name: /Open/ }).getAttribute('href')).searchParams.get('t');
    await page.keyboard.press('Escape');
    await page.locator('dialog.presentation').waitFor({ state: 'hidden' });
    await becomes(clock, presses ? `${(moment * 1000).toFixed(1)} ms` : start);
  }
});

test('the page passes on the presses that come before its figure has loaded', async () => {
  const page = await openPage({ path: '?preset=three-phases&autoplay=0&motion=0', ...PROJECTOR });
  const { promise: released, resolve: release } = Promise.withResolvers();
  await page.route(/present=/, (route) => released.then(() => route.continue()));
  await withoutWaiting(page, async () => {
    await command(page, 'Present as slides');
    await page.locator('dialog.presentation iframe').waitFor();
    for (const key of ['PageDown', 'ArrowRight']) await page.keyboard.press(key);
  });
  release();
  const frame = page.frameLocator('dialog.presentation iframe');
  await frame.locator('main[data-drawn="true"]').waitFor();
  await becomes(() => frame.locator('.steps .past').count(), 3);
});
