// The tests of a lab: in a worker or on the main thread, stopped, shrunk, outdated, and for marking.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { deflateRawSync } from 'node:zlib';
import { accessible, becomes, openPage, withoutWaiting } from './harness.mjs';
import { fragment } from './lessons.mjs';
import { button } from './scenarios.mjs';

/** @typedef {import('playwright-core').Page} Page */

const ECHO = `const node = require("quorumscope");
node.on("echo", (msg) => node.reply(msg, { echo: msg.body.echo }));`;
const SLOW = `${ECHO}\nsetInterval(() => { for (let i = 0; i < 20000; i++); }, 1000);`;
const FEARS_RESTART = `${ECHO}
setTimeout(() => {
  if (node.id === "n1" && node.disk.get("started")) throw new Error("again");
  node.disk.set("started", true);
}, 100);`;

const RESTARTS = `label: Restarts
script:
  - { do: duplicate, until_ms: 300 }
  - { do: crash, node: 1, at_ms: 1000 }
  - { do: restart, node: 1, at_ms: 1200 }
  - { do: omit, per_mille: 100, at_ms: 1500, until_ms: 2000 }`;
const ENDLESS = 'until_ms: 100000000';

/** A lab whose second test has these fields. @param {string} fields */
const lab = (fields) => `---
lesson: 1
id: echoes
title: Echoes
---

## Answer {#program}

Answer each request.

\`\`\`run first
protocol: own
workload: { type: echo }
until_ms: 9000
code: "// Nothing yet."
\`\`\`

\`\`\`run
like: first
hidden: true
${fields}
\`\`\`

\`\`\`task
goal: holds
allow: code
search: 2
\`\`\`

### Explanation

It took {{ servers }} servers.
`;

/** @param {Page} page */
const editor = (page) => page.locator('.cm-content');
/** @type {(page: Page, text: string | RegExp) => Promise<void>} */
const reply = (page, text) => page.locator('.lesson .reply', { hasText: text }).waitFor({ timeout: 60_000 });
/** @param {Page} page */
const alive = (page) => page.evaluate(() => globalThis.workers.alive.size);

/**
 * Counts the page's workers. With `holds`, the page hears no more from one that has sent a verdict.
 * @type {(page: Page, holds?: boolean) => Promise<void>}
 */
const watchWorkers = (page, holds = false) => page.evaluate((isHeld) => {
  const seen = (globalThis.workers = { alive: new Set(), verdicts: 0 });
  globalThis.Worker = class extends Worker {
    constructor(script) {
      super(script);
      seen.alive.add(this);
      this.addEventListener('message', (event) => {
        if (isHeld && seen.verdicts > 0) event.stopImmediatePropagation();
        else if (String(event.data).includes('"outcome"')) seen.verdicts += 1;
      });
    }

    terminate() {
      seen.alive.delete(this);
      super.terminate();
    }
  };
}, holds);

/** @param {Page} page */
const forbidWorkers = (page) => page.evaluate(() => {
  globalThis.Worker = class { constructor() { throw new DOMException('refused', 'SecurityError'); } };
});

/** @type {(fields: string, program: string, query?: string) => Promise<Page>} */
async function open(fields, program, query = '') {
  const page = await openPage({ path: `?autoplay=0${query}${fragment(lab(fields))}`, calm: true });
  await editor(page).fill(program);
  return page;
}

for (const [where, prepare] of [['a worker', watchWorkers], ['the main thread', forbidWorkers]]) {
  test(`a test that never ends on ${where} shows its number, and is stopped`, async () => {
    const page = await open(ENDLESS, SLOW);
    await prepare(page);
    await withoutWaiting(page, () => button(page, 'Test it').click());
    await page.getByText('Test 2 of 4').waitFor({ timeout: 60_000 });
    if (prepare === watchWorkers) assert.equal(await alive(page), 1);
    await button(page, 'Stop the tests').press('Enter');
    await reply(page, 'stopped before a verdict');
    await page.locator('button:focus', { hasText: 'Test it' }).waitFor();
    if (prepare === watchWorkers) await becomes(() => alive(page), 0);
  });

  test(`a failing test is shrunk on ${where}`, async () => {
    const page = await open(RESTARTS, FEARS_RESTART);
    await prepare(page);
    await button(page, 'Test it').click();
    await page.locator('.lab-error').waitFor({ timeout: 60_000 });
    await reply(page, /"Restarts" fails.*again/);
    await button(page, 'Run').press('End');
    await page.locator('.main[data-ended=true]').waitFor({ state: 'attached' });
    assert.match(await page.locator('.transport .clock b').innerText(), /^1\D?6/, 'it ends at 1.6 s, not at 9 s');
  });
}

test('a failure is announced before it is shrunk, and Stop opens the run so far', async () => {
  const page = await open(RESTARTS, FEARS_RESTART);
  await watchWorkers(page, true);
  await withoutWaiting(page, () => button(page, 'Test it').click());
  await reply(page, '"Restarts" fails');
  await page.getByText('Shrinking the failing run').waitFor();
  await accessible(page);
  await button(page, 'Stop the tests').click();
  await page.locator('.lab-error').waitFor();
  await becomes(() => alive(page), 0);
});

test('a worker explains a failure in the language of the page', async () => {
  const page = await open(RESTARTS, FEARS_RESTART, '&lang=de');
  await watchWorkers(page);
  await page.locator('[data-needs-program]').click();
  await reply(page, /Restarts.*again/);
  assert.doesNotMatch(await page.locator('.lesson .reply').innerText(), /fails|stopped|No errors/);
  assert.ok(await page.evaluate(() => globalThis.workers.verdicts > 0));
});

test('an edit takes a pass off the screen, and reverting it brings the pass back', async () => {
  const page = await open(RESTARTS, ECHO);
  await button(page, 'Test it').click();
  await reply(page, /All tests pass.*It took 3 servers/s);
  await editor(page).fill('oops(');
  await reply(page, 'The program has changed');
  assert.equal(await page.locator('.reply.good').count(), 0);
  await button(page, 'Revert').click();
  await reply(page, 'All tests pass');
  await editor(page).fill('oops(');
  await button(page, 'Test it').click();
  await reply(page, 'Not passed yet');
});

test('marking tests each distinct program once, in workers', async () => {
  /** @param {object} document */
  const pack = (document) => `1.${deflateRawSync(JSON.stringify(document)).toString('base64url')}`;
  const codes = [ECHO, FEARS_RESTART, ECHO].map((code, at) => {
    const steps = { 'echoes.program': { right: true, tries: 1, run: pack({ protocol: 'own', code }) } };
    return `Student ${at},s100${at},r=${pack({ version: 1, who: `Student ${at}`, course: '', steps })}`;
  });
  const page = await openPage({ path: `?checker${fragment(lab(RESTARTS))}`, calm: true });
  await page.getByText('the open lesson or course').waitFor();
  await watchWorkers(page);
  const buffer = Buffer.from(['Name,ID number,Response', ...codes].join('\n'));
  await page.locator('.checker input[multiple]').setInputFiles({ name: 'codes.csv', mimeType: 'text/csv', buffer });
  await page.getByText('3 students were marked').waitFor({ timeout: 60_000 });
  assert.deepEqual(await page.locator('.student .total').allInnerTexts(), ['1', '0', '1']);
  assert.deepEqual(await page.evaluate(() => [globalThis.workers.verdicts, globalThis.workers.alive.size]), [2, 0]);
});

test('a given file can be read but not changed, and the student starts in their own', async () => {
  const page = await openPage({ path: '?autoplay=0&chapter=lab-traitor&step=1', calm: true });
  const shows = (text) => page.locator('.cm-line', { hasText: text }).first().waitFor();
  await shows('This traitor still votes');
  await button(page, 'main.js').click();
  await page.getByText('This file is given').waitFor();
  assert.equal(await editor(page).getAttribute('aria-readonly'), 'true');
  await editor(page).press('ControlOrMeta+a');
  await page.keyboard.press('Backspace');
  await shows('The first vote of each server');
  await button(page, 'Files').click();
  assert.equal(await page.getByRole('button', { name: /^(Remove|Make it the main file)/ }).count(), 0);
  await page.locator('.lab-files input[multiple]').setInputFiles({ name: 'main.js', mimeType: 'text/javascript', buffer: Buffer.from('// mine') });
  await page.getByRole('alert').filter({ hasText: 'main.js is given' }).waitFor();
  assert.equal(await page.getByText('Not run yet').count(), 0);
  await accessible(page);
  await button(page, 'Files').click();
  await button(page, 'Test it').click();
  await reply(page, /Agreement.*must be violated.*n3 sent “vote value=7” to n0, n1, n2 at 10 ms/);
  await button(page, 'traitor.js').click();
  await editor(page).fill('const node = require("quorumscope");\nnode.on("vote", (msg) => node.send(msg.src, msg.body));');
  await button(page, 'Test it').click();
  await reply(page, 'All tests pass');
});

test('a stored draft cannot change a given file', async () => {
  const page = await openPage({ path: '?autoplay=0&chapter=lab-traitor&step=1', calm: true });
  await page.locator('.cm-line', { hasText: 'This traitor still votes' }).waitFor();
  await editor(page).fill('// my traitor');
  await page.getByText('Not run yet').waitFor();
  await page.evaluate((key) => {
    const [draft] = JSON.parse(localStorage.getItem(key));
    draft.files[0][1] = '// my vote';
    localStorage.setItem(key, JSON.stringify([draft]));
  }, 'quorumscope.program-drafts.v1');
  await page.reload();
  await page.locator('.cm-line', { hasText: 'my traitor' }).waitFor();
  await button(page, 'main.js').click();
  await page.locator('.cm-line', { hasText: 'The first vote of each server' }).waitFor();
});

test('a failed broadcast opens at its votes, and a line leads to the violation', async () => {
  const page = await openPage({ path: '?autoplay=0&chapter=lab-bracha&step=1', calm: true });
  const correct = readFileSync(new URL('../tests/it/labs/bracha.js', import.meta.url), 'utf8');
  await page.locator('.cm-line', { hasText: 'const delivered' }).waitFor();
  await editor(page).press('ControlOrMeta+a');
  await page.keyboard.insertText(correct.replace('readies >= JOIN', 'false'));
  await button(page, 'Test it').click();
  await reply(page, /n0 got .*“ready 22” from n\d, n\d.* no “ready”/);
  const isViolated = async () => /violated/.test(await page.locator('.verdict').first().textContent());
  assert.equal(await isViolated(), false);
  assert.ok(await page.locator('.phase', { hasText: 'echo' }).isVisible());
  await accessible(page, '.lesson');
  await page.locator('.lab-clues button', { hasText: 'shows the violation' }).click();
  await becomes(isViolated, true);
});
