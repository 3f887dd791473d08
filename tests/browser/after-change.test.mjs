// After a change, the page says what a slider did, and keeps the focus.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { accessible, becomes, openPage, shot } from './harness.mjs';
import { recordSpeech } from './visitors-checks.mjs';

const FRAME = '&embed=1&view=stage,overview';

for (const [query, width, height] of [['', 1280, 800], ['', 390, 844], [FRAME, 640, 400], [FRAME, 358, 400]]) {
  test(`at ${width} px, the rest says what a slider changed, and the sliders stay in place`, async () => {
    const page = await openPage({ path: `?latency=40&autoplay=1${query}`, width, height });
    await page.evaluate(recordSpeech);
    const line = page.locator('.what-changed');
    for (const [index, value, expected] of [
      [0, '7', 'Messages until first response: 92, was 29'],
      [2, '20', 'First response time: 100 ms, was 200 ms'],
    ]) {
      const field = page.locator('.primary-settings .number input').nth(index);
      await field.fill(value);
      await field.press('Enter');
      await line.waitFor({ state: 'detached' });
      const steady = width === 390 ? [field, page.locator('.stage')] : [field];
      const places = () => Promise.all(steady.map((it) => it.boundingBox()));
      const before = await places();
      assert.match(await line.innerText(), new RegExp(expected));
      assert.ok((await page.evaluate(() => globalThis.spoken)).includes(await line.textContent()), 'the line is announced');
      assert.deepEqual(await places(), before);
      assert.ok(await field.evaluate((it) => it === document.activeElement), 'the field keeps the focus');
      const box = await line.boundingBox();
      assert.ok(box.y + box.height <= height);
    }
    await shot(page, `what-changed-${width}`);

    // The ending of a lie has its own comparison, and no second one.
    const traitors = page.locator('.primary-settings .number input').nth(1);
    await traitors.fill('1');
    await traitors.press('Enter');
    await line.waitFor({ state: 'detached' });
    const before = await traitors.boundingBox();
    const ending = page.locator('.caption', { hasText: /7 replicas tolerate 2 traitors.+ instead of / });
    await ending.waitFor({ timeout: 45_000 });
    const box = await ending.boundingBox();
    assert.ok(box.y + box.height <= height);
    assert.deepEqual(await traitors.boundingBox(), before);
    assert.equal(await line.count(), 0);
    await accessible(page);
  });
}

test('an experiment that leaves the list gives the focus to the list', async () => {
  const page = await openPage({ path: '', calm: true });
  const focused = () => page.evaluate(() => document.activeElement.className);
  for (const name of ['Crash the primary', 'Undo', 'Let the primary lie', 'Undo', 'Add too many traitors']) {
    await page.locator('.experiments').getByRole('button', { name }).press('Enter');
    await becomes(focused, 'experiments');
  }
});

test('the focus passes over a place that refuses it', async () => {
  const page = await openPage({ path: '?autoplay=0&colour=red', calm: true });
  await page.locator('.phase-bar .verdict').evaluate((verdict) => (verdict.inert = true));
  await page.locator('.notices').getByRole('button', { name: 'Close' }).press('Enter');
  await becomes(() => page.evaluate(() => document.activeElement.localName), 'main');
});
