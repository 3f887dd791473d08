// A program against Byzantine servers: n, f and the behaviour, the traitor's file, and the search.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { accessible, becomes, openPage, scenarioOf } from './harness.mjs';
import { button, linkTo } from './scenarios.mjs';

/** Consensus by asking the first server. */
const TRUSTING = `const node = require("quorumscope");
let chosen;
node.on("choose", (msg) => node.reply(msg, { value: (chosen ??= msg.body.value) }));
node.on("propose", async (msg) => {
  const ask = () => node.rpc("n0", { type: "choose", value: msg.body.value }, 200).catch(ask);
  node.reply(msg, { value: (await ask()).value });
});`;

const editor = (page) => page.getByRole('textbox', { name: 'Program' });
const verdict = (page) => page.locator('.verdict').first().textContent();

async function open() {
  const path = linkTo({
    protocol: 'own', nodes: 4, code: TRUSTING, until_ms: 2000,
    settings: { tolerates: 'byzantine' }, workload: { type: 'consensus' },
  });
  const page = await openPage({ path, calm: true });
  await editor(page).waitFor();
  return page;
}

async function toEnd(page) {
  await button(page, 'Run').press('End');
  await page.locator('.main[data-ended=true]').waitFor({ state: 'attached' });
}

test('f adds a traitor, whose own program appears in the editor and must attack', async () => {
  const page = await open();
  const f = page.locator('.primary-settings').getByRole('textbox', { name: 'Traitors, f' });
  await f.fill('1');
  await f.press('Enter');
  await scenarioOf(page, (it) => it.script?.[0]?.behaviour === 'two-faced');
  await toEnd(page);
  await becomes(async () => (await verdict(page)).startsWith('Agreement violated'), true);
  await page.locator('.primary-settings select').selectOption('program');
  await page.locator('.lab').getByText('traitor.js', { exact: true }).click();
  await page.locator('.cm-line', { hasText: 'node.intercept' }).waitFor();
  await editor(page).press('ControlOrMeta+a');
  await page.keyboard.insertText('require("./main.js");');
  await page.getByText('Not run yet').waitFor();
  await button(page, 'Run').click();
  await scenarioOf(page, (it) => it.code.files?.['traitor.js'] === 'require("./main.js");');
  await toEnd(page);
  await becomes(() => verdict(page), 'Faults had no effect');
  assert.match(await page.locator('.lab-idle').textContent(), /^n0 .*something else than the main file/);
  await accessible(page);
});

test('the search finds the traitor that breaks a trusting program', async () => {
  const page = await open();
  await button(page, 'Find a counterexample').click();
  await page.locator('.lab-violation').first().waitFor({ timeout: 60_000 });
  const { script } = await scenarioOf(page, (it) => it.script?.length > 0);
  assert.deepEqual(script.map((it) => [it.do, it.node]), [['corrupt', 0]]);
});
