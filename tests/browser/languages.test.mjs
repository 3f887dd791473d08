// The page speaks the language of its visitor, all of it, and fetches no other.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { openMenu, openPanel, showAllScenarios, showBelow } from './controls.mjs';
import { openPage } from './harness.mjs';
import { SPLIT_ONLY } from './split.mjs';

/** Names in other languages, too. */
const NAMES = /REQUEST|PRE-PREPARE|PREPARE|COMMIT|REPLY|Quorumscope|PBFT|pBFT|GIF|SVG|CSV|Mermaid|TikZ|Markdown|Jupyter|LaTeX|put x/g;

/** What stands on the page in plain English while all that is looked up stands in brackets. */
const forgotten = (page) => page.evaluate((names) => {
  const outside = (text) => {
    let [depth, left] = [0, ''];
    for (const letter of text) {
      if (letter === '⟦') depth += 1;
      else if (letter === '⟧') depth -= 1;
      else if (!depth) left += letter;
    }
    return left.replace(new RegExp(names, 'g'), '');
  };
  const found = [];
  const copy = document.body.cloneNode(true);
  for (const term of copy.querySelectorAll('a.term')) term.parentElement.replaceWith(term.textContent);
  copy.normalize();
  const walk = document.createTreeWalker(copy, NodeFilter.SHOW_TEXT);
  while (walk.nextNode()) {
    const { parentElement: place, data } = walk.currentNode;
    if (!place.closest('script, style, noscript, kbd, code, pre, textarea, svg, #language')) found.push(data);
  }
  for (const name of ['aria-label', 'title', 'placeholder', 'aria-valuetext']) {
    for (const place of document.querySelectorAll(`[${name}]`)) found.push(place.getAttribute(name));
  }
  return [...new Set(found.map(outside).filter((text) => /[A-Za-z]{3}/.test(text)))];
}, NAMES.source);

for (const system of ['pbft', 'raft']) {
  test(`nothing on the page of ${system} is said without being looked up`, async () => {
    const page = await openPage({ path: `?lang=en-xa&protocol=${system}&autoplay=0&t=2` });
    for (const menu of ['main-menu', 'playback-options']) {
      await openMenu(page, menu);
      assert.deepEqual(await forgotten(page), [], menu);
      await page.keyboard.press('Escape');
    }
    for (const label of await page.locator('#bottom-panel option').allTextContents()) {
      await showBelow(page, label);
      for (const options of await page.locator('.deck .dropdown > [aria-expanded=false]').all()) await options.click();
      assert.deepEqual(await forgotten(page), [], label);
    }
    await page.locator('.panel-list button').first().click();
    const tabs = page.locator('.side [role="tab"]');
    for (let place = 0; place < await tabs.count(); place += 1) {
      await tabs.nth(place).click();
      assert.deepEqual(await forgotten(page), [], await tabs.nth(place).textContent());
    }
  });
}

test('the browser’s wish is followed, and another choice is kept', SPLIT_ONLY, async () => {
  const page = await openPage({ path: '?autoplay=0', locale: 'de-AT' });
  await page.getByRole('button', { name: 'Teilen' }).waitFor();
  const words = () => page.evaluate(() => performance.getEntriesByType('resource')
    .map(({ name }) => name.split('/').pop()).filter((name) => name.endsWith('.words.bin')));
  assert.deepEqual([...new Set(await words())], ['de.words.bin', 'de-glossary.words.bin']);
  await (await openMenu(page)).locator('#language').selectOption('es');
  await page.getByRole('button', { name: 'Compartir' }).waitFor();
  assert.equal(await page.locator('html').getAttribute('lang'), 'es');
  await (await openMenu(page)).locator('#language').selectOption('en');
  await page.getByRole('button', { name: 'Share', exact: true }).waitFor();
  assert.deepEqual(await words(), []);
});

test('the address says the language, and a system brings its own words', async () => {
  const page = await openPage({ path: '?lang=de&protocol=service&autoplay=0' });
  await page.getByLabel('Server', { exact: true }).first().waitFor();
  await openPanel(page, 'Szenarien');
  await showAllScenarios(page);
  await page.locator('.card.run', { hasText: 'Warteschlange' }).first().waitFor();
});
