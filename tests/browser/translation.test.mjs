// Under the browser's "Translate this page", prose is translated, and the page stays true and running.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { becomes, closePage, hasStarted, idle, openPage } from './harness.mjs';
import { fragment } from './lessons.mjs';
import { imitateTranslation } from './translator.mjs';

/** @import { Page } from 'playwright-core' */

const PROSE = `.prose, .invitation, .screen :is(h1, h2, p.ballot), .screen-bar, .screen-controls, .chapters b,
  .lesson-page > h3, #chapter, .answer > span, .question .button, .reply > p:first-child`;
const LIVE = '.node, .tell, .caption, .transport, .phase-bar, .primary-settings, .exhibits, .math-inline';

/** @type {(page: Page, name: string | RegExp) => Promise<void>} */
const press = (page, name) => page.getByRole('button', { name, exact: true }).click();

/**
 * Fails if prose is not translated, or if a live value is.
 * @param {Page} page
 */
async function translatesOnlyProse(page) {
  const wrong = await page.evaluate(([prose, live]) => {
    const hasText = (it) => [...it.childNodes].some((node) => node instanceof Text && node.data.trim());
    const missed = document.querySelectorAll(`:is(${prose}, :is(${prose}) *):not(font, code, math *)`);
    return [...missed, ...document.querySelectorAll(`:is(${live}) font`)].filter(hasText).map((it) => it.outerHTML);
  }, [PROSE, LIVE]);
  assert.deepEqual(wrong, []);
}

/**
 * Makes a journey without and with translation. At each `look`, the page must read the same.
 * @param {object} options those of `openPage`
 * @param {(page: Page, look: () => Promise<void>) => Promise<void>} journey
 */
async function readsTheSame(options, journey) {
  const read = (page) => idle(page).then(() => page.locator('#page').innerText());
  const [original, texts] = [await openPage({ calm: true, ...options }), []];
  await journey(original, async () => { texts.push(await read(original)); });
  await closePage(original);
  const page = await openPage({ calm: true, ...options });
  await imitateTranslation(page);
  await journey(page, async () => {
    await becomes(() => read(page), texts.shift());
    await translatesOnlyProse(page);
  });
}

test('the bare page is translated while it loads, plays on, and opens the tour and the course', async () => {
  const page = await openPage();
  await imitateTranslation(page);
  await page.reload();
  await hasStarted(page);
  assert.ok(await page.evaluate(() => document.body.translate), 'the document as a whole does not refuse translation');
  await page.getByRole('button', { name: /^Replica 1.*executed m1/ }).waitFor();
  await translatesOnlyProse(page);
  await press(page, 'Take the tour');
  await press(page, 'Pay');
  await page.getByText('The server has recorded your payment').waitFor();
  await press(page, 'Skip');
  await press(page, 'Course');
  await page.locator('.chapters').first().waitFor();
  await translatesOnlyProse(page);
  await press(page, /Raft consensus/);
  await page.locator('.lesson .dots').waitFor();
});

test('the slider frame shows the true bound and reason', async () => {
  const path = '?embed=1&view=stage,overview&n=4&f=1&behaviour=two-faced';
  await readsTheSame({ path, width: 640, height: 400 }, async (page, look) => {
    for (const [key, verdict] of [['ArrowRight', '.bad'], ['ArrowLeft', ':not(.bad)']]) {
      await page.getByRole('slider', { name: /Traitors/ }).press(key);
      await page.locator(`.caption${verdict}`).getByText('Why?').waitFor();
      await look();
    }
  });
});

test('every screen of the tour reads the same after each button', () => readsTheSame({ path: '?tour' }, async (page, look) => {
  const choices = page.locator('.screen-controls [role=group] button');
  for (let left = await page.locator('.screen-bar li').count(); left > 0; left -= 1) {
    await page.locator('.screen[data-state=open] .node').first().waitFor();
    await look();
    if (await page.locator('.tell').count()) await page.locator('.tell').last().click();
    const solution = await choices.filter({ hasText: /^[75]$/ }).all();
    for (const choice of [...await choices.all(), ...solution]) {
      await choice.click();
      await page.locator('.screen[data-state=result]').waitFor();
      await look();
    }
    await page.locator('.onward').click();
  }
  await page.locator('.transport').waitFor();
}));

/**
 * Answers the open step, if it asks a question: once wrongly and once rightly.
 * @param {Page} page
 * @param {() => Promise<void>} look
 */
async function answerTwice(page, look) {
  const [options, number, words] = ['label.answer', '#number-answer', '.question textarea'].map((it) => page.locator(it));
  const submit = async (reply) => {
    await page.locator('.question [type=submit]').click();
    await page.locator(`.reply${reply}`).waitFor();
    await look();
  };
  if (await options.count()) {
    await options.first().click();
    await submit(':is(.good, .bad)');
    const right = await options.evaluateAll((all) => all.findIndex((it) => it.matches('.right')));
    await press(page, 'Restart step');
    await options.nth(right || 1).click();
    await submit(right ? '.good' : '.bad');
  } else if (await number.count()) {
    await number.fill('999');
    await submit('.bad');
    const [right] = /\d+/.exec(await page.locator('.reply').innerText());
    await press(page, 'Restart step');
    await number.fill(right);
    await submit('.good');
  } else if (await words.count()) {
    await words.fill('Quorums overlap.');
    await submit('');
  }
}

test('a chapter reads the same after wrong and right answers', () => readsTheSame({ path: '?chapter=pbft&step=1' }, async (page, look) => {
  await page.locator('.asks').waitFor();
  while (await page.locator('.asks').count()) {
    await look();
    await answerTwice(page, look);
    await page.locator('.lesson .onward button').last().click();
  }
  await page.getByRole('heading', { name: 'Questions to review' }).waitFor();
  await look();
  await press(page, 'Introduction');
  await look();
  await page.locator('.lesson .term').first().hover();
  await page.locator('.gloss').waitFor();
  await look();
  await page.locator('.lesson .term').first().click();
  await page.getByRole('dialog').waitFor();
  assert.match(page.url(), /chapter=/, 'a term opens in place');
}));

test('a formula is left as it is', async () => {
  await readsTheSame({ path: fragment('# Mine\n\n## Bound\n\nWhy is $n > 3f$ needed?\n\n```task\nanswer: own words\n```') }, async (page, look) => {
    await page.locator('.prose math').waitFor();
    await look();
  });
});
