// Follows the walk-throughs and the README, with the files, commands and frames in their Markdown.
//
// A block after "as `NAME`:" is a file. A `text` block is the output of the `sh` block before it,
// where "…" stands for any text. A command must succeed, unless its comment ends in "exits with 1".

import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { after, test } from 'node:test';
import { becomes, closePage, hasStarted, openHost, openPage } from './harness.mjs';
import { nativePath } from './native.mjs';

/** @typedef {import('playwright-core').Page} Page */

const SITE = 'https://quorumscope.example/';
const PROGRAM = nativePath('--bin', 'quorumscope');
/** Git for Windows has a shell, but does not put it on the path. */
const SH = process.platform === 'win32' ? join(execFileSync('git', ['--exec-path'], { encoding: 'utf8' }).trim(), '../../../bin/sh.exe') : 'sh';
const folder = mkdtempSync(join(tmpdir(), 'walkthroughs-'));
after(() => rmSync(folder, { recursive: true }));

/** @param {string} path */
const read = (path) => readFileSync(new URL(`../../${path}`, import.meta.url), 'utf8');
/** @param {string} text */
const blocks = (text) => [...text.matchAll(/(?:as `([^`]+)`:\n\n)?^(`{3,})(\w+)\n([^]*?)^\2$/gm)]
  .map(([, file, , language, body]) => ({ file, language, body }));
/** @param {string} body */
const commands = (body) => body.replaceAll('\\\n', '').trim().split('\n');
/** @param {string} text */
const literal = (text) => text.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&');

/**
 * Runs a line in a shell, and returns what a terminal would show.
 * @param {string} line
 */
function shell(line) {
  const script = `exec 2>&1; quorumscope() { "$PROGRAM" "$@"; }; ${line}`;
  const { status, stdout } = spawnSync(SH, ['-c', script], { cwd: folder, env: { ...process.env, PROGRAM }, encoding: 'utf8' });
  assert.equal(status, line.endsWith('exits with 1') ? 1 : 0, `${line}\n${stdout}`);
  return stdout.replaceAll('\r\n', '\n');
}

/**
 * Saves a text's files, runs its commands and compares their output. Returns the links that they print.
 * @param {string} text
 */
function follow(text) {
  const outputs = [];
  for (const { file, language, body } of blocks(text)) {
    if (file) {
      mkdirSync(dirname(join(folder, file)), { recursive: true });
      writeFileSync(join(folder, file), body);
    } else if (language === 'sh') {
      outputs.push(commands(body).map((line) => shell(line)).join('').trim());
    } else if (language === 'text') {
      assert.match(outputs.at(-1), new RegExp(`^${body.trim().split('…').map(literal).join('[^]*')}$`));
    }
  }
  assert.notEqual(outputs.length, 0);
  return outputs.filter((output) => output.startsWith(SITE)).map((link) => link.slice(SITE.length));
}

/**
 * Finds the controls that a text names in italics, and the words that it quotes.
 * @param {Page} page
 * @param {string} text
 */
function reader(page, text) {
  const unused = new Set([...text.matchAll(/\*([^*\n]+)\*/g)].map(([, name]) => name));
  const named = (name) => {
    assert.ok(unused.delete(name), `the text does not name *${name}*`);
    return new RegExp(literal(name));
  };
  return {
    named,
    control: (name, role = 'button') => page.getByRole(role, { name: named(name) }).first(),
    async sees(words) {
      assert.ok(text.includes(`"${words}"`), `the text does not quote "${words}"`);
      await becomes(async () => (await page.locator('body').ariaSnapshot()).includes(words), true, words);
    },
    usedAll: () => assert.deepEqual([...unused], []),
  };
}

/**
 * Plays a figure in a page of another site.
 * @param {string} html
 */
async function playFigure(html) {
  assert.ok(html.includes(`src="${SITE}`), html);
  const host = await openHost(html.replaceAll(SITE, '{page}'));
  const frame = await (await host.waitForSelector('iframe:not([inert])')).contentFrame();
  await hasStarted(frame);
  assert.deepEqual(await frame.locator('.notice:not([hidden]) p').allTextContents(), []);
  await frame.getByRole('button', { name: 'Play', exact: true }).click();
  await frame.getByRole('button', { name: 'Pause', exact: true }).waitFor();
  await closePage(host);
}

/**
 * Plays each iframe of a text.
 * @param {string} text
 */
async function playFrames(text) {
  const frames = text.match(/<iframe\s[^]*?<\/iframe>/g);
  assert.ok(frames, 'the text has no frame');
  for (const html of frames) await playFigure(html);
}

test('the first ten minutes: a crash is tolerated, and two traitors need seven replicas', async () => {
  const page = await openPage({ path: '?autoplay=0', calm: true });
  const { control, named, sees, usedAll } = reader(page, read('docs/walkthroughs/first-ten-minutes.md'));
  const experiment = async (name) => {
    await control(name).click();
    await page.keyboard.press('End');
  };
  await page.goto(new URL('.', page.url()).href);
  await control('Take the tour').click();
  await page.getByRole('button', { name: /^Step 4 of 7/ }).click();
  await page.getByRole('button', { name: 'Replica 3 gets: pay A' }).click();
  await control('Send').click();
  await sees('Spent twice');
  await control('Skip').click();
  await control('One event forward').click();
  await control('One event back').click();
  await page.keyboard.press('End');
  await page.keyboard.press('Home');
  await experiment('Crash the primary');
  await sees('5 of 5 answered');
  await page.getByRole('button', { name: /^Replica 1, primary/ }).waitFor();
  await control('Undo').click();
  await page.getByRole('button', { name: /^Replica 2,/ }).click();
  await page.getByRole('menuitem', { name: named('Crash') }).click();
  await page.getByRole('button', { name: /^Replica 2, crashed/ }).waitFor();
  await page.getByRole('button', { name: /Undo/ }).first().click();
  await experiment('Add too many traitors');
  await sees('2 traitors need n = 7');
  const violation = control('Agreement violated');
  await violation.click();
  await experiment('Add enough replicas');
  await sees('4 votes: no quorum');
  await sees('5 of 5 answered');
  assert.equal(await violation.count(), 0);
  for (const name of ['pBFT', 'Course', 'Search']) await control(name).waitFor();
  await control('Share').click();
  usedAll();
});

test('the course site: the figures play, and the link opens the scenario', async () => {
  const text = read('docs/walkthroughs/course-site.md');
  const [path] = follow(text);
  assert.match(readFileSync(join(folder, 'leader.svg'), 'utf8'), /<svg/);
  const [, script] = /^extra_javascript: \[(.+)\]$/m.exec(text);
  const [, file, link] = /\]\((figures.+?)\)\]\((.+)\)$/m.exec(readFileSync(join(folder, 'docs/view-change.md'), 'utf8'));
  const picture = `data:image/svg+xml;base64,${readFileSync(join(folder, 'docs', file), 'base64')}`;
  await playFigure(`<script src="${script}"></script><p><a href="${link}"><img src="${picture}" alt="The figure"></a></p>`);
  await playFigure(readFileSync(join(folder, 'traitors.html'), 'utf8'));
  await playFrames(text);
  await (await openPage({ path })).getByText('The majority has elected a new leader.').filter({ visible: true }).first().waitFor();
});

test('the assignment: an answer in the page becomes a point in the gradebook', async () => {
  const [handOut, marking] = read('docs/walkthroughs/assignment.md').split('## 4.');
  const [path] = follow(handOut);
  const page = await openPage({ path, calm: true });
  const { control, named, usedAll } = reader(page, handOut + marking);
  await page.getByLabel('Your name').fill('Student A');
  await page.getByLabel('Your student ID').fill('s1001');
  await control('Start the assignment').click();
  await page.getByText(named('All are answered')).click();
  await control('Submit answer').click();
  await page.locator('.code > summary').getByText(named('Hand in')).click();
  follow(marking.replaceAll('r=1.…', await page.locator('.code textarea[readonly]').inputValue()));
  usedAll();
});

test('the first lab: a broadcast loses a message, is corrected, and is marked', async () => {
  const text = read('docs/walkthroughs/first-lab.md');
  const [lossy, retry] = blocks(text).map(({ body }) => body);
  const page = await openPage({ path: '?autoplay=0', calm: true });
  const { control, named, sees, usedAll } = reader(page, text);
  await control('Labs').click();
  await control('Reliable broadcast').click();
  const [editor, testIt] = [page.getByRole('textbox', { name: 'Program' }), control('Test it')];
  await editor.fill(lossy);
  await page.locator('.lab').getByRole('button', { name: named('Run') }).first().click();
  await testIt.click();
  await sees('Lost messages');
  await sees('Convergence');
  await page.locator('.reply .lab-clues').waitFor();
  await editor.fill(lossy.replace(/^function tell[^]*?^}\n/m, retry));
  await testIt.click();
  await page.locator('.reply.good').waitFor();
  await sees('All tests pass');
  await control('Key points').click();
  follow(text.replace('r=1.…', await page.locator('.code textarea[readonly]').inputValue()));
  usedAll();
});

test('why a rule: the counterexample fails only without the rule', async () => {
  const text = read('docs/walkthroughs/why-a-rule.md');
  follow(text);
  assert.match(shell('quorumscope describe raft'), /longer-wins/);
  const page = await openPage({ path: '?protocol=raft&autoplay=0', calm: true });
  const { control, named, usedAll } = reader(page, text);
  await control('Menu').click();
  await control('Break a rule').click();
  const rules = page.getByLabel(named('Rule to remove'));
  await rules.selectOption('longer-wins');
  assert.match(await rules.locator('option:checked').textContent(), named('Election restriction'));
  await control('Try it yourself', 'tab').waitFor();
  await control('Watch it fail', 'tab').click();
  await control('Compare with the rule').click();
  await page.locator('body').press('End');
  await page.getByText(/State Machine Safety violated/).first().waitFor();
  usedAll();
});

test('the quorumscope commands of the README run', () => {
  follow(read('README.md').replace(/^```sh\n(cargo .*\n)+```$/gm, ''));
});

test('the frame of the README plays', () => playFrames(read('README.md')));
