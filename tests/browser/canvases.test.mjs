// A canvas shows its present input, or nothing, whatever the way to the screen was.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { showBelow } from './controls.mjs';
import { becomes, closePage, openPage } from './harness.mjs';

const button = (page, name) => page.getByRole('button', { name, exact: true });

/** For each displayed canvas: its name, its description, and whether it has ink. */
const canvases = (page) => page.locator('canvas:visible').evaluateAll((all) => JSON.stringify(all.map((it) => [
  it.dataset.picture,
  it.getAttribute('aria-label'),
  it.getContext('2d').getImageData(0, 0, it.width, it.height).data.some(Boolean),
])));

/** Marks the canvases that are no longer observed. One that was out of view then never learns better. */
const markUnobserved = (page) => page.evaluate(() => {
  const { prototype } = IntersectionObserver;
  for (const name of ['observe', 'unobserve']) {
    const original = prototype[name];
    prototype[name] = function mark(target) {
      target.toggleAttribute('data-unobserved', name === 'unobserve');
      original.call(this, target);
    };
  }
});

/** Answers the open step if it is a question, and goes on to the next. */
async function answerAndContinue(page) {
  if (await button(page, 'Submit answer').isVisible()) {
    const number = page.locator('#number-answer');
    await (await number.isVisible() ? number.fill('1') : page.getByRole('radio').first().check());
    await button(page, 'Submit answer').click();
    await page.locator('.reply:is(.good, .bad)').waitFor();
    assert.equal(await page.locator('[data-unobserved]').count(), 0);
  }
  await button(page, 'Continue').or(button(page, 'Skip')).click();
}

test('after answering, each step has the canvases that its address gives', async () => {
  const page = await openPage({ path: '?chapter=it-stops&step=1', calm: true });
  await button(page, 'Submit answer').waitFor();
  await markUnobserved(page);
  for (let step = 2; step <= 7; step += 1) {
    await answerAndContinue(page);
    const direct = await openPage({ path: `?chapter=it-stops&step=${step}`, calm: true });
    const isSame = async () => await canvases(page) === await canvases(direct);
    await becomes(isSame, true, `step ${step}: ${await canvases(page)} against ${await canvases(direct)}`);
    await closePage(direct);
    assert.equal(await page.locator('[data-unobserved]').count(), 0, `step ${step}`);
    if (step === 3) {
      // Step 1 has drawn this chart, which the open question withholds.
      await showBelow(page, 'Terms');
      await becomes(async () => (await canvases(page)).includes('["chart",null,false]'), true);
    }
  }
  await button(page, 'Explore').click();
  const pixels = () => page.locator('canvas[data-picture=diagram]').evaluate((it) => it.toDataURL());
  // A resize repaints even a frozen canvas once.
  for (const tenth of ['2', '5', '8']) {
    const before = await pixels();
    await page.keyboard.press(tenth);
    await becomes(async () => await pixels() === before, false, 'the diagram follows the clock');
  }
});
