// Each instruction of the primer that names a click is followed in its own figure: by mouse, touch and keyboard.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { liveFigure } from './figures.mjs';
import { accessible, becomes, openPage } from './harness.mjs';

/** @import { FrameLocator, Locator, Page } from 'playwright-core' */

/**
 * How a reader presses things.
 * @typedef {object} Hand
 * @property {object} options those of `openPage`
 * @property {(target: Locator, options?: object) => Promise<void>} press
 * @property {boolean} [points] whether it can press a point of a canvas
 */

const SOURCE = readFileSync(new URL('../../primer/index.md', import.meta.url), 'utf8');
const NAMES_A_CLICK = /\b(click|tap|press|select)\b/i;

/** @type {Record<string, Hand>} */
const HANDS = {
  mouse: { options: {}, press: (target, options) => target.click(options), points: true },
  touch: { options: { width: 360, height: 740, touch: true }, press: (target, options) => target.tap(options), points: true },
  keyboard: { options: {}, press: (target) => target.press('Enter') },
};

/** @type {(figure: FrameLocator) => Promise<string>} */
const sentence = (figure) => figure.locator('.sentence:not(.pending) p').innerText();

/** @type {(figure: FrameLocator, pattern: RegExp) => Promise<void>} */
const says = (figure, pattern) => becomes(async () => pattern.test(await sentence(figure)), true, `the figure says ${pattern}`);

/** @type {(figure: FrameLocator, hand: Hand, index: number) => Promise<void>} */
async function goToStep(figure, hand, index) {
  const dots = figure.getByRole('slider', { name: 'Step' });
  if (hand.points) {
    const { width, height } = await dots.boundingBox();
    await hand.press(dots, { position: { x: width * (index + 0.5) / await figure.locator('.steps i').count(), y: height / 2 } });
  } else {
    for (const key of ['Home', ...Array(index).fill('ArrowRight')]) await dots.press(key);
  }
  await becomes(() => figure.locator('.steps .past').count(), index + 1);
}

/** @type {(figure: FrameLocator, hand: Hand) => Promise<void>} Opens the menu of a PREPARE in a space-time diagram. */
async function pressPrepare(figure, hand) {
  const lane = figure.getByRole('button', { name: 'Replica 2' });
  if (!hand.points) {
    await hand.press(lane);
    await hand.press(figure.getByRole('menuitem', { name: /^Messages/ }));
    await hand.press(figure.getByRole('menuitem', { name: /^PREPARE/ }).first());
    return;
  }
  const canvas = figure.getByRole('img', { name: /^Space-time diagram/ });
  const picture = await canvas.boundingBox();
  const y = (await lane.boundingBox()).y - picture.y;
  // The newest arrows are the PREPAREs, and to their right the picture is empty.
  for (let x = picture.width * 0.75; x > 0; x -= 20) {
    await hand.press(canvas, { position: { x, y } });
    if (await figure.locator('.deeds').count() > 0) break;
  }
}

/**
 * Each instruction, the figure that it is about, and how it is followed.
 * @type {[string, string, (figure: FrameLocator, hand: Hand, page: Page) => Promise<void>][]}
 */
const INSTRUCTIONS = [
  ['Press Play, or step along the dots, to see how its result comes about.', 'main > figure', async (figure, hand) => {
    const result = await sentence(figure);
    await goToStep(figure, hand, 0);
    assert.notEqual(await sentence(figure), result);
    await hand.press(figure.getByRole('button', { name: 'Play' }));
    await figure.locator('.steps .now + .position').waitFor();
    await becomes(() => sentence(figure), result);
  }],
  ['In a drawing of computers, select one to crash it.', 'main > figure', async (figure, hand) => {
    await hand.press(figure.locator('.actor[data-node="1"]'));
    await hand.press(figure.getByRole('menuitem', { name: 'Crash', exact: true }));
    await figure.locator('.actor[data-node="1"]').and(figure.getByLabel(/crashed/)).waitFor();
  }],
  ['Stop the figure in the prepare phase, click a PREPARE, and *Make it a lie*.', '#pbft-phases', async (figure, hand, page) => {
    const result = await sentence(figure);
    await goToStep(figure, hand, 2);
    await says(figure, /^PREPARE/);
    await pressPrepare(figure, hand);
    const menu = figure.getByRole('menu', { name: /^Actions: PREPARE/ });
    await menu.waitFor();
    await accessible(await (await page.locator('#pbft-phases iframe').elementHandle()).contentFrame(), '.deck');
    assert.match(await menu.textContent(), /Make it a lie/);
    await hand.press(menu.getByRole('menuitem', { name: /nobody proposed/ }));
    await figure.getByRole('button', { name: 'Reset' }).waitFor();
    await figure.locator('.steps i:last-of-type.past').waitFor();
    assert.notEqual(await sentence(figure), result);
  }],
];

test('the tests follow every instruction that names a click', () => {
  const sentences = SOURCE.split(/(?<=[.?])\s+|\n/).filter((text) => NAMES_A_CLICK.test(text));
  assert.deepEqual(sentences, INSTRUCTIONS.map(([text]) => text));
});

for (const [name, hand] of Object.entries(HANDS)) {
  test(`every instruction that names a click can be followed: ${name}`, async () => {
    const page = await openPage({ path: 'primer/', started: false, calm: true, ...hand.options });
    for (const [, selector, follow] of INSTRUCTIONS) {
      const figure = await liveFigure(page, selector);
      await figure.locator('main[data-drawn="true"]').waitFor();
      await follow(figure, hand, page);
    }
  });
}

test('a message can be clicked in the large type of a presentation', async () => {
  const page = await openPage({ path: '?preset=three-phases&figure&view=spacetime&present=3', width: 1600, height: 900, calm: true });
  const lane = await page.getByRole('button', { name: 'Replica 2' }).boundingBox();
  await page.mouse.click(60, lane.y + lane.height / 2);
  await page.getByRole('menu', { name: 'Actions: Replica 2' }).waitFor();
  await page.keyboard.press('Escape');
  await pressPrepare(page, HANDS.mouse);
  await page.getByRole('menu', { name: /^Actions: PREPARE/ }).waitFor();
});
