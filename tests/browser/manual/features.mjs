// The pictures of the guides.

import { readFile } from 'node:fs/promises';
import { deflateRawSync } from 'node:zlib';
import { command, showAllFormats } from '../controls.mjs';
import { idle } from '../idle.mjs';
import { LESSON } from '../lessons.mjs';

/** @typedef {import('playwright-core').Page} Page */

const QUORUMS = LESSON.replace(/^title: .*/m, 'title: Quorums');
const DRAFT = `# Quorums

## Two servers crash {#two}

Two of five crash. Is every request answered?

\`\`\`run
protocol: raft
nodes: 5
faults:
  - { do: crash, node: 3 }
  - { do: crash, node: 4 }
\`\`\`

- [ ] No
  > Three of five are still a majority.
- [x] Yes

\`\`\`task
claims: all_answered
\`\`\``;

/** @type {Record<string, import('./run.mjs').Picture>} */
export const PICTURES = {
  page: { path: '?t=0.124' },
  preview: { path: '?t=0.124', width: 1200, height: 630, preview: 'xtask/release/preview.png' },
  primer: { path: 'primer/#scale-out', width: 1200, height: 790, started: false, see: awaitFigure },
  'primer-preview': { path: 'primer/#scale-out', width: 1200, height: 630, started: false, see: awaitFigure, preview: 'primer/preview.png' },
  'critical-path': { path: '?preset=round-the-world&view=path&autoplay=0', see: (page) => page.locator('.path-regions[aria-busy=false]').waitFor() },
  figure: { path: '?figure&preset=scaling', width: 640, height: 400, see: idle },
  'frame-overview': { path: '?embed=1&view=stage,overview&n=7&f=2&attack=two-faced&latency=40&t=0.1', width: 640, height: 400 },
  'find-the-traitor': { path: '?case=1&autoplay=0', width: 1100, height: 700, see: awaitLogs },
  'lesson-editor': { path: '?autoplay=0&lesson-editor', width: 1100, height: 740, see: editLesson },
  checker: { path: '?checker', width: 1100, height: 670, see: markClass },
  'exam-sheet': { path: '?protocol=logical&preset=named-events&autoplay=0', see: showSheets, crop: 'main' },
  sweep: {
    path: '?protocol=raft&vary=loss=0..50:5&seeds=20&metric=availability',
    width: 1100,
    height: 700,
    see: (page) => page.locator('.sweep-progress[data-state=done]').waitFor(),
  },
};

/**
 * The file that a button of the Files dialog saves.
 * @param {Page} page
 * @param {RegExp} name
 */
async function save(page, name) {
  const [download] = await Promise.all([page.waitForEvent('download'), page.getByRole('button', { name }).click()]);
  return readFile(await download.path());
}

/**
 * Waits for the logs of the game.
 * @param {Page} page
 */
async function awaitLogs(page) {
  await page.locator('.game table.logs').waitFor();
}

/** @param {Page} page */
async function editLesson(page) {
  await page.getByRole('textbox', { name: 'Lesson as Markdown' }).fill(DRAFT);
  await page.getByText('This step passes the check').waitFor();
}

/**
 * Marks a sample class of four.
 * @param {Page} page
 */
async function markClass(page) {
  /** @param {object} document */
  const pack = (document) => `1.${deflateRawSync(JSON.stringify(document)).toString('base64url')}`;
  const [, engine] = (await readFile(new URL('../../../Cargo.toml', import.meta.url), 'utf8')).match(/^version = "(.*)"/m);
  const run = pack({ protocol: 'raft', nodes: 5, script: [3, 4].map((node) => ({ at_ms: 0, do: 'crash', node })) });
  const rows = [[true, true], [true, false], [false, true], [false, false]].map(([two, count], index) => {
    const who = `Student ${'ABCD'[index]}`;
    const steps = {
      'week3.two': { first: two ? 3 : 0, right: two, tries: 1 },
      'week3.count': { first: 0, right: count, tries: 1 },
      'week3.elect': { right: true, tries: 1, run },
    };
    const words = { 'week3.count': count ? '5' : '3' };
    return `${who},s100${index},#r=${pack({ version: 1, engine, who, course: '', steps, words })}`;
  });
  const files = { 'week3.md': QUORUMS, 'responses.csv': ['Name,ID number,Response', ...rows].join('\n') };
  await page.locator('.checker input[multiple]').setInputFiles(
    Object.entries(files).map(([name, text]) => ({ name, mimeType: 'text/plain', buffer: Buffer.from(text) })),
  );
  await page.getByText('4 students were marked').waitFor();
}

/**
 * Exports the blank and the solved exam sheet, and shows them side by side.
 * @param {Page} page
 */
async function showSheets(page) {
  await command(page, 'Files: save, open');
  await showAllFormats(page);
  const sheets = [await save(page, /^Exam sheet \(SVG/), await save(page, /^Exam solution \(SVG/)];
  const images = sheets.map((svg) => `<img width="560" src="data:image/svg+xml;base64,${svg.toString('base64')}">`);
  await page.goto('about:blank');
  await page.setContent(`<main style="display: inline-flex; gap: 16px; align-items: start">${images.join('')}</main>`);
}

/**
 * Waits until the figure of the primer's present section is live.
 * @param {import('playwright-core').Page} page
 */
async function awaitFigure(page) {
  await page.waitForFunction(() => document.querySelector(':target iframe')?.checkVisibility({ opacityProperty: true }));
}
