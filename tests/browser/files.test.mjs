// The run leaves the page as a file, and comes in as one.

import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { gunzipSync } from 'node:zlib';
import { command, openPanel, pickFile, showAllFormats } from './controls.mjs';
import { accessible, becomes, fitsSideways, hasStarted, openHost, openPage, scenarioOf } from './harness.mjs';

const attribute = (page, name) => page.locator('main').getAttribute(name);
const still = { path: '?autoplay=0' };

/** Opens the dialog of files, with all its formats. */
async function files(page) {
  await command(page, 'Files: save, open');
  const dialog = page.getByRole('dialog', { name: 'Files' });
  await showAllFormats(page);
  return dialog;
}

/** Takes a few steps: the hash of the trace there. On a busy machine the last may come a frame later. */
async function stepped(page) {
  for (let step = 0; step < 2; step += 1) await page.keyboard.press('ArrowRight');
  return attribute(page, 'data-trace-hash');
}

/** Saves a kind of file, and reads it. */
async function saved(page, dialog, title) {
  const [download] = await Promise.all([
    page.waitForEvent('download', { timeout: 60_000 }),
    dialog.getByRole('button', { name: title }).click(),
  ]);
  const name = download.suggestedFilename();
  await dialog.getByText(`Saved ${name}`).waitFor();
  return { name, bytes: await readFile(await download.path()) };
}

const picked = (page, name, text) => pickFile(page, { name, mimeType: 'application/json', buffer: Buffer.from(text) });

const TEXTS = [
  [/^Space-time diagram \(SVG\)/, /^<svg[^]*<\/svg>\n$/],
  [/^Stage \(SVG\)/, /^<svg[^]*>Client<[^]*<\/svg>\n$/],
  [/^Mermaid/, /^sequenceDiagram/],
  [/^TikZ/, /\\begin\{tikzpicture\}/],
  [/^Scenario/, /"protocol": "pbft"/],
  [/^Recorded trace/, /^\{.*"trace_hash":"/],
  [/^Events \(CSV\)/, /,/],
  [/^Events \(JSON lines\)/, /^\{"at_ms"/],
  [/^Metrics \(CSV\)/, /,/],
  [/^Metrics \(JSON\)/, /^\{/],
  [/^ShiViz/, /\{/],
];

// A browser takes no more than ten downloads in a burst.
for (const kinds of [TEXTS.slice(0, 6), TEXTS.slice(6)]) {
  test(`every kind of text is saved, and is what it says it is: ${kinds.length} of them`, async () => {
    const page = await openPage(still);
    const dialog = await files(page);
    await accessible(page, 'dialog[open]');
    for (const [title, looks] of kinds) {
      const { name, bytes } = await saved(page, dialog, title);
      assert.match(name, /^quorumscope-[a-z0-9-]+\.(svg|mmd|tex|json|jsonl|csv|log|txt)$/);
      assert.match(bytes.toString(), looks, name);
    }
  });
}

test('an audited run is saved', async () => {
  const page = await openPage({ path: '?audit=true&autoplay=0' });
  const { bytes } = await saved(page, await files(page), /^Recorded trace/);
  assert.match(bytes.toString(), /"audit":true/);
});

test('the stage is saved as it is: the picture has its size and the colours of messages', async () => {
  const page = await openPage({ path: '?autoplay=0&t=0.06' });
  const dialog = await files(page);
  const { name, bytes } = await saved(page, dialog, /^Stage \(PNG\)/);
  assert.match(name, /^quorumscope-pbft-4-replicas-stage-at-\d+ms-run-[0-9a-f]{8}\.png$/);
  const seen = await page.evaluate(async (data) => {
    const picture = await createImageBitmap(new Blob([Uint8Array.from(data)], { type: 'image/png' }));
    const canvas = new OffscreenCanvas(picture.width, picture.height);
    const context = canvas.getContext('2d');
    context.drawImage(picture, 0, 0);
    const { data: pixels } = context.getImageData(0, 0, picture.width, picture.height);
    const colours = new Set();
    for (let at = 0; at < pixels.length; at += 4) colours.add((pixels[at] << 16) | (pixels[at + 1] << 8) | pixels[at + 2]);
    const stage = document.querySelector('.stage canvas');
    return { width: picture.width, twice: stage.clientWidth * 2, colours: [...colours] };
  }, [...bytes]);
  assert.equal(seen.width, seen.twice);
  // Paper, and the sky of a request or the orange of a pre-prepare.
  assert.ok(seen.colours.includes(0xf4f2ec));
  assert.ok(seen.colours.includes(0x56b4e9) || seen.colours.includes(0xe69f00));
});

test('six formats are offered at first, and the keyboard and Search reach the others', async () => {
  const page = await openPage(still);
  await page.keyboard.press('d');
  const dialog = page.getByRole('dialog', { name: 'Files' });
  const titles = () => dialog.locator('.card:visible b').allInnerTexts();
  const first = ['Stage (PNG)', 'Step by step (PNG)', 'Space-time diagram (SVG)', 'Print or PDF', 'Video', 'Scenario (JSON)'];
  await becomes(async () => (await titles()).join(), first.join());
  await dialog.getByRole('button', { name: /^Scenario/ }).focus();
  for (const key of ['Tab', 'Enter', 'Tab']) await page.keyboard.press(key);
  assert.equal(await page.locator('.card:focus b').innerText(), 'Stage (SVG)');
  await accessible(page, 'dialog[open]');
  await dialog.getByText('More formats').click();
  await becomes(async () => (await titles()).length, 6);

  await page.keyboard.press('Escape');
  await page.keyboard.press('/');
  await page.locator('dialog.search input').fill('mermaid');
  await page.keyboard.press('Enter');
  await dialog.getByRole('button', { name: /^Mermaid/ }).waitFor();
});

test('a picture and the end of a film have the verdict, except in an exercise', async () => {
  for (const reveal of [1, 0]) {
    const page = await openPage({ path: `?preset=two-of-four&t=1.4&speed=5000&reveal=${reveal}` });
    const dialog = await files(page);
    const { bytes } = await saved(page, dialog, /^Stage \(SVG\)/);
    assert.equal(/>Agreement violated at/.test(String(bytes)), reveal === 1);
    assert.equal(await dialog.getByRole('button', { name: /^GIF/ }).count(), reveal);
    if (!reveal) continue;
    await page.evaluate(() => {
      const { fillText } = CanvasRenderingContext2D.prototype;
      globalThis.filmed = [];
      CanvasRenderingContext2D.prototype.fillText = function (...given) {
        if (!this.canvas.isConnected) globalThis.filmed.push(given[0]);
        fillText.apply(this, given);
      };
    });
    await saved(page, dialog, /^GIF/);
    assert.match(await page.evaluate(() => globalThis.filmed.join('\n')), /^No decision$[^]*^Agreement violated at/m);
  }
});

test('a stretch holds only what lies in it', async () => {
  const page = await openPage(still);
  const dialog = await files(page);
  const whole = await saved(page, dialog, /^Events \(JSON lines\)/);
  await dialog.getByRole('textbox', { name: 'Until' }).fill('100');
  const part = await saved(page, dialog, /^Events \(JSON lines\)/);
  const events = part.bytes.toString().trim().split('\n').map((line) => JSON.parse(line));
  assert.ok(events.length > 3 && part.bytes.length < whole.bytes.length);
  assert.ok(events.every((event) => event.at_ms <= 100));
  await dialog.getByRole('button', { name: 'Whole run', exact: true }).click();
  assert.equal((await saved(page, dialog, /^Events \(JSON lines\)/)).bytes.length, whole.bytes.length);
});

test('of two runs side by side, pictures and films show both, and data is of the one that is chosen', async () => {
  const page = await openPage({ path: '?beside=raft&autoplay=0&speed=200' });
  const beside = page.getByRole('region', { name: 'The second run' }).getByRole('img');
  const { width } = await beside.boundingBox();
  const dialog = await files(page);
  const text = async (title) => String((await saved(page, dialog, title)).bytes);
  assert.match(await text(/^Scenario/), /"protocol": "pbft"/);
  const chart = dialog.getByRole('button', { name: /^Chart \(SVG/ });
  await chart.waitFor();
  await dialog.getByLabel('Diagrams and data of').selectOption({ label: 'Raft consensus' });
  assert.match(await text(/^Scenario/), /"protocol": "raft"/);
  assert.equal(await chart.count(), 0, 'the chart that is open is not of that run');
  assert.match(await text(/^Stage \(SVG\)/), />R3<[^]*>S3<[^]*>Raft consensus · Time: /);
  await dialog.getByRole('textbox', { name: 'Until' }).fill('100');
  const { bytes } = await saved(page, dialog, /^GIF/);
  assert.ok(Math.abs(bytes.readUInt16LE(6) - 2 * width) < 4, 'the film is as wide as both stages');
  await accessible(page, 'dialog[open]');
});

test('a GIF moves, and shows the stage', async () => {
  const page = await openPage({ path: '?autoplay=0&speed=200', width: 640, height: 800 });
  const there = await stepped(page);
  const dialog = await files(page);
  await dialog.getByRole('textbox', { name: 'Until' }).fill('400');
  const { name, bytes } = await saved(page, dialog, /^GIF/);
  assert.match(name, /\.gif$/);
  const film = await page.evaluate(async (data) => {
    const decoder = new ImageDecoder({ data: Uint8Array.from(data), type: 'image/gif' });
    await decoder.tracks.ready;
    const count = decoder.tracks.selectedTrack.frameCount;
    const pixels = async (frameIndex) => {
      const { image } = await decoder.decode({ frameIndex });
      const canvas = new OffscreenCanvas(image.displayWidth, image.displayHeight);
      const context = canvas.getContext('2d');
      context.drawImage(image, 0, 0);
      return context.getImageData(0, 0, canvas.width, canvas.height).data;
    };
    const [first, middle] = [await pixels(0), await pixels(Math.floor(count / 2))];
    let differ = 0;
    for (let at = 0; at < first.length; at += 4) differ += first[at] !== middle[at] || first[at + 1] !== middle[at + 1];
    return { count, differ, ground: [...first.slice(0, 3)], pixels: first.length / 4 };
  }, [...bytes]);
  assert.equal(film.count, 21);
  assert.deepEqual(film.ground, [0xf4, 0xf2, 0xec]);
  assert.ok(film.differ > 200 && film.differ < film.pixels / 2, `${film.differ} pixels move`);
  assert.ok(bytes.length < 1_500_000, `${bytes.length} bytes`);
  await page.waitForFunction((hash) => document.querySelector('main').dataset.traceHash === hash, there);
});

test('a video is recorded and keeps the focus, a film can be given up, and Escape then closes the dialog', async () => {
  const page = await openPage({ path: '?autoplay=0&speed=200', width: 640, height: 800 });
  const there = await stepped(page);
  const dialog = await files(page);
  await dialog.getByRole('textbox', { name: 'Until' }).fill('300');
  const { name, bytes } = await saved(page, dialog, /^Video/);
  assert.match((await dialog.locator(':focus').allInnerTexts()).join(), /^Video/);
  assert.match(name, /\.webm$/);
  assert.equal(bytes.subarray(0, 4).toString('hex'), '1a45dfa3');
  assert.ok(bytes.length > 5_000, `${bytes.length} bytes`);
  await dialog.getByRole('textbox', { name: 'Until' }).fill('4000');
  await dialog.getByRole('button', { name: /^Video/ }).click();
  await dialog.getByRole('status').getByText(/^Video: \d+ %/).waitFor();
  await dialog.getByRole('button', { name: 'Cancel' }).click();
  await dialog.getByRole('button', { name: /^Video/, disabled: false }).waitFor();
  await page.waitForFunction((hash) => document.querySelector('main').dataset.traceHash === hash, there);

  await becomes(() => dialog.locator(':focus').count(), 0);
  await page.keyboard.press('Escape');
  assert.equal(await dialog.count(), 0);
});

test('figures fit the chosen size, or the dialog names a time range that does', async () => {
  const page = await openPage({ path: '?autoplay=0&requests=40' });
  const dialog = await files(page);
  const text = async (title) => (await saved(page, dialog, title)).bytes.toString();
  await dialog.getByLabel('Size of figures').selectOption('slide');
  assert.match(await text(/^Stage \(SVG\)/), /^<svg[^>]* width="1280" height="720"[^]*>Client</);
  await dialog.getByRole('button', { name: /^Space-time diagram \(SVG\)/ }).click();
  const advice = await dialog.getByText('is not readable on a slide').innerText();
  await dialog.getByRole('textbox', { name: 'Until' }).fill(advice.match(/to (\d+) ms fits/)[1]);
  assert.match(await text(/^Space-time diagram \(SVG\)/), /^<svg[^>]* width="1280" height="720"/);
});

test('the reason is saved once the run has one', async () => {
  const page = await openPage({ path: '?autoplay=0&preset=two-of-four' });
  await page.keyboard.press('End');
  await page.locator('.explanation').waitFor();
  const { bytes } = await saved(page, await files(page), /^Reason \(SVG\)/);
  assert.match(bytes.toString(), /^<svg[^>]* width="1280"[^]*>Safety violated</);
});

test('print has the diagram with caption, legend and link, and nothing else', async () => {
  const page = await openPage(still);
  await page.evaluate(() => (globalThis.print = () => (globalThis.printed = true)));
  const dialog = await files(page);
  await dialog.getByRole('button', { name: /^Print or PDF/ }).click();
  await page.waitForFunction(() => globalThis.printed);
  assert.ok(await page.locator('#figure-to-print svg').count() > 2, 'a long run is printed in rows');
  await dialog.getByRole('textbox', { name: 'Until' }).fill('400');
  await page.evaluate(() => (globalThis.printed = false));
  await dialog.getByRole('button', { name: /^Print or PDF/ }).click();
  await page.waitForFunction(() => globalThis.printed);
  await page.emulateMedia({ media: 'print' });
  const figure = page.locator('#figure-to-print');
  assert.ok(await figure.locator('svg').isVisible());
  const told = await figure.innerText();
  for (const words of ['4 replicas', 'PRE-PREPARE', 'COMMIT', '#s=1.']) assert.ok(told.includes(words), words);
  assert.equal(await page.locator('#page').isVisible(), false);
  const pdf = await page.pdf({ format: 'A4', landscape: true });
  assert.equal(pdf.subarray(0, 5).toString(), '%PDF-');
  assert.equal(pdf.toString('latin1').match(/\/Type \/Page\b/g).length, 1, 'one page');
  await page.emulateMedia({ media: 'screen' });
  assert.equal(await figure.isVisible(), false);
  await dialog.getByRole('button', { name: 'Close' }).click();
  await figure.waitFor({ state: 'detached' });
});

test('in a sandbox the file itself is shown, with a sentence', async () => {
  const host = await openHost('<iframe sandbox="allow-scripts" src="{page}?autoplay=0" width="1000" height="760" title="A run"></iframe>');
  const frame = host.frames()[1];
  await hasStarted(frame);
  const dialog = await files(frame);
  await dialog.getByRole('button', { name: /^Mermaid/ }).click();
  await dialog.getByText('may block downloads, so here is the file itself').waitFor();
  assert.match(await dialog.getByRole('textbox', { name: /\.mmd$/ }).inputValue(), /^sequenceDiagram/);
  await dialog.getByRole('button', { name: /^Stage \(PNG\)/ }).click();
  await frame.waitForFunction(() => document.querySelector('.inline img')?.naturalWidth > 100);
});

const CRASH = '{ "seed": 5, "nodes": 7, "script": [{ "at_ms": 100, "do": "crash", "node": 2 }] }';
const opened = (page, n = '7') => becomes(() => page.getByRole('textbox', { name: 'Replicas, n' }).inputValue(), n);

test('a scenario comes in by file, by paste and by drop', async () => {
  const page = await openPage({ calm: true });
  await files(page);
  await picked(page, 'crash.json', CRASH);
  await page.getByRole('status').getByText('crash.json is open.').waitFor();
  await opened(page);
  await accessible(page, '.notice');

  const send = (target, kind, text) => target.evaluate(([kind, text]) => {
    const data = new DataTransfer();
    data.setData('text', text);
    const event = kind === 'paste'
      ? new ClipboardEvent('paste', { clipboardData: data, bubbles: true })
      : new DragEvent('drop', { dataTransfer: data, bubbles: true, cancelable: true });
    document.body.dispatchEvent(event);
  }, [kind, text]);
  await scenarioOf(page, ({ nodes }) => nodes === 7);
  const link = page.url();
  for (const [kind, text, nodes] of [
    ['paste', CRASH.replace('7', '5'), '5'], ['drop', CRASH.replace('7', '6'), '6'], ['paste', link, '7'], ['paste', '?n=10', '10'],
  ]) {
    await send(page, kind, text);
    await opened(page, nodes);
  }

  // The address follows the run with a delay. Here it never does, so it still holds the pasted link.
  await scenarioOf(page, ({ nodes }) => nodes === 10);
  const held = await page.evaluate(() => {
    history.replaceState = () => {};
    return location.href;
  });
  await send(page, 'paste', '?n=5');
  await opened(page, '5');
  await send(page, 'paste', held);
  await opened(page, '10');
});

test('a paste into a field means the field, and a dragged file is announced and opens', async () => {
  const page = await openPage({ calm: true });
  await openPanel(page, 'Settings');
  const nodes = page.getByRole('textbox', { name: 'Replicas, n' });
  await nodes.focus();
  await nodes.evaluate((field, text) => {
    const data = new DataTransfer();
    data.setData('text', text);
    field.dispatchEvent(new ClipboardEvent('paste', { clipboardData: data, bubbles: true }));
  }, CRASH);
  await page.locator('body').press('End');
  await page.getByText('n = 4 tolerates f = 1').waitFor();

  await page.evaluate((text) => {
    const data = new DataTransfer();
    data.items.add(new File([text], 'crash.json'));
    globalThis.data = data;
    document.body.dispatchEvent(new DragEvent('dragover', { dataTransfer: data, bubbles: true, cancelable: true }));
  }, CRASH);
  assert.equal(await page.evaluate(() => getComputedStyle(document.body, '::after').content), '"Drop to open"');
  await page.evaluate(() => document.body.dispatchEvent(new DragEvent('drop', { dataTransfer: globalThis.data, bubbles: true, cancelable: true })));
  await page.getByRole('status').getByText('crash.json is open.').waitFor();
  await opened(page);
  assert.equal(await page.evaluate(() => document.documentElement.classList.contains('dropping')), false);
});

test('a run that is only to be watched takes no other in', async () => {
  const page = await openPage({ path: '?autoplay=0&editable=0' });
  const dialog = await files(page);
  assert.equal(await dialog.getByText('Choose a file').isVisible(), false);
  await picked(page, 'crash.json', CRASH);
  await page.getByRole('alert').getByText('crash.json cannot be opened: this run is read-only').waitFor();
  assert.match(await page.locator('.head .title').innerText(), /4 replicas/);
});

test('what cannot be opened is said with its place, and the run stays', async () => {
  const page = await openPage({ path: '?autoplay=0&t=0.124' });
  const before = [await attribute(page, 'data-trace-hash'), await attribute(page, 'data-events')];
  const bad = [
    ['{\n  "nodes": 4,,\n}', 'line 2 column 14'],
    ['{ "script": [{ "at_ms": 0, "do": "crash", "node": 99 }] }', 'script[0].node'],
    ['{ "nodse": 4 }', 'did you mean "nodes"?'],
    ['', 'it is empty'],
    ['{ "name": "a package", "main": "index.js" }', 'it holds no scenario'],
    ['[INFO] started https://example.org/?n=7\n[INFO] stopped', 'it holds no scenario'],
    ['\u0000\u0001', 'it is no text file'],
    ['Why is 2f+1 wrong? See https://example.org/ for more.', 'it holds no scenario'],
    ['<svg xmlns="http://www.w3.org/2000/svg"><a href="https://x.org/#s=1.abc"/></svg>', 'it holds no scenario'],
    ['{"event":"commit","node":"p0"}\n{"event":"prepare","node":"p1"}', 'it holds no scenario'],
    ['['.repeat(200_000), 'not valid JSON'],
    [`{ "seed": 1, "x": "${'y'.repeat(1_100_000)}" }`, 'longer than 1 MB'],
    ['https://host/#s=1.broken', 'damaged'],
    ['{"scenario":{"nodes":0},"trace_hash":"0","events":1}\n', 'scenario.nodes'],
  ];
  for (const [text, says] of bad) {
    await picked(page, 'bad.json', text);
    const alert = page.getByRole('alert').filter({ hasText: 'bad.json cannot be opened' });
    await alert.getByText(says).waitFor();
    assert.match(await alert.innerText(), /The run below is unchanged/);
    await alert.getByRole('button', { name: 'Close' }).click();
    assert.deepEqual([await attribute(page, 'data-trace-hash'), await attribute(page, 'data-events')], before);
  }
});

test('a recorded trace is held against its replay, and the first difference is named', async () => {
  const page = await openPage({ path: '?autoplay=0&n=7&seed=5&requests=2' });
  const dialog = await files(page);
  const trace = (await saved(page, dialog, /^Recorded trace/)).bytes.toString();
  const other = await openPage(still);
  await picked(other, 'run.jsonl', trace);
  await other.getByRole('status').getByText(/run\.jsonl is open: \d+ recorded events are the same in the replay, to the end/).waitFor();
  await opened(other);

  const lines = trace.split('\n');
  const event = JSON.parse(lines[21]);
  lines[21] = JSON.stringify({ ...event, at_ms: event.at_ms + 1 });
  await picked(other, 'changed.jsonl', lines.join('\n'));
  await other.getByRole('alert').getByText(/first in event 20 at .*: at_ms was recorded as/).waitFor();
  // A step is several events: the page stands right after the one in which it is.
  const stands = Number(await attribute(other, 'data-events'));
  assert.ok(stands > 20 && stands < 30, `after ${stands} events`);
  await other.getByText('Causal chain: why this happened').waitFor();
  await accessible(other);
});

test('a long trace is written between frames, can be given up, and opens again though packed', async () => {
  const page = await openPage({ path: '?autoplay=0&n=100&requests=1000' });
  const dialog = await files(page);
  await page.evaluate(() => {
    globalThis.frames = 0;
    requestAnimationFrame(function count() { globalThis.frames += 1; requestAnimationFrame(count); });
  });
  await dialog.getByRole('button', { name: /^Recorded trace/ }).click();
  await dialog.getByRole('status').getByText(/^Recorded trace: \d+ %/).waitFor();
  await dialog.getByRole('button', { name: 'Cancel' }).click();
  await dialog.getByRole('textbox', { name: 'Until' }).fill('300');
  await dialog.getByRole('checkbox', { name: /gzip/ }).check();
  const { name, bytes } = await saved(page, dialog, /^Recorded trace/);
  assert.ok(await page.evaluate(() => globalThis.frames) > 5, 'the page lives on meanwhile');
  assert.match(name, /\.jsonl\.gz$/);
  const lines = gunzipSync(bytes).toString().trimEnd().split('\n');
  assert.ok(lines.length > 1000 && lines.every((line) => JSON.parse(line)), `${lines.length} lines`);
  await page.setInputFiles('#file-in', { name, mimeType: 'application/gzip', buffer: bytes });
  await page.getByRole('status').getByText(/recorded events are the same in the replay/).waitFor();
});

for (const [name, options] of Object.entries({
  'on a phone in the dark': { width: 390, height: 844, dark: true, touch: true },
  'at 320 pixels': { width: 320, height: 640, touch: true },
})) {
  test(`the dialog is accessible and fits ${name}`, async () => {
    const page = await openPage({ ...options, ...still });
    await command(page, 'Files: save, open');
    await page.getByRole('dialog', { name: 'Files' }).waitFor();
    await accessible(page, 'dialog[open]');
    await fitsSideways(page);
  });
}
