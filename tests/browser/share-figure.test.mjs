// Share writes a figure with its still, and keeps only a moment that the sender has chosen.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { accessible, becomes, fitsSideways, openHost, openPage } from './harness.mjs';

const WORDS = '</script><b>"A" & *b*</b>';

/** Opens the share dialog at *Web page*. */
async function webPage(page) {
  for (const name of ['Share', 'Web page']) await page.getByRole('button', { name, exact: true }).click();
  return page.getByRole('dialog');
}

/** The text to copy, once it is written. */
const written = (dialog) => dialog.locator('#share-text[aria-busy=false]').inputValue();

/** A host page with a snippet, as a reader without JavaScript has it. */
const withoutScript = (snippet, options) => openHost(`<meta charset="utf-8"><meta name="color-scheme" content="light dark"><main>${snippet.replace(/^<script.*/, '')}</main>`, options);

test('a web page gets a figure first, whose still stands without a script, in both themes and on a phone', async () => {
  const dialog = await webPage(await openPage({ path: '?preset=scaling' }));
  assert.ok(await dialog.getByRole('radio', { name: 'Figure', exact: true }).isChecked());
  const snippet = await written(dialog);
  assert.match(snippet, /^<script src="[^"]*\/embed\.js" async>.*\n.*<quorumscope-run scenario="preset=scaling" figure="n" then="n:2,n:3" lang="en" /);
  const sentence = await dialog.frameLocator('.frame-preview iframe').locator('.sentence p').filter({ hasText: /\d/ }).innerText();
  for (const [options, paper, room] of [[{}, '244,242,236', 296], [{ width: 320, height: 640, dark: true }, '13,19,26', 268]]) {
    const host = await withoutScript(snippet, options);
    await host.getByText(sentence).waitFor();
    assert.match(await host.getByRole('link', { name: /^Open/ }).getAttribute('href'), /\?preset=scaling&from_figure=service\/stage\/n\/n:2,n:3$/);
    const picture = host.getByRole('img', { name: /load balancer/ });
    await picture.evaluate((image) => image.decode());
    const { x, y, height } = await picture.boundingBox();
    assert.equal(height, room);
    const pixel = await host.screenshot({ clip: { x: x + 2, y: y + room - 6, width: 1, height: 1 } });
    assert.equal(await host.evaluate(async (png) => {
      const canvas = new OffscreenCanvas(1, 1).getContext('2d');
      canvas.drawImage(await createImageBitmap(new Blob([Uint8Array.from(png)])), 0, 0);
      return canvas.getImageData(0, 0, 1, 1).data.slice(0, 3).join();
    }, [...pixel]), paper);
    await accessible(host, 'figure');
    await fitsSideways(host);
  }
});

test('the author chooses the setting, the picture and the sentence, whose words stay text', async () => {
  const page = await openPage({ path: '?n=7&latency=40&t=0.1', width: 390, height: 844 });
  const dialog = await webPage(page);
  await dialog.getByLabel('Setting', { exact: true }).selectOption('None');
  await dialog.getByLabel('Shows').selectOption('Space-time diagram');
  await dialog.getByLabel('Your caption').fill(WORDS);
  const host = await withoutScript(await written(dialog));
  const element = host.locator('quorumscope-run');
  const given = await Promise.all(['figure', 'view', 't', 'caption'].map((name) => element.getAttribute(name)));
  assert.deepEqual(given, ['none', 'spacetime', '0.1', WORDS]);
  await host.getByText(WORDS, { exact: true }).waitFor();
  await host.getByRole('img', { name: /^Space-time diagram of 7 replicas/ }).waitFor();
  await accessible(page, 'dialog[open]');
  await fitsSideways(page);

  await dialog.getByRole('radio', { name: 'Figure, as a plain iframe' }).check();
  const framed = await openHost(await written(dialog));
  await framed.frameLocator('iframe').locator('.sentence').getByText(WORDS).waitFor();
});

test('the author lists further positions of the setting, or has the button pressed', async () => {
  const page = await openPage({ path: '?preset=scaling&autoplay=0', width: 390, height: 844 });
  const dialog = await webPage(page);
  const positions = dialog.getByLabel('After the last step, move the setting to');
  assert.equal(await positions.inputValue(), '2, 3');
  await positions.fill('4, many');
  await dialog.locator('#figure-then-problem').getByText('then=n:many is impossible').waitFor();
  await accessible(page, 'dialog[open]');
  await positions.fill('4, 5');
  await becomes(async () => / then="n:4,n:5" /.test(await written(dialog)), true);
  await dialog.getByLabel('Setting', { exact: true }).selectOption('Button: Crash the load balancer');
  await becomes(async () => / then=/.test(await written(dialog)), false);
  await dialog.getByLabel('Press the button after the last step').check();
  await becomes(async () => / then="crash-the-load-balancer" /.test(await written(dialog)), true);
});

test('every chart of a run can be the picture of its figure', async () => {
  const dialog = await webPage(await openPage({ path: '?preset=normal-case&autoplay=0' }));
  const shows = dialog.getByLabel('Shows');
  for (const title of (await shows.locator('option').allInnerTexts()).slice(['Stage', 'Votes', 'Space-time diagram'].length)) {
    await shows.selectOption(title);
    const table = { 'Failure models': 'failures', 'Which n and f work?': 'bound', 'Audit: who lied?': 'audit' }[title];
    const view = table ? `view="${table}"` : 'view="charts" chart="';
    assert.match(await written(dialog), new RegExp(`${view}[^]*<img alt="${title}`));
  }
});

test('only a moment at which the sender has paused is shared', async () => {
  const page = await openPage({ path: '?preset=normal-case&speed=5' });
  await becomes(async () => Number(await page.locator('main').getAttribute('data-events')) > 2, true);
  const dialog = await webPage(page);
  const moment = dialog.getByLabel('This moment');
  assert.equal(await moment.isChecked(), false);
  assert.doesNotMatch(await written(dialog), / t="/);
  await moment.check();
  assert.match(await written(dialog), / t="/);
  await dialog.getByRole('button', { name: 'Close' }).click();

  await webPage(page);
  assert.equal(await moment.isChecked(), false, 'the tick was for another moment');
  await dialog.getByRole('button', { name: 'Link', exact: true }).click();
  const opened = await openPage({ url: (await written(dialog)).replace('#', '&autoplay=0#') });
  assert.equal(await opened.locator('main').getAttribute('data-events'), '0');
  await dialog.getByRole('button', { name: 'Close' }).click();

  await page.getByRole('button', { name: 'Pause', exact: true }).click();
  await webPage(page);
  assert.ok(await moment.isChecked());
  assert.match(await written(dialog), / t="/);
});

test('a step offers its run alone as soon as it is answered, and not before', async () => {
  const page = await openPage({ path: '?chapter=operating-systems&step=5' });
  const dialog = await webPage(page);
  const alone = dialog.getByLabel('Only this run, without the lesson');
  await dialog.getByText('Once you have answered').waitFor();
  assert.equal(await alone.count(), 0);
  assert.match(await written(dialog), /^<iframe .*chapter=.*step=5/);
  await dialog.getByRole('button', { name: 'Close' }).click();

  await page.getByText('None, because no server is reachable').click();
  await page.getByRole('button', { name: 'Submit answer' }).click();
  await webPage(page);
  await alone.check();
  const snippet = await written(dialog);
  assert.match(snippet, /<quorumscope-run scenario="#s=/);
  assert.doesNotMatch(snippet, /chapter=| t="/);
});

test("a figure's Open leads to its line of Markdown, its picture and its iframe", async () => {
  const figure = await openPage({ path: '?preset=scaling&seed=2&figure=cores:1..4&view=spacetime' });
  const sentence = await figure.locator('.sentence:not(.pending) p').filter({ hasText: /\d/ }).innerText();
  const page = await openPage({ url: await figure.getByRole('link', { name: /^Open/ }).getAttribute('href') });
  for (const name of ['Share', 'Markdown']) await page.getByRole('button', { name, exact: true }).click();
  const dialog = page.getByRole('dialog');
  await dialog.getByLabel('This moment').uncheck();
  const [, text, name, link] = /^\[!\[(.+)\]\((service-\w+\.svg)\)\]\((.+)\)$/.exec(await written(dialog));
  assert.equal(text.replace(/\s/g, ' '), sentence.replace(/\s/g, ' ').trim());
  assert.match(link, /^http[^?]*\?figure=cores:1\.\.4&view=spacetime#s=1\./);
  const [download] = await Promise.all([page.waitForEvent('download'), dialog.getByRole('button', { name: 'Save the picture' }).click()]);
  assert.equal(download.suggestedFilename(), name);
  assert.ok(readFileSync(await download.path(), 'utf8').includes(`<title>${text}</title>`));
  await accessible(page, 'dialog[open]');

  await dialog.getByRole('radio', { name: /Obsidian/ }).check();
  const framed = await openHost(await written(dialog));
  await framed.frameLocator('iframe').getByRole('slider', { name: /Cores/ }).waitFor();
});
