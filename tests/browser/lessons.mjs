// Small lessons of an instructor, and the ways in which the tests hand them to the page.

import { deflateRawSync, inflateRawSync } from 'node:zlib';
import { theSite } from './chromium.mjs';

export const LESSON = `---
lesson: 1
id: week3
title: Quorums & <majorities>
---

## Two servers crash {#two}

Two of five servers crash. What happens to the requests?

\`\`\`run
protocol: raft
nodes: 5
faults:
  - { do: crash, node: 3 }
  - { do: crash, node: 4 }
\`\`\`

- [ ] None is answered
- [ ] One is answered
- [ ] Some are answered wrongly
- [x] All are answered

## Count the servers {#count}

How many servers are there?

\`\`\`task
answer: servers
\`\`\`

## Elect a leader {#elect}

Let the cluster elect a leader.

\`\`\`task
goal: elected
allow: nothing
score: faults
stars: [2, 3]
counts: faults
\`\`\`

## Explain it {#words}

Why are three servers enough?

\`\`\`task
answer: own words
\`\`\`
`;

/** A second lesson, with an image. */
export const ILLUSTRATED = LESSON.replace('id: week3', 'id: week4')
  .replace('Quorums & <majorities>', 'Rings')
  .replace('Two of five', '![A ring](figures/ring.svg)\n\nTwo of five');

export const RING = '<svg xmlns="http://www.w3.org/2000/svg" width="40" height="40"><title>Ring ✓</title><circle cx="20" cy="20" r="16"/></svg>';

export const COURSE = `---
course: 1
id: systems
title: Distributed Systems
---

1. [Quorums](week3.md)
2. [Rings](later/week4.md)
`;

/** A course's files by their paths. */
export const FILES = { 'course.md': COURSE, 'week3.md': LESSON, 'later/week4.md': ILLUSTRATED, 'later/figures/ring.svg': RING };

/** The fragment that contains one lesson. */
export function fragment(text) {
  const bundle = JSON.stringify({ main: 'week3.md', files: { 'week3.md': text } });
  return `#l=1.${deflateRawSync(bundle).toString('base64url')}`;
}

/** Puts files into a folder beside the page. */
export async function publish(files, folder = '') {
  const { below, pages } = await theSite();
  for (const [path, text] of Object.entries(files)) pages.set(encodeURI(below + folder + path), text);
}

/** Drops files on the page, which gets their names without the folders. */
export const drop = (page, files) => page.evaluate((entries) => {
  const dataTransfer = new DataTransfer();
  for (const [path, text] of entries) dataTransfer.items.add(new File([text], path.split('/').pop()));
  document.body.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }));
}, Object.entries(files));

/** The files of a zip archive without a comment, by their paths. */
export function unzip(zip) {
  const files = new Map();
  let entry = zip.readUInt32LE(zip.length - 6);
  while (zip.readUInt32LE(entry) === 0x02014b50) {
    const [name, extra, comment] = [28, 30, 32].map((field) => zip.readUInt16LE(entry + field));
    const header = zip.readUInt32LE(entry + 42);
    const start = header + 30 + zip.readUInt16LE(header + 26) + zip.readUInt16LE(header + 28);
    const packed = zip.subarray(start, start + zip.readUInt32LE(entry + 20));
    files.set(zip.toString('utf8', entry + 46, entry + 46 + name), inflateRawSync(packed));
    entry += 46 + name + extra + comment;
  }
  return files;
}

/** Presses a button that prints, and returns the text of the sheet and the number of its images. */
export async function printed(page, name) {
  const paper = page.evaluate(() => new Promise((resolve) => {
    globalThis.print = () => {
      const sheet = document.querySelector('#figure-to-print');
      resolve({ text: sheet.textContent, images: sheet.querySelectorAll('img').length });
      dispatchEvent(new Event('afterprint'));
    };
  }));
  await page.getByRole('button', { name, exact: true }).click();
  return paper;
}
