// The ways from the first screen to a topic.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { accessible, closePage, openPage, scenarioOf } from './harness.mjs';
import { LINE_START } from './keys.mjs';

const PHONE = { width: 390, height: 844, touch: true };
const topic = (page, name) => page.getByRole('navigation', { name: 'Topics' }).getByRole('button', { name });

test('each topic of the first screen opens its demo', async () => {
  for (const [name, demo] of [['Scaling', 'scaling'], ['Caching', 'caching'], ['Hadoop', 'parallelism']]) {
    const page = await openPage(PHONE);
    await topic(page, name).tap();
    const { settings } = await scenarioOf(page, (scenario) => scenario.settings?.demo);
    assert.equal(settings.demo, demo);
    await closePage(page);
  }
});

test('the list of systems begins with the reasons to distribute', async () => {
  const page = await openPage(PHONE);
  await page.locator('.system').tap();
  const delegation = page.locator('.demos').getByRole('button', { name: /^Delegation/ });
  await delegation.waitFor();
  await accessible(page, 'dialog[open]');
  await delegation.tap();
  const { settings } = await scenarioOf(page, (scenario) => scenario.settings?.demo);
  assert.equal(settings.demo, 'provider');
});

test('a text that is typed during playback is counted, and stays text', async () => {
  const page = await openPage({ path: '?preset=parallelism&autoplay=1' });
  const field = page.getByRole('textbox', { name: 'Input text' });
  await field.fill('<b>x</b> owl\n');
  await field.pressSequentially('owl owl', { delay: 100 });
  await field.blur();
  await scenarioOf(page, (scenario) => scenario.settings.text.includes('owl'));
  await page.getByRole('slider', { name: 'Instant' }).press('End');
  const stage = page.getByRole('img', { name: /owl 3/ });
  assert.ok((await stage.getAttribute('aria-label')).includes('<b>x</b> 1'));
});

test('a typed text takes effect after a pause, and typing goes on where it was', async () => {
  const page = await openPage({ path: '?preset=parallelism&autoplay=0' });
  const field = page.getByRole('textbox', { name: 'Input text' });
  await field.fill('owl fox');
  await field.press(LINE_START);
  await scenarioOf(page, (scenario) => scenario.settings.text === 'owl fox');
  await page.keyboard.type('elk ');
  await scenarioOf(page, (scenario) => scenario.settings.text === 'elk owl fox');
});

test('an iframe that has not played names its preset', async () => {
  const page = await openPage({ path: '?preset=crashed-primary&embed=1&autoplay=0' });
  await page.locator('.caption').getByText('The primary crashes', { exact: true }).waitFor();
});
