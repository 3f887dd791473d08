// A lesson's evidence: figures, counts and intervals, and the order of compared runs.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { accessible, fitsSideways, openPage } from './harness.mjs';
import { fragment } from './lessons.mjs';

const LESSON = `# Cost

## Seven replicas

How many PREPARE messages does the first request take?

~~~run seven
label: Seven
nodes: 7
latency: { model: constant, ms: 10 }
~~~

~~~run
label: Four
before: true
like: seven
nodes: 4
~~~

~~~task
answer: count(delivered(kind = prepare, sequence = 1))
terms: quorum
start_view: stage
show:
  - label: <b>Prepares</b>
    count: sent(kind = prepare, sequence = 1)
  - label: Latency
    from: request
    to: response
~~~
`;

async function answered(options) {
  const page = await openPage({ path: fragment(LESSON), calm: true, ...options });
  await page.getByRole('group', { name: 'Definitions' }).getByText('Quorum', { exact: true }).waitFor();
  assert.equal(await page.locator('.exhibits').count(), 0);
  await page.getByLabel('Your answer').fill('36');
  await page.keyboard.press('Enter');
  await page.locator('.reply.good').waitFor();
  return page;
}

for (const [device, options] of [['desktop', {}], ['phone', { width: 390, height: 844, touch: true, dark: true }]]) {
  test(`on a ${device}, the answer brings the evidence of each run, the earlier state first`, async () => {
    const page = await answered(options);
    const evidence = page.getByRole('group', { name: 'Evidence from the run' });
    assert.deepEqual(await evidence.locator('dd').allTextContents(), ['9', '50 ms', '36', '50 ms']);
    assert.equal(await evidence.locator('dt').first().innerText(), '<b>Prepares</b>');
    for (const pair of [['.stage.beside', '.stage:not(.beside)'], ['.chart.second', '.spacetime']]) {
      const [before, after] = await Promise.all(pair.map((selector) => page.locator(selector).boundingBox()));
      assert.ok(before.x + before.y < after.x + after.y, pair[0]);
    }
    await fitsSideways(page);
    await accessible(page);
  });
}

test('on a phone, both stages and the verdict are on the screen after the answer', async () => {
  const page = await answered({ width: 390, height: 844, touch: true });
  await page.waitForFunction(() => ['.stages', '.reply > p'].every((selector) => {
    const { top, bottom } = document.querySelector(selector).getBoundingClientRect();
    return top > -1 && bottom <= globalThis.innerHeight;
  }));
});

test('the diagram fits the evidence, which goes away when the run is changed', async () => {
  const page = await answered();
  await page.getByRole('img', { name: /^Space-time diagram from 0\.000 to 5\d\./ }).waitFor();
  await page.getByRole('button', { name: /^Replica 1/ }).click({ button: 'right' });
  await page.getByRole('menuitem', { name: /^Crash/ }).click();
  assert.equal(await page.locator('.exhibits').count(), 0);
});
