// The README's picture of three topics, side by side.

import { idle } from '../idle.mjs';

const SIZE = { width: 500, height: 320 };
const RUNS = [
  ['Load balancing', 'preset=scaling&n=2&t=2.9'],
  ['Caching', 'preset=caching&n=3&t=1.27'],
  ['Hadoop MapReduce', 'preset=parallelism&n=3&t=9'],
];

/** @param {import('playwright-core').Page} page */
async function see(page) {
  const figures = [];
  for (const [title, query] of RUNS) {
    await page.goto(new URL(`?${query}&embed=1&controls=0&autoplay=0`, page.url()).href);
    await page.locator('.actor').first().waitFor();
    await idle(page);
    await page.addStyleTag({ content: `.stages { flex: none !important; height: ${SIZE.height}px !important; } .first-hint { display: none; }` });
    await idle(page);
    const png = await page.locator('.stage').first().screenshot();
    figures.push(`<div><img style="display:block;border-radius:8px" width="${SIZE.width}" src="data:image/png;base64,${png.toString('base64')}">${title}</div>`);
  }
  await page.goto('about:blank');
  await page.setViewportSize({ width: 4 * SIZE.width, height: 2 * SIZE.height });
  await page.setContent(`<main style="display:inline-flex;gap:10px;font:600 19px/36px sans-serif;text-align:center">${figures.join('')}</main>`);
}

/** @type {Record<string, import('./run.mjs').Picture & Record<string, unknown>>} */
export const PICTURES = { topics: { path: '?autoplay=0', width: SIZE.width, height: 480, see, crop: 'main', quality: 90 } };
