// The reason for a run's outcome: below the stage, on a phone, in a frame and in a lesson.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { showBelow } from './controls.mjs';
import { accessible, fitsSideways, inEachFont, openPage } from './harness.mjs';
import { linkTo } from './scenarios.mjs';

const FORK = '?n=4&f=2&behaviour=two-faced&autoplay=0';
const PHONE = { width: 390, height: 844, touch: true };
const button = (page, name) => page.getByRole('button', { name, exact: true });
const kind = (page) => page.locator('.explanation').getAttribute('data-outcome');
const overflow = (page) => page.locator('.explanation').evaluate((it) => [it.scrollWidth - it.clientWidth, it.scrollHeight - it.clientHeight]);

test('a violation shows its two quorums, and the next step is the same attack within the bound', async () => {
  const page = await openPage({ path: `${FORK}&t=0.3`, calm: true });
  assert.equal(await kind(page), 'violated');
  assert.deepEqual(await page.locator('.tally thead .marked').allTextContents(), ['R0 traitor', 'R1 traitor']);
  assert.equal(await page.locator('.tally tbody .cast:not(.none)').count(), 6);
  assert.deepEqual(await overflow(page), [0, 0]);
  await accessible(page, '.explanation');
  await button(page, 'The same attack with n = 7').click();
  assert.equal(await kind(page), 'tolerated');
  await showBelow(page, 'Space-time diagram');
  assert.equal(await page.locator('.explanation').count(), 0);
});

test('on a phone, the verdict leads to the reason, which fits for a hundred replicas', inEachFont(async () => {
  const page = await openPage({ ...PHONE, path: '?n=100&f=34&autoplay=0', calm: true });
  await page.locator('.phase-bar .verdict').tap();
  await page.locator('.explanation:focus').waitFor();
  assert.match(await page.locator('#why-says').innerText(), /^Only 66 of 100 replicas answer, but a quorum needs 67\./);
  assert.deepEqual(await overflow(page), [0, 0]);
  await fitsSideways(page);
  await accessible(page);
}));

test('after a partition has healed, the row of voters says that it shows an earlier moment', async () => {
  const page = await openPage({ path: '?preset=cut-off-minority&autoplay=0', calm: true });
  await page.keyboard.press('End');
  await page.locator('.roll .boxes .unreachable').waitFor();
  assert.equal(await page.locator('.roll figcaption').innerText(), 'At the worst moment');
});

test('a long name of a voter keeps its beginning, and ends in an ellipsis', async () => {
  const script = [0, 1].map((node) => ({ at_ms: 0, do: 'crash', node }));
  const page = await openPage({ path: `?autoplay=0${linkTo({ names: ['Wolfeschlegel', 'Schwarzenberger'], script })}`, calm: true });
  await page.locator('.phase-bar .verdict').click();
  const box = await page.locator('.roll .boxes i', { hasText: 'Schwarzenberger' }).evaluate((element) => {
    const text = document.createRange();
    text.selectNodeContents(element);
    const { display, textOverflow } = getComputedStyle(element);
    return {
      isTooLong: element.scrollWidth > element.clientWidth,
      keepsBeginning: text.getBoundingClientRect().left >= element.getBoundingClientRect().left,
      display,
      textOverflow,
    };
  });
  assert.deepEqual(box, { isTooLong: true, keepsBeginning: true, display: 'block', textOverflow: 'ellipsis' });
});

test('in a frame, the reason covers the stage only on request', async () => {
  const page = await openPage({ width: 640, height: 400, path: `${FORK}&t=0.3&embed=1`, calm: true });
  assert.equal(await page.locator('.explanation:visible').count(), 0);
  await page.locator('.phase-bar .verdict').click();
  assert.equal(await kind(page), 'violated');
  assert.deepEqual(await overflow(page), [0, 0]);
  await button(page, 'Close the reason').click();
  assert.equal(await page.locator('.explanation:visible').count(), 0);
  assert.equal(await page.locator('.phase-bar .verdict:focus').count(), 1);
});

test('a lesson gives the reason once its question is answered, and no step that leaves its run', async () => {
  const page = await openPage({ path: '?chapter=generals&step=4', calm: true });
  assert.equal(await page.locator('button.verdict').count(), 0);
  await page.getByRole('radio').first().check();
  await button(page, 'Submit answer').click();
  await page.locator('.answer.right').waitFor();
  await page.keyboard.press('End');
  await page.locator('.phase-bar button.verdict').click();
  assert.match(await page.locator('.explanation').innerText(), /obeys/);
  assert.equal(await page.locator('.explanation .words button').count(), 0);
});

test('the latency slider marks where timeouts begin, and a run beyond it says so', async () => {
  const page = await openPage({ path: '?autoplay=0', calm: true });
  const setting = page.locator('.primary-settings > div', { has: page.locator('#mean-latency') });
  assert.equal(await setting.locator('.threshold').count(), 1);
  await page.locator('#mean-latency').fill('500');
  await setting.getByRole('status').getByText('Timeouts can expire above 125 ms.').waitFor();
  await page.locator('#mean-latency').blur();
  await page.keyboard.press('End');
  assert.equal(await kind(page), 'timeout-too-short');
  await accessible(page, '.explanation');
});

test('the timeline marks a cause, and the run without it plays beside this one, also from a link', async () => {
  const page = await openPage({ path: '?preset=every-copy-must-have-it&autoplay=0', calm: true });
  await page.locator('.phase-bar .verdict').click();
  assert.equal(await kind(page), 'requests-failed');
  assert.match(await page.locator('#why-says').innerText(), /^8 of 36 requests failed.*Replica 2 crashed at 1 s\./s);
  assert.equal(await page.locator('.scrub .tick.cause').count(), 1);
  await button(page, 'Compare without the cause').click();
  const linked = await openPage({ path: '?preset=every-copy-must-have-it&autoplay=0&beside=without:1,settings.w', calm: true });
  for (const it of [page, linked]) {
    await it.keyboard.press('End');
    await it.getByText('36 of 36 answered').first().waitFor();
    await it.locator('.stage:not(.beside) .verdict.stalled', { hasText: 'Requests failed' }).waitFor();
    // With R = 1, the default W gives quorums that need not intersect.
    await it.locator('.beside .verdict', { hasText: it === page ? ': holds' : 'Held, but not guaranteed' }).waitFor();
  }
});

test('a small screen shows the whole reason', async () => {
  const page = await openPage({ width: 1024, height: 768, path: `${FORK}&t=0.3`, calm: true });
  const box = await page.locator('.explanation').boundingBox();
  assert.ok(box.y + box.height <= 768.5, JSON.stringify(box));
  assert.deepEqual(await overflow(page), [0, 0]);
});

test('an experiment rests on its deciding event, whose terms and symbols explain themselves', async () => {
  const page = await openPage({ path: '?autoplay=0' });
  await page.getByRole('button', { name: 'Let the primary lie' }).click();
  const reason = page.locator('.explanation[data-outcome="tolerated"]');
  await reason.waitFor({ timeout: 45_000 });
  assert.equal(await page.locator('.main').getAttribute('data-ended'), 'false');
  assert.deepEqual(await reason.locator('.request').allInnerTexts(), ['m1', 'm2']);

  const terms = reason.locator('.term');
  await terms.first().focus();
  await page.keyboard.press('ArrowRight');
  assert.ok(await terms.nth(1).evaluate((it) => it === document.activeElement));
  await page.keyboard.press('Shift+Tab');
  assert.equal(await reason.locator('.term:focus').count(), 0);

  // The crown is above the node, and the first line of its note is at its right.
  const node = await page.locator('.actor[data-node="0"]').boundingBox();
  await page.mouse.move(node.x + node.width / 2, node.y - 3);
  await page.getByRole('tooltip').getByText('Crown').waitFor();
  await page.mouse.move(node.x + node.width + 30, node.y + node.height / 2 - 18);
  await page.getByRole('tooltip').getByText('Byzantine failure').waitFor();
  await page.getByRole('button', { name: /all message types and symbols/i }).click();
  await page.locator('.phases .all').getByText('Only you, the observer').waitFor();
});
