// Formulas and footnotes in the lesson player, on paper and in the editor.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { accessible, becomes, fitsSideways, openPage } from './harness.mjs';
import { fragment, publish } from './lessons.mjs';

const LESSON = String.raw`# Bounds

## Why $3f + 1$?

A server costs $5-$9. We need $f < \frac{n}{3}$.[^source]

$$\text{<b>bold</b>} ${'+ x'.repeat(40)}$$

- [x] $\sqrt{n}$
- [ ] $\operatorname{<b>bold</b>}$
  > No.

[^source]: The proof is by contradiction.
`;

/** @param {import('playwright-core').Page} page */
const loadedTypesetter = (page) => page.evaluate(() => performance.getEntriesByType('resource').some(({ name }) => name.includes('split_formulas')));

test('formulas are typeset, fit a phone, and create no markup', async () => {
  const page = await openPage({ fresh: true, path: `?step=1${fragment(LESSON)}`, calm: true, width: 390, height: 844 });
  await becomes(() => page.locator('.lesson math').count(), 4);
  const [above, below] = await page.locator('mfrac > *').evaluateAll((all) => all.map((it) => it.getBoundingClientRect().top));
  assert.ok(above < below);
  assert.match(await page.locator('#question').innerText(), /costs \$5-\$9.*\[1\].*<b>bold<\/b>.*\[1\]\s+The proof/s);
  assert.equal(await page.locator('.lesson b', { hasText: 'bold' }).count(), 0);
  await fitsSideways(page);
  await accessible(page);
});

test('formulas that were never on screen are typeset on paper', async () => {
  const page = await openPage({ fresh: true, path: `?step=2${fragment(LESSON.replace('$3f + 1$', 'four'))}`, calm: true });
  await page.getByText('For instructors', { exact: true }).click();
  await page.evaluate(() => {
    globalThis.print = () => {
      document.body.dataset.printed = String(document.querySelectorAll('#figure-to-print math').length);
    };
  });
  await page.getByRole('button', { name: 'Print the questions' }).click();
  await becomes(() => page.locator('body').getAttribute('data-printed'), '3');
});

test('the deepest formula is typeset, and a deeper one is shown as typed', async () => {
  const nested = [24, 300].map((depth) => `$${'\\sqrt'.repeat(depth)} x$`);
  const page = await openPage({ fresh: true, path: fragment(`# Roots\n## Nested\n${nested.join(' and ')}`), calm: true });
  await becomes(() => page.locator('msqrt').count(), 24);
  await page.getByTitle(/too complex/).waitFor();
});

test('the editor previews formulas, and its check names the line of a bad one', async () => {
  const page = await openPage({ fresh: true, path: '?lesson-editor', calm: true });
  const editor = page.getByRole('dialog', { name: 'Lesson editor' });
  const source = editor.getByRole('textbox', { name: 'Lesson as Markdown' });
  await source.waitFor();
  assert.equal(await loadedTypesetter(page), false);
  await source.fill(LESSON);
  await becomes(() => editor.locator('math').count(), 4);
  await editor.getByRole('tab', { name: 'Check' }).click();
  await editor.getByRole('button', { name: /line 10 .*shown as typed/ }).waitFor();
});

test('formulas that were never on screen are typeset offline', async () => {
  await publish({ 'bounds.md': LESSON.replace('## Why', '## Start\n\nRead on.\n\n## Why') });
  const page = await openPage({ path: '?lesson=bounds.md', calm: true, serviceWorkers: 'allow' });
  await becomes(() => page.evaluate(async () => Boolean(await caches.match('bounds.md'))), true);
  await page.context().setOffline(true);
  await page.reload();
  await page.getByRole('button', { name: 'Continue', exact: true }).click();
  await becomes(() => page.locator('.lesson math').count(), 4);
});
