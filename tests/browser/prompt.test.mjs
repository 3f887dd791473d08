// The traitor's prompt and the opening caption say only what is true of the run.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { deflateRawSync } from 'node:zlib';
import { openPage, scenarioOf } from './harness.mjs';

const link = (query, scenario) =>
  `?${query}#s=1.${deflateRawSync(JSON.stringify({ version: 1, ...scenario })).toString('base64url')}`;

test('the prompt is in plain words, leaves the chart its height, and closes when the run ends', async () => {
  const scenario = { protocol: 'generals', script: [{ do: 'corrupt', node: 3, behaviour: 'puppet' }] };
  const page = await openPage({ path: link('autoplay=1&speed=400', scenario) });
  const prompt = page.locator('.puppet');
  await prompt.locator('.odds').waitFor();
  const text = await prompt.textContent();
  assert.match(text, /the order relayed by general 3/);
  assert.match(text, /violated\. Or press play/);
  assert.ok((await page.locator('.deck .body').boundingBox()).height >= 120);
  await page.getByRole('button', { name: 'Play', exact: true }).click();
  await prompt.waitFor({ state: 'hidden' });
});

test('a tap on the stage changes what one recipient gets, and a stage without room leaves the buttons to the prompt', async () => {
  for (const [query, where] of [['n=4', '.stage'], ['n=40', '.puppet'], ['n=4&hide=stage', '.puppet']]) {
    const page = await openPage({ path: `?f=1&behaviour=puppet&autoplay=1&speed=400&${query}`, width: 390, height: 844, touch: true });
    const message = page.locator(`${where} [data-to=R2] button`);
    await message.tap();
    assert.equal(await message.innerText(), 'nothing');
    await page.getByRole('button', { name: 'Send', exact: true }).tap();
    const { script } = await scenarioOf(page, (it) => it.script.length > 1);
    assert.deepEqual(script.filter((it) => it.choice === 'withhold').map((it) => it.to), [2], query);
  }
});

test('a request is announced only in a run that has one', async () => {
  for (const [action, caption] of [
    [{ do: 'crash', node: 0 }, 'Press play.'],
    [{ do: 'write' }, 'Press play: a client is about to send a request.'],
  ]) {
    const scenario = { protocol: 'store', workload: { requests: 0 }, script: [{ at_ms: 100, ...action }] };
    const page = await openPage({ path: link('autoplay=0', scenario) });
    await page.locator('.caption').getByText(caption, { exact: true }).waitFor();
  }
});
