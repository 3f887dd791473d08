// Removed rules: their field, the mark of a broken protocol, challenges, and lessons that use one.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { command, openPanel } from './controls.mjs';
import { accessible, becomes, closePage, fitsSideways, openPage, scenarioOf } from './harness.mjs';
import { fragment } from './lessons.mjs';
import { button, linkTo } from './scenarios.mjs';

const TRUNCATES = { protocol: 'raft', settings: { broken: 'beat-truncates' } };
const TITLE = 'Truncate the log on every AppendEntries';
const RULE = 'Truncation only on conflict';

const LESSON = `---
lesson: 1
id: quorums
title: Why quorums?
---

## Break it {#break}

This store waits for all replicas instead of a quorum. Make it unavailable.

\`\`\`run
protocol: store
settings: { broken: all-or-nothing }
\`\`\`

\`\`\`task
goal: violated(available)
allow: script
\`\`\`
`;

const banner = (page) => page.getByRole('region', { name: 'Broken protocol' });
const standing = (page, text) => page.locator('.challenge', { hasText: text }).waitFor();
const reply = (page, text) => page.locator('.reply', { hasText: text }).waitFor();

async function crash(page, node) {
  await page.keyboard.press('Escape');
  await page.locator('.actors .actor').nth(node).click({ button: 'right' });
  await page.getByRole('menuitem', { name: /^Crash/ }).click();
}

async function challenge(rule) {
  const page = await openPage({ path: linkTo({ protocol: 'store' }), calm: true });
  await command(page, 'Break a rule');
  await page.getByLabel('Rule to remove').selectOption(rule);
  await page.getByRole('tab', { name: 'Try it yourself' }).click();
  await button(page, 'Start the challenge').click();
  await standing(page, 'Challenge: violate');
  return page;
}

test('the form removes a rule by its title, describes it, and one click restores it', async () => {
  const page = await openPage({ path: linkTo({ protocol: 'raft' }), calm: true });
  await openPanel(page, 'Settings');
  const field = page.getByLabel('Removed rule', { exact: true });
  assert.equal(await field.locator(':checked').innerText(), 'None');
  assert.equal(await banner(page).count(), 0);
  await field.selectOption({ label: RULE });
  await scenarioOf(page, ({ settings }) => settings?.broken === 'beat-truncates');
  await banner(page).getByText(TITLE).waitFor();
  assert.match(await page.locator('.removed-rule .warning').innerText(), /The removed rule: .+Source: .+Public bug: /s);
  assert.match(await page.locator('.removed-rule .warning a').getAttribute('href'), /^https:/);
  assert.match(await page.locator('.stage .figures').textContent(), /^Broken protocol · Raft/);
  await accessible(page);
  await button(page, 'Restore the rule').click();
  await scenarioOf(page, ({ settings }) => !settings);
  await banner(page).waitFor({ state: 'detached' });
  assert.equal(await field.inputValue(), 'none');
});

test('the mark shows on a phone and in frames; read-only pages and exercises cannot restore the rule', async () => {
  const cases = [
    ['', { width: 390, height: 844, touch: true }, true, 1],
    ['?embed=1', { width: 640, height: 400 }, true, 1],
    ['?editable=0', {}, true, 0],
    ['?reveal=0', {}, false, 0],
  ];
  for (const [query, size, isNamed, buttons] of cases) {
    const page = await openPage({ path: query + linkTo(TRUNCATES), calm: true, ...size });
    await banner(page).waitFor();
    assert.equal((await page.locator('body').textContent()).includes(TITLE), isNamed, query);
    assert.equal(await button(page, 'Restore the rule').count(), buttons, query);
    await fitsSideways(page);
    await closePage(page);
  }
});

test('side by side, only the broken run is marked', async () => {
  const page = await openPage({ path: `?beside=broken:beat-truncates${linkTo({ protocol: 'raft' })}`, calm: true });
  await page.getByRole('img', { name: 'Broken protocol. Removed rule: Truncation only on conflict' }).waitFor();
  assert.equal(await banner(page).count(), 0);
});

test('a challenge is missed, then won by hand', async () => {
  const page = await challenge('all-or-nothing');
  await page.locator('#challenge:focus').waitFor();
  await button(page, 'Hint').click();
  await standing(page, 'Crash one replica at the very start');
  await command(page, 'To the end', 'playback-options');
  await standing(page, 'did not violate Availability');
  await page.keyboard.press('Home');
  await standing(page, 'Challenge: violate');
  await crash(page, 0);
  await command(page, 'To the end', 'playback-options');
  await standing(page, /You broke it: this run violates Availability at .+ The correct protocol survives/);
  await accessible(page);
  await button(page, 'End the challenge').click();
  await button(page, 'Try to break it').waitFor();
});

test('a violation does not count if the correct protocol has it too', async () => {
  const page = await challenge('too-few');
  const settings = { broken: 'too-few', r: 1, w: 2, ask: 'exact' };
  const link = linkTo({ protocol: 'store', clients: 4, settings, workload: { requests: 20, gap_ms: 50 } });
  await page.evaluate((hash) => { location.hash = hash; }, link);
  await becomes(() => page.locator('.actors .actor').count(), 7);
  await command(page, 'To the end', 'playback-options');
  await standing(page, 'This does not count: the correct protocol also violates No stale reads');
});

test('a violation without a fault is not credited to the user', async () => {
  const page = await openPage({ path: linkTo(TRUNCATES), calm: true });
  await button(page, 'Try to break it').click();
  await page.locator('#challenge:focus').waitFor();
  await command(page, 'To the end', 'playback-options');
  await standing(page, 'No fault is needed');
});

test('a stored counterexample plays up to the step at which the rule would act', async () => {
  const page = await openPage({ path: '?protocol=store&autoplay=0' });
  await command(page, 'Break a rule');
  await page.getByLabel('Rule to remove').selectOption('too-few');
  await page.getByText('A stored counterexample to No stale reads').waitFor();
  await accessible(page, 'dialog[open]');
  await button(page, 'Watch this run').click();
  await page.getByText('This is a stored run.').waitFor();
  await page.locator('.commentary [aria-current]', { hasText: 'acks from only 1 of 3 replicas' }).waitFor();
  await button(page, 'Play').waitFor();
  await page.locator('.chip.selected').waitFor();
  assert.equal(await page.locator('.violation').isVisible(), false);
});

test('one click puts the same script with the rule beside it, on a phone', async () => {
  const page = await openPage({ path: linkTo(TRUNCATES), calm: true, width: 390, height: 844, touch: true });
  await command(page, 'Break a rule');
  await page.locator('.finder .omission').waitFor();
  await fitsSideways(page);
  await button(page, 'Compare with the rule').click();
  const second = page.getByRole('region', { name: 'The second run' });
  await second.getByText('With all rules').waitFor();
  await page.locator('.sums .violation').waitFor();
  assert.equal(await second.locator('.violation').count(), 0);
  await button(banner(page), 'Compare with the rule').click();
  await second.waitFor({ state: 'hidden' });
});

test('a challenge shows its stored solution, whose notes go when the rule is restored', async () => {
  const page = await challenge('early-ack');
  await scenarioOf(page, ({ settings }) => settings?.mode === 'primary' && settings.broken === 'early-ack');
  await button(page, 'Show me').click();
  await button(page, 'Watch this run').click();
  await page.locator('.commentary [aria-current]', { hasText: 'The removed rule would act here' }).waitFor();
  await scenarioOf(page, ({ title }) => title?.startsWith('Counterexample to Durability'));
  assert.equal(await page.locator('.challenge').count(), 0);
  await button(page, 'Restore the rule').click();
  const restored = await scenarioOf(page, ({ settings }) => !settings.broken);
  assert.deepEqual([restored.title, restored.notes], [undefined, undefined]);
});

test('a lesson has a violation as its goal, and keeps the rule removed', async () => {
  const page = await openPage({ path: `?step=1${fragment(LESSON)}`, calm: true });
  await banner(page).waitFor();
  assert.equal(await button(page, 'Try to break it').count(), 0);
  await button(page, 'Restore the rule').click();
  await reply(page, 'A setting was changed that this goal does not let you change.');
  await button(page, 'Restart step').click();
  await banner(page).waitFor();
  await crash(page, 0);
  await command(page, 'To the end', 'playback-options');
  await reply(page, 'Done.');
});
