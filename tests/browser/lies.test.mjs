// A message is made a lie from its menu: in the page and in a figure, by mouse, touch and keyboard.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { accessible, becomes, closePage, openPage, scenarioOf } from './harness.mjs';

const item = (page, name) => page.getByRole('menuitem', { name });
const FALSE_VOTE = 'A vote for something that nobody proposed';

/** Presses along the way from one replica to another, until a message's menu opens. */
async function pressMessage(page, press) {
  const [from, to] = await Promise.all([1, 3].map(async (id) => {
    const { x, y, width, height } = await page.locator(`.actor[data-node="${id}"]`).boundingBox();
    return [x + width / 2, y + height / 2];
  }));
  for (const part of [0.37, 0.42, 0.32]) {
    for (const aside of [-8, 0, 8]) {
      await press(from[0] + (to[0] - from[0]) * part, from[1] + (to[1] - from[1]) * part + aside);
      if (await page.getByRole('menu', { name: /^Actions: PREPARE/ }).count()) return;
      await page.keyboard.press('Escape');
    }
  }
  assert.fail('no message was hit');
}

test('a lie takes two clicks or taps, is in the link, and can be undone', async () => {
  for (const options of [{}, { width: 390, height: 844, touch: true }]) {
    const page = await openPage({ path: '?latency=40&t=0.1&autoplay=0', ...options });
    await pressMessage(page, (x, y) => (options.touch ? page.touchscreen.tap(x, y) : page.mouse.click(x, y)));
    await accessible(page, '.deeds');
    await page.getByRole('group', { name: 'Make it a lie' }).getByRole('menuitem', { name: FALSE_VOTE }).click();
    const { script } = await scenarioOf(page, (run) => run.script?.length > 0);
    assert.deepEqual(script.map((action) => [action.do, action.kinds, action.choice]), [['dictate', ['prepare'], 'other-digest']]);
    await page.getByRole('button', { name: new RegExp(`^Replica ${script[0].from},.*(traitor|Byzantine)`) }).waitFor();
    await page.keyboard.press('ControlOrMeta+z');
    await scenarioOf(page, (run) => !run.script);
    await closePage(page);
  }
});

test('in a figure, the keyboard makes a lie, and the sentence says what its recipient counted', async () => {
  const page = await openPage({ path: '?figure&preset=three-phases&motion=0', width: 640, height: 400 });
  await page.locator('main[data-drawn="true"]').waitFor();
  const sentence = async () => (await page.locator('.sentence p').innerText()).trim();
  const first = await sentence();
  await page.locator('.actor[data-node="1"]').press('Enter');
  await item(page, /^Messages/).press('Enter');
  await item(page, 'PREPARE 1, R1 → R3').press('Enter');
  await item(page, FALSE_VOTE).waitFor();
  await accessible(page, '.deeds');
  await item(page, FALSE_VOTE).press('Enter');
  await becomes(async () => /its own/.test(await sentence()), true);
  await page.getByRole('button', { name: 'Reset' }).click();
  await becomes(sentence, first);
});
