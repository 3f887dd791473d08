// The run leaves the page as a link: what it brings back, in which forms, and how it is copied.

import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { command, openMenu, openPanel, showBelow } from './controls.mjs';
import { accessible, becomes, fitsSideways, openPage } from './harness.mjs';

const attribute = (page, name) => page.locator('main').getAttribute(name);
const shownBelow = (page) => page.locator('#bottom-panel :checked').innerText();
const dialogOf = (page) => page.getByRole('dialog', { name: 'Share this run' });
const more = (dialog) => dialog.getByRole('button', { name: 'More', exact: true }).click();

/** Opens the share dialog. */
async function share(page) {
  await page.getByRole('button', { name: 'Share', exact: true }).click();
  const dialog = dialogOf(page);
  await dialog.waitFor();
  return dialog;
}

/** What the dialog hands out, in a form. */
async function handed(dialog, form) {
  await dialog.getByRole('button', { name: form, exact: true }).click();
  return dialog.getByRole('textbox', { name: form, exact: true }).inputValue();
}

test('a link brings back the moment, what is open and what is selected', async () => {
  const page = await openPage({ path: '?autoplay=0&t=0.124' });
  await showBelow(page, 'Table of replica logs');
  await openPanel(page, 'Event log');
  await page.getByRole('button', { name: 'Full detail', exact: true }).click();
  await page.getByRole('button', { name: /^Replica 2/ }).first().click();
  const there = [await attribute(page, 'data-trace-hash'), await attribute(page, 'data-events')];
  assert.match(await (await openMenu(page)).locator('.run').innerText(), /^run [0-9a-f]{8}$/);
  await page.keyboard.press('Escape');
  const dialog = await share(page);
  const link = await handed(dialog, 'Link');
  await accessible(page, 'dialog[open]');

  const again = await openPage({ url: link });
  assert.deepEqual([await attribute(again, 'data-trace-hash'), await attribute(again, 'data-events')], there);
  assert.match(await (await openMenu(again)).locator('.run').innerText(), /the same run as in the link/);
  await again.keyboard.press('Escape');
  const chosen = (name) => again.getByRole('tab', { name }).getAttribute('aria-selected');
  assert.equal(await shownBelow(again), 'Table of replica logs');
  assert.equal(await chosen('Inspect'), 'true');
  await again.getByRole('heading', { name: 'Replica 2', exact: true }).waitFor();
  await openPanel(again, 'Event log');
  await becomes(() => again.getByRole('button', { name: 'Full detail', exact: true }).getAttribute('aria-pressed'), 'true');

  for (const box of ['This moment', 'Open tabs', 'Current selection']) await dialog.getByLabel(box).uncheck();
  const bare = await handed(dialog, 'Link');
  assert.ok(bare.length < link.length);
  const plain = await openPage({ url: bare.replace('#', '?autoplay=0#') });
  assert.equal(await attribute(plain, 'data-events'), '0');
  await plain.locator('.side.overview').waitFor();
});

test('a remark reaches the recipient as text at the shared moment, and leaves the sender’s run alone', async () => {
  const remark = '<b>Why</b> {n} & *now*?';
  for (const moment of ['t=0.6', 'autoplay=0']) {
    const page = await openPage({ path: `?preset=crashed-primary&${moment}` });
    const dialog = await share(page);
    const [address, plain] = [page.url(), await handed(dialog, 'Link')];
    const field = dialog.getByLabel('Your caption (up to 200 characters)');
    await field.fill(remark);
    await dialog.getByRole('checkbox', { name: 'This moment', checked: true, disabled: true }).waitFor();
    await accessible(page, 'dialog[open]');

    const recipient = await openPage({ url: await handed(dialog, 'Link') });
    await becomes(() => recipient.getByRole('note', { name: 'Author\'s note' }).innerText(), remark);
    await recipient.getByRole('button', { name: 'Play', exact: true }).waitFor();
    assert.deepEqual([page.url(), await page.locator('.authors-note').count()], [address, 0]);
    await field.fill('');
    await becomes(() => handed(dialog, 'Link'), plain);
  }
});

test('a frame is handed out of a size, without controls, paused at its moment, as an exercise', async () => {
  const page = await openPage({ path: '?preset=two-of-four&t=1.4' });
  const dialog = await share(page);
  await dialog.getByRole('button', { name: 'Web page' }).click();
  await dialog.getByRole('radio', { name: 'Player' }).check();
  await dialog.getByLabel('Without controls').check();
  await dialog.getByLabel('As an exercise').check();
  const width = dialog.getByRole('textbox', { name: 'Width' });
  await width.fill('wide');
  await dialog.getByRole('button', { name: 'Copy' }).click();
  await dialog.getByText('Correct the red field first.').waitFor();
  await width.fill('500');
  await width.blur();
  await accessible(page, 'dialog[open]');
  const markup = await handed(dialog, 'Web page');
  assert.match(markup, /width="500" height="400"/);
  assert.doesNotMatch(markup, /traitor|Byzantine(?! Fault Tolerance)|lie|two-of-four/i);
  const url = await page.evaluate((text) => new DOMParser().parseFromString(text, 'text/html').querySelector('iframe').src, markup);
  const frame = await openPage({ url, width: 500, height: 400 });
  assert.equal(await attribute(frame, 'data-events'), await attribute(page, 'data-events'));
  assert.equal(await frame.locator('.transport').isVisible(), false);
});

test('the clipboard has the link, and each form is what its place wants', async () => {
  const page = await openPage({ path: '?autoplay=0', permissions: ['clipboard-read', 'clipboard-write'] });
  const dialog = await share(page);
  await dialog.getByRole('button', { name: 'Copy', exact: true }).click();
  await dialog.getByRole('status').getByText('Link: copied.').waitFor();
  const link = await handed(dialog, 'Link');
  assert.equal(await page.evaluate(() => navigator.clipboard.readText()), link);

  assert.deepEqual(await dialog.getByRole('group', { name: 'Format' }).getByRole('button').allInnerTexts(), ['Link', 'Web page', 'Picture', 'Markdown', 'More']);
  await more(dialog);
  assert.ok((await handed(dialog, 'Description')).endsWith(link));
  assert.equal(await dialog.getByText('copied.').count(), 0, 'the clipboard does not have this text');
  await dialog.getByRole('button', { name: 'Web page' }).click();
  await dialog.getByRole('radio', { name: 'Player' }).check();
  const markup = await handed(dialog, 'Web page');
  const frame = await page.evaluate((text) => {
    const frame = new DOMParser().parseFromString(text, 'text/html').querySelector('iframe');
    return [frame.src, frame.title];
  }, markup);
  assert.ok(frame[0].includes('?embed=1&view=stage,overview#s=1.') && frame[1].includes('replicas'));
  await dialog.getByRole('button', { name: 'Markdown' }).click();
  await dialog.getByRole('radio', { name: 'Only a link' }).check();
  assert.match(await handed(dialog, 'Markdown'), /^\[.*\]\(http.*#s=1\..*\)$/);
  assert.match(await handed(dialog, 'Jupyter'), /^from IPython\.display import IFrame\nIFrame\("http.*\?embed=1&view=stage,overview#s=1\.[^"]*", /);
  assert.match(await handed(dialog, 'LaTeX'), /^\\href\{http[^#]*\\#s=1\.[^}]*\}\{.*\}$/);
  await dialog.getByLabel('Only the run, as when embedded').check();
  assert.ok((await handed(dialog, 'Link')).includes('?embed=1&view=stage,overview#'));
});

for (const [open, said] of [[true, 'Link: copied.'], [false, 'Link: selected; press Ctrl+C or ⌘C.']]) {
  test(`where the clipboard is closed, the old command ${open ? 'copies' : 'is tried, and the text stays selected'}`, async () => {
    const page = await openPage({ path: '?autoplay=0' });
    await page.evaluate((open) => {
      navigator.clipboard.writeText = () => Promise.reject(new Error('closed'));
      document.execCommand = (name) => {
        globalThis.copied = [name, document.activeElement.value.slice(document.activeElement.selectionStart, document.activeElement.selectionEnd)];
        return open;
      };
    }, open);
    const dialog = await share(page);
    const link = await handed(dialog, 'Link');
    await dialog.getByRole('button', { name: 'Copy', exact: true }).click();
    await dialog.getByRole('status').getByText(said).waitFor();
    assert.deepEqual(await page.evaluate(() => globalThis.copied), ['copy', link]);
  });
}

test('the browser’s own way to share is offered where there is one, and the QR code is that of the link', async () => {
  const page = await openPage({ path: '?autoplay=0' });
  await page.evaluate(() => {
    Object.defineProperty(navigator, 'share', { configurable: true, value: async (what) => void (globalThis.sent = what) });
  });
  const dialog = await share(page);
  await dialog.getByRole('button', { name: 'Send with…' }).click();
  await dialog.getByRole('status').getByText('Shared.').waitFor();
  const sent = await page.evaluate(() => globalThis.sent);
  assert.equal(sent.url, await handed(dialog, 'Link'));
  assert.ok(sent.title && sent.text);

  await dialog.getByRole('button', { name: 'QR code' }).click();
  const picture = dialog.getByRole('img', { name: 'QR code of the link' });
  await picture.waitFor();
  await accessible(page, 'dialog[open]');
  const side = Number((await picture.getAttribute('viewBox')).split(' ')[2]) - 8;
  const dark = new Set((await picture.locator('path').getAttribute('d')).split('M').slice(1).map((square) => square.split('h')[0]));
  // Three corners have the finder's ring; the fourth does not. 17 more than four times the version.
  assert.equal((side - 17) % 4, 0);
  for (const [x, y] of [[0, 0], [side - 7, 0], [0, side - 7]]) {
    for (let at = 0; at < 7; at += 1) assert.ok(dark.has(`${x + at} ${y}`) && dark.has(`${x} ${y + at}`));
    assert.ok(!dark.has(`${x + 1} ${y + 1}`) && dark.has(`${x + 3} ${y + 3}`));
  }
  if (await page.evaluate(() => 'BarcodeDetector' in globalThis)) {
    const formats = await page.evaluate(() => globalThis.BarcodeDetector.getSupportedFormats());
    if (formats.includes('qr_code')) {
      const read = await picture.evaluate(async (svg) => {
        const image = new Image();
        image.src = 'data:image/svg+xml,' + encodeURIComponent(new XMLSerializer().serializeToString(svg));
        await image.decode();
        return (await new globalThis.BarcodeDetector({ formats: ['qr_code'] }).detect(image))[0]?.rawValue;
      });
      assert.equal(read, await handed(dialog, 'Link'));
    }
  }
});

test('a link that no QR code holds is said, with what can be left out', async () => {
  const page = await openPage({ path: '?autoplay=0' });
  // So many faults that their link alone is too long.
  await page.evaluate(() => {
    const fault = (i) => ({ at_ms: (i * i * 7919) % 100_003, do: 'slow', from: i % 4, extra_ms: (i * i * 104_729) % 9_973 });
    const document = { until_ms: 100_003, script: Array.from({ length: 700 }, (_, i) => fault(i)) };
    const data = new DataTransfer();
    data.setData('text', JSON.stringify(document));
    globalThis.document.body.dispatchEvent(new ClipboardEvent('paste', { clipboardData: data, bubbles: true }));
  });
  await page.getByRole('status').getByText('The pasted text is open.').waitFor();
  for (let step = 0; step < 2; step += 1) await page.locator('body').press('ArrowRight');
  const dialog = await share(page);
  await dialog.getByRole('button', { name: 'QR code' }).click();
  const alert = dialog.getByRole('alert');
  await alert.getByText('characters are too many: a QR code holds at most 2,953').waitFor();
  await accessible(page, 'dialog[open]');
  await alert.getByRole('button', { name: 'Leave out time and layout' }).click();
  await becomes(() => dialog.getByLabel('This moment').isChecked(), false);
  await dialog.getByRole('button', { name: 'QR code' }).click();
  await alert.getByText('The link cannot be shortened further').waitFor();
});

for (const [name, options] of Object.entries({
  'on a phone in the dark': { width: 390, height: 844, dark: true, touch: true },
  'at 320 pixels': { width: 320, height: 640, touch: true },
})) {
  test(`the dialog is accessible and fits ${name}`, async () => {
    const page = await openPage({ ...options, path: '?autoplay=0' });
    const dialog = await share(page);
    await dialog.getByRole('button', { name: 'QR code' }).click();
    await dialog.getByRole('img', { name: 'QR code of the link' }).waitFor();
    await accessible(page, 'dialog[open]');
    await fitsSideways(page);
  });
}

test('a run that is too long for a link is handed out as a file', async () => {
  const page = await openPage({ path: '?autoplay=0' });
  const slow = (_, at) => ({ at_ms: 9000 + ((at * 7919) % 9973), do: 'slow', from: at % 4, extra_ms: ((at * 104_729) % 9_999_991) / 1000 });
  const script = Array.from({ length: 9900 }, slow);
  const long = JSON.stringify({ nodes: 4, workload: { requests: 1 }, script });
  await command(page, 'Files: save, open');
  await page.setInputFiles('#file-in', { name: 'long.json', mimeType: 'application/json', buffer: Buffer.from(long) });
  await page.waitForFunction(() => !location.hash);
  const dialog = await share(page);
  await dialog.getByText('this run is too long for a link').waitFor();
  await accessible(page, 'dialog[open]');
  await dialog.getByRole('button', { name: 'Save as a file…' }).click();
  await page.getByRole('dialog', { name: 'Files' }).waitFor();
});

test('a link to localhost has a warning, and its description counts only faults', async () => {
  const dialog = await share(await openPage({ path: '?preset=chord-exam&autoplay=0' }));
  assert.match(await dialog.innerText(), /works only on this computer/);
  assert.equal(await dialog.getByLabel('Current selection').isChecked(), false);
  await more(dialog);
  assert.match(await handed(dialog, 'Description'), /9 nodes, seed 1/);
  const crashed = await share(await openPage({ path: '?preset=crashed-primary&autoplay=0' }));
  await more(crashed);
  assert.match(await handed(crashed, 'Description'), /1 scripted fault,/);
});

test('a picture and an animation come with Markdown that links them to the run', async () => {
  const page = await openPage({ path: '?preset=two-of-four&t=0.1&speed=5000' });
  const there = await attribute(page, 'data-trace-hash');
  const dialog = await share(page);
  await dialog.getByLabel('Only the run').check();
  await dialog.getByLabel('As an exercise').check();
  await dialog.getByRole('button', { name: 'Picture', exact: true }).click();
  await dialog.getByLabel('As an exercise').waitFor({ state: 'hidden' });
  const markdown = async () => /^\[!\[.+\]\((.+)\)\]\((.+)\)$/.exec(await dialog.getByRole('textbox', { name: 'Markdown' }).inputValue());
  for (const name of ['Stage (PNG)', 'Step by step (PNG)', 'GIF']) {
    const [file] = await Promise.all([page.waitForEvent('download', { timeout: 60_000 }), dialog.getByRole('button', { name }).click()]);
    await becomes(async () => (await markdown())?.[1], file.suggestedFilename());
  }
  await accessible(page, 'dialog[open]');
  assert.equal(await attribute(await openPage({ url: (await markdown())[2] }), 'data-trace-hash'), there);
});

test('the shared animation gives each phase its time, repeats no frame and ends on the point', async () => {
  const page = await openPage({ path: '?n=4&f=2&attack=two-faced&latency=40&autoplay=0', width: 640, height: 800 });
  const dialog = await share(page);
  await dialog.getByRole('button', { name: 'Picture', exact: true }).click();
  await page.evaluate(() => {
    const { fillText } = CanvasRenderingContext2D.prototype;
    globalThis.filmed = [];
    CanvasRenderingContext2D.prototype.fillText = function (...given) {
      if (!this.canvas.isConnected) globalThis.filmed.push(given[0]);
      fillText.apply(this, given);
    };
  });
  const [file] = await Promise.all([page.waitForEvent('download', { timeout: 120_000 }), dialog.getByRole('button', { name: 'GIF' }).click()]);
  assert.match(await page.evaluate(() => globalThis.filmed.join('\n')), /^Pre-prepare: [^]*^Commit: [^]*^4 replicas tolerate only one traitor/m);
  const { seconds, count, repeats } = await page.evaluate(async (data) => {
    const decoder = new ImageDecoder({ data: Uint8Array.from(atob(data), (it) => it.charCodeAt(0)), type: 'image/gif' });
    await decoder.tracks.ready;
    const found = { seconds: 0, count: decoder.tracks.selectedTrack.frameCount, repeats: 0 };
    let before;
    for (let frameIndex = 0; frameIndex < found.count; frameIndex += 1) {
      const { image } = await decoder.decode({ frameIndex });
      const pixels = new Uint32Array(image.allocationSize() / 4);
      await image.copyTo(pixels);
      found.seconds += image.duration / 1e6;
      found.repeats += Number(before?.every((it, at) => it === pixels[at]) ?? false);
      before = pixels;
      image.close();
    }
    return found;
  }, await readFile(await file.path(), 'base64'));
  assert.ok(seconds > 10 && seconds < 30 && repeats < count / 10, JSON.stringify({ seconds, count, repeats }));
});

test('four replicas survive one crash of the primary and not two, and so does the link', async () => {
  const page = await openPage({ path: '?latency=40&autoplay=0&motion=0' });
  const says = (shown, words) => shown.locator('.caption').filter({ hasText: words }).waitFor({ timeout: 30_000 });
  const crashed = (shown) => shown.getByRole('button', { name: /^Replica \d,.* crashed/ }).count();
  const crash = page.locator('.experiments').getByRole('button', { name: 'Crash the primary' });
  await crash.click();
  await says(page, 'only costs time');
  assert.equal(await crashed(page), 1);
  await crash.click();
  await says(page, 'Only 2 of 4 replicas');
  assert.equal(await crashed(page), 2);

  const dialog = await share(page);
  // Otherwise the link tells both crashes from their start, which takes half a minute.
  await dialog.getByRole('checkbox', { name: /^This moment/ }).check();
  const shared = await openPage({ url: await handed(dialog, 'Link') });
  await says(shared, 'Only 2 of 4 replicas');
  assert.equal(await crashed(shared), 2);
});

test('a shared failure plays from before its fault, unless the sender chooses the moment', async () => {
  const page = await openPage({ path: '?latency=40&autoplay=0&motion=0' });
  const says = (shown, words) => shown.locator('.caption').filter({ hasText: words }).waitFor({ timeout: 30_000 });
  await page.getByRole('button', { name: 'Crash the primary' }).click();
  await says(page, 'only costs time');
  const dialog = await share(page);
  const played = await openPage({ url: await handed(dialog, 'Link') });
  await says(played, 'Fault: The primary');
  await says(played, 'only costs time');
  await becomes(() => attribute(played, 'data-events'), await attribute(page, 'data-events'));

  await dialog.getByRole('checkbox', { name: /^This moment/ }).check();
  const paused = await openPage({ url: await handed(dialog, 'Link') });
  assert.equal(await attribute(paused, 'data-events'), await attribute(page, 'data-events'));
});
