// The folder figures/ of a published site: a still and a line of Markdown for every preset.

import assert from 'node:assert/strict';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { openPanel } from './controls.mjs';
import { accessible, fitsSideways, openPage, withoutWaiting } from './harness.mjs';
import { DIST } from './site.mjs';

const LINE = /^\[!\[.+\]\((.+)\)\]\((.+)\)$/;
const PRESETS = readFileSync(new URL('../goldens/hashes.txt', import.meta.url), 'utf8').trim().split('\n').slice(1).map((line) => line.split(' ')[0]);

test('every preset has its still at a lasting address in each language', () => {
  assert.ok(PRESETS.length > 300);
  const files = ['', 'de', 'es'].flatMap((code) => PRESETS.map((name) => join('figures', code, `${name}.svg`)));
  assert.deepEqual(files.filter((file) => !existsSync(join(DIST, file))), []);
});

test('the primer leads to a topic, whose Use gives the line that Share gives', async () => {
  const page = await openPage({ path: 'primer/', started: false, width: 390, height: 844 });
  await page.getByRole('link', { name: 'Figures' }).click();
  await page.getByRole('heading', { name: 'Figures for your notes' }).waitFor();
  await accessible(page);
  await fitsSideways(page);
  await page.locator('a[href="service.html"]').click();
  await page.locator('#scaling summary:visible').click();
  const line = await page.locator('#scaling').getByRole('textbox').inputValue();
  assert.match(LINE.exec(line)[1], /^http.*\/figures\/scaling\.svg$/);
  await page.locator('#scaling').getByRole('radio', { name: 'HTML' }).check();
  assert.match(await page.locator('#scaling').getByRole('textbox').inputValue(), /embed\.js[^]*<a href="http[^>]*><img alt="Scaling: one server[^>]* src="http/);
  await accessible(page);
  await fitsSideways(page);

  const full = await openPage({ path: '?preset=scaling&autoplay=0' });
  for (const name of ['Share', 'Markdown']) await full.getByRole('button', { name, exact: true }).click();
  // A figure cannot open at the start of its run, so the dialog does not promise that moment.
  await full.getByRole('checkbox', { name: 'This moment', checked: false, disabled: true }).waitFor();
  assert.equal(await full.locator('#share-text[aria-busy=false]').inputValue(), line);
  assert.equal(await full.getByRole('button', { name: 'Save the picture' }).count(), 0);
  await full.getByRole('button', { name: 'Close' }).click();
  await openPanel(full, 'Scenarios');
  assert.match(await full.getByRole('link', { name: /as figures/ }).getAttribute('href'), /\/figures\/service\.html$/);
});

test('without a script, a still leads to its live figure, and Use has its line', async () => {
  const page = await openPage({ path: 'figures/de/service.html', started: false, javaScriptEnabled: false });
  // The wait for an idle page needs a script.
  await withoutWaiting(page, () => page.locator('#scaling summary').click());
  const [, picture, link] = LINE.exec(await page.locator('#scaling code').innerText());
  assert.match(picture, /\/figures\/de\/scaling\.svg$/);
  assert.match(link, /\/\?preset=scaling&figure=n&then=n:2,n:3&lang=de$/);
  const sentence = (await page.locator('#scaling figcaption').innerText()).split('\n').at(-1).trim();
  const live = await openPage({ path: (await page.locator('#scaling a').getAttribute('href')).replace('../../', '') });
  await live.locator('.sentence').getByText(sentence).waitFor();
});
