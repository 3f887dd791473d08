// The element as a figure: its still, the takeover by the live frame, the queue and the release.
//
// A mock stands in for the page where a test decides when a frame loads or fails.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { newPage, theSite } from './chromium.mjs';
import { MOCK, frameOf, shown, shows, themeOfScreenshot } from './figures.mjs';
import { accessible, becomes, fitsSideways, hasStarted, openHost, openPage, painted, withoutWaiting } from './harness.mjs';
import { native } from './native.mjs';
import { DIST } from './site.mjs';
import { SPLIT_ONLY } from './split.mjs';

/** @import { Page } from 'playwright-core' */

const SCRIPT = '<script src="{page}embed.js"></script>';
const STILL = '<p>The still</p><a href="#open">Open</a>';
const GAP = '<div style="height:4000px"></div>';
/** Longer than a figure's turn in the queue, and than the delay of a release. */
const LONG_MS = 20_000;

/** @type {(id: string, attributes?: string, still?: string) => string} */
const mock = (id, attributes = '', still = STILL) => (
  `<quorumscope-run figure id="${id}" title="Figure ${id}" page="/mock" instance="${id}" height="200" ${attributes}>${still}</quorumscope-run>`
);

/**
 * Opens a host page whose clock the test can advance. The script runs before the elements are parsed.
 * @param {string} body
 */
async function openMocks(body) {
  (await theSite()).pages.set('/mock', MOCK);
  const host = await openHost(SCRIPT + body, { fresh: true });
  await host.clock.install();
  await host.reload();
  return host;
}

/** @type {(host: Page) => Promise<string>} The figures that have a frame. */
const loaded = (host) => host.locator('quorumscope-run:has(iframe)').evaluateAll((all) => all.map(({ id }) => id).join());

/** @type {(host: Page, selector: string) => Promise<void>} */
async function scrollTo(host, selector) {
  await host.locator(selector).evaluate((part) => part.scrollIntoView({ block: 'center' }));
  await painted(host, 3);
}

/** @type {(host: Page, milliseconds: number) => Promise<void>} Lets the observers report, and then time pass. */
async function wait(host, milliseconds) {
  await host.screenshot();
  await host.clock.runFor(milliseconds);
}

test('the still stays until the frame is drawn, and then leaves the keyboard and screen readers', async () => {
  const host = await openMocks(`<button>Before</button>${mock('a', 'undrawn caption="<b>&amp;"')}<button>After</button>`);
  const frame = await frameOf(host, '#a');
  const query = new URL(frame.url()).searchParams;
  assert.deepEqual(['figure', 'caption', 'autoresize'].map((name) => query.get(name)), ['', '<b>&', null]);
  const stops = async () => {
    await host.getByRole('button', { name: 'Before' }).focus();
    const names = [];
    while (names.at(-1) !== 'BUTTON') {
      await host.keyboard.press('Tab');
      names.push(await host.evaluate(() => document.activeElement.tagName));
    }
    return names;
  };
  assert.equal(await shown(host, '#a'), 'still');
  assert.deepEqual(await stops(), ['A', 'BUTTON']);
  await frame.evaluate(() => globalThis.send('drawn'));
  await shows(host, '#a', 'live');
  assert.deepEqual(await stops(), ['IFRAME', 'BUTTON']);
  assert.doesNotMatch(await host.locator('body').ariaSnapshot(), /The still|Open/);
});

test('the keyboard stays on the link of a still, and Tab leads from there into the frame', async () => {
  const host = await openMocks(mock('a', 'undrawn'));
  const frame = await frameOf(host, '#a');
  await host.keyboard.press('Tab');
  await frame.evaluate(() => globalThis.send('drawn'));
  await host.waitForFunction(() => !document.querySelector('iframe').inert);
  assert.equal(await shown(host, '#a'), 'still');
  assert.equal(await host.evaluate(() => document.activeElement.textContent), 'Open');
  await host.keyboard.press('Tab');
  await shows(host, '#a', 'live');
  assert.equal(await frame.evaluate(() => document.hasFocus() && document.activeElement.textContent), 'Play');
});

test('the focus that a click gave to the link passes to the frame', async () => {
  const host = await openMocks(mock('a', 'undrawn'));
  const frame = await frameOf(host, '#a');
  await host.getByRole('link').click();
  await frame.evaluate(() => globalThis.send('drawn'));
  await shows(host, '#a', 'live');
  assert.equal(await host.evaluate(() => document.activeElement.tagName), 'IFRAME');
});

test('figures load one at a time, the nearest first, and a failure or a hang keeps the still', async () => {
  const near = ['a', 'b', 'c', 'd'].map((id) => mock(id, 'held')).join('');
  const host = await openMocks(`<main hidden>${near}${GAP}${mock('far')}</main>`);
  // They appear together, wherever the parser has paused.
  await host.locator('main').evaluate((main) => { main.hidden = false; });
  const first = await frameOf(host, '#b');
  await wait(host, 100);
  assert.equal(await loaded(host), 'b');
  await first.evaluate(() => globalThis.start());
  await becomes(() => loaded(host), 'b,c');
  await (await frameOf(host, '#c')).evaluate(() => globalThis.send('error', { code: 'stopped' }));
  await becomes(() => loaded(host), 'a,b');
  await wait(host, LONG_MS);
  await becomes(() => loaded(host), 'a,b,d');
  assert.deepEqual(await Promise.all(['#a', '#b', '#c'].map((id) => shown(host, id))), ['still', 'live', 'still']);
  await (await frameOf(host, '#a')).evaluate(() => globalThis.start());
  await shows(host, '#a', 'live');
  await scrollTo(host, '#far');
  await shows(host, '#far', 'live');
  await scrollTo(host, '#a');
  await becomes(() => loaded(host).then((ids) => ids.includes('c')), true, 'a failed figure tries again');
});

test('a press on a still loads its figure ahead of the queue, and plays it once it is drawn', async () => {
  const host = await openMocks(mock('a', 'undrawn') + mock('b', 'undrawn'));
  await becomes(async () => (await loaded(host)).length, 1);
  const [first, waiting] = await loaded(host) === 'a' ? ['#a', '#b'] : ['#b', '#a'];
  await host.locator(`${first} a`).click();
  await host.locator(`${waiting} p`).click();
  const frames = await Promise.all([first, waiting].map((selector) => frameOf(host, selector)));
  const plays = () => Promise.all(frames.map((frame) => frame.evaluate(() => globalThis.calls?.filter((name) => name === 'play').length))).then(String);
  await becomes(plays, '0,0');
  for (const frame of frames) await frame.evaluate(() => globalThis.send('drawn'));
  await becomes(plays, '0,1');
  await scrollTo(host, first);
  assert.equal(await plays(), '0,1');
});

test('a selection in the notes does not swallow a press, and one in the still is no press', async () => {
  const still = '<img alt="A picture" width="200" height="60"><p>The still</p>';
  const host = await openMocks(`<p id="prose">Prose</p>${mock('a', 'undrawn', still)}`);
  await frameOf(host, '#a');
  const isPressedAfterSelecting = (selector) => host.locator(selector).evaluate((text) => {
    const picture = document.querySelector('#a img');
    getSelection().selectAllChildren(text);
    picture.click();
    return getComputedStyle(picture).cursor === 'progress';
  });
  assert.equal(await isPressedAfterSelecting('#a p'), false);
  assert.equal(await isPressedAfterSelecting('#prose'), true);
});

test('a far figure goes back to its still, unless it was used; print has the stills of all', async () => {
  const host = await openMocks(`${mock('plain')}${mock('used')}${mock('called')}${GAP}${mock('far')}`);
  for (const id of ['#plain', '#used', '#called']) await shows(host, id, 'live');
  await (await frameOf(host, '#used')).getByRole('button').click();
  await host.mouse.click(1000, 10);
  await host.locator('#called').evaluate((figure) => figure.call('play'));
  await host.emulateMedia({ media: 'print' });
  assert.deepEqual(await Promise.all(['#plain', '#used', '#far'].map((id) => shown(host, id))), ['still', 'still', 'still']);
  await host.emulateMedia({ media: 'screen' });
  await scrollTo(host, '#far');
  await wait(host, LONG_MS);
  await becomes(() => loaded(host), 'used,called,far');
  assert.equal(await shown(host, '#plain'), 'still');
  await scrollTo(host, '#plain');
  await shows(host, '#plain', 'live');
});

test('a call loads a figure that is far away, and one that only reads does not keep it', async () => {
  const host = await openMocks(GAP + mock('a'));
  for (const round of [1, 2]) {
    assert.equal(await host.locator('#a').evaluate((figure) => figure.call('getMetrics')), 'getMetrics', `round ${round}`);
    await wait(host, LONG_MS);
    await becomes(() => loaded(host), '');
  }
});

test('a call is rejected if its figure fails to load', async () => {
  const host = await openMocks(mock('a', 'held'));
  const frame = await frameOf(host, '#a');
  const answer = host.locator('#a').evaluate((figure) => figure.call('play').catch((error) => error.message));
  await wait(host, 100);
  await frame.evaluate(() => globalThis.send('error', { code: 'not-loaded' }));
  assert.match(await answer, /went back to its preview image/);
});

test('a scenario that is refused keeps the still, although the frame has drawn another run', async () => {
  const host = await openMocks(mock('a', 'refusing scenario="{}"'));
  await host.getByRole('alert').waitFor();
  assert.equal(await shown(host, '#a'), 'still');
});

test('a figure without a still shows its frame at once, at its height', async () => {
  const host = await openMocks(mock('a', 'held', '\n'));
  await shows(host, '#a', 'live');
  const { width, height } = await host.locator('iframe').boundingBox();
  assert.deepEqual([width, height], [640, 200]);
});

test('a figure that is hidden, moved, copied or given another scenario has one frame while it is shown', async () => {
  const host = await openMocks(`<section hidden>${mock('a')}</section>`);
  await wait(host, 100);
  assert.equal(await loaded(host), '');
  const changes = [
    (section) => { section.hidden = false; },
    (section) => document.body.append(section),
    (section) => { section.innerHTML = String(section.innerHTML); },
    (section) => section.firstChild.setAttribute('scenario', 'scaling'),
  ];
  for (const change of changes) {
    await host.locator('section').evaluate(change);
    await wait(host, 100);
    await shows(host, '#a', 'live');
    assert.equal(await host.locator('iframe').count(), 1);
  }
  assert.match((await frameOf(host, '#a')).url(), /preset=scaling/);
});

test('a figure whose frame is removed shows its still, and loads again', async () => {
  const host = await openMocks(mock('a', 'undrawn'));
  await (await frameOf(host, '#a')).evaluate(() => globalThis.send('drawn'));
  await shows(host, '#a', 'live');
  await host.locator('iframe').evaluate((frame) => frame.remove());
  await shows(host, '#a', 'still');
  await frameOf(host, '#a');
  const removeAndCall = (figure) => {
    figure.querySelector('iframe').remove();
    return figure.call('play');
  };
  assert.equal(await host.locator('#a').evaluate(removeAndCall), 'play');
});

for (const kind of ['figure', 'player']) {
  const element = (attributes) => mock('a', attributes, '').replace(' figure ', kind === 'figure' ? ' figure ' : ' ');

  test(`a ${kind} loads again for each changed parameter, and for no other change`, async () => {
    const host = await openMocks(element('scenario="scaling" autoplay'));
    const run = host.locator('#a');
    const frame = await host.locator('iframe').elementHandle();
    await run.evaluate((own) => {
      own.removeAttribute('autoplay');
      const harmless = { scenario: 'scaling', title: 'Another', class: 'wide', 'data-seen': '', tabindex: '-1' };
      for (const [name, value] of Object.entries(harmless)) own.setAttribute(name, value);
    });
    await wait(host, 100);
    assert.deepEqual(await frame.evaluate((own) => [own.isConnected, own.title]), [true, 'Another']);
    for (const [name, value] of [['view', 'charts'], ['lang', 'de'], ['figure', 'cores']]) {
      await run.evaluate((own, attribute) => own.setAttribute(...attribute), [name, value]);
      await host.locator(`iframe[src*="${name}=${value}"]`).waitFor();
    }
    await run.evaluate((own) => own.removeAttribute('view'));
    await host.locator('iframe:not([src*="view="])').waitFor();
    assert.equal(await host.locator('iframe').count(), 1);
  });

  test(`a ${kind} obeys hidden and height, and replaces a lost frame`, async () => {
    const host = await openMocks(element('style="display:block"'));
    const run = host.locator('#a');
    await host.locator('iframe').evaluate((frame) => frame.remove());
    await host.locator('iframe').waitFor();
    await run.evaluate((own) => own.setAttribute('height', '300'));
    assert.equal((await host.locator('iframe').boundingBox()).height, 300);
    await run.evaluate((own) => { own.hidden = true; });
    assert.equal(await run.boundingBox(), null);
  });
}

test('in a scrolling box, a figure loads before it comes into sight', async () => {
  const below = (pixels) => `<div style="height:${pixels}px"></div>`;
  const host = await openMocks(`<div style="height:400px;overflow:auto">${below(500)}${mock('near')}${below(400)}${mock('far')}</div>`);
  await frameOf(host, '#near');
  await wait(host, LONG_MS);
  assert.equal(await loaded(host), 'near');
});

test('a figure loads from half a screen away, and no further', async () => {
  const host = await openMocks(`<div style="height:1100px"></div>${mock('near')}${mock('far')}`);
  await frameOf(host, '#near');
  await wait(host, LONG_MS);
  assert.equal(await loaded(host), 'near');
});

const quorumscope = native('--bin', 'quorumscope');
const FIGURE = 'quorumscope-run';
const HEAD = '<!doctype html><html lang="en"><meta charset="utf-8"><title>Notes</title><link rel="icon" href="data:,">';

/** Serves a page of notes with the snippet that the command line writes. */
async function writeNotes({ hasScript = true, source = '?preset=scaling' } = {}) {
  const { origin, below, pages } = await theSite();
  const { status, stdout, stderr } = quorumscope(['export', 'figure-html', source, '--page', origin + below]);
  assert.equal(status, 0, stderr);
  const snippet = hasScript ? stdout : stdout.replace(/<script.*?<\/script>/, '');
  pages.set('/notes', `${HEAD}<main><h1>Notes</h1>${snippet}<p id="after">After</p></main>`);
}

/** Opens those notes; the other options are those of `openPage`. */
async function openNotes({ hasScript = true, source, ...options } = {}) {
  await writeNotes({ hasScript, source });
  return openPage({ ...options, url: `${(await theSite()).foreign}/notes`, started: false });
}

/** @type {(host: Page) => Promise<void>} Lets `embed.js` arrive late. */
async function addScript(host) {
  const { origin, below } = await theSite();
  await host.addScriptTag({ url: `${origin}${below}embed.js` });
}

/** @type {(host: Page) => Promise<unknown[]>} */
const boxes = (host) => Promise.all([FIGURE, '#after'].map((selector) => host.locator(selector).boundingBox()));

for (const [width, dark] of [[1280, false], [320, true]]) {
  test(`the live figure takes over from the snippet's still, and nothing moves: ${width} px`, async () => {
    const host = await openNotes({ width, dark, hasScript: false });
    assert.equal(await shown(host, FIGURE), 'still');
    const before = await boxes(host);
    const [sentence] = (await host.locator(FIGURE).innerText()).trim().split('\n');
    await accessible(host);
    await addScript(host);
    const frame = await frameOf(host, FIGURE);
    await hasStarted(frame);
    await frame.getByText(sentence).first().waitFor();
    await shows(host, FIGURE, 'live');
    assert.deepEqual(await boxes(host), before);
    await fitsSideways(host);
    await accessible(host);
  });
}

test('a figure whose still was pressed plays from its first step', async () => {
  const host = await openNotes({ hasScript: false });
  await host.locator(`${FIGURE} img`).evaluate((image) => { customElements.whenDefined('quorumscope-run').then(() => image.click()); });
  await addScript(host);
  const frame = await frameOf(host, FIGURE);
  await frame.getByRole('button', { name: 'Pause', exact: true }).waitFor();
  await frame.locator('.steps .now:first-child').waitFor({ state: 'attached' });
});

/** Opens a page with a snippet of version 0.20.0; the options are those of `openPage`. */
async function openReleased(options) {
  const { origin, below, foreign, pages } = await theSite();
  const snippet = readFileSync(new URL('../compat/snippet-0.20.0.html', import.meta.url), 'utf8');
  pages.set('/released', HEAD + snippet.replaceAll('https://quorumscope.example/', origin + below));
  return openPage({ ...options, url: `${foreign}/released`, started: false });
}

test('on a phone, the sentence of a snippet of version 0.20.0 stays in its place', async () => {
  const host = await openReleased({ width: 390 });
  const frame = await frameOf(host, FIGURE);
  await shows(host, FIGURE, 'live');
  const [still, live] = [await host.locator(`${FIGURE} img + div`).boundingBox(), await frame.locator('.sentence').boundingBox()];
  assert.equal(still.y, live.y);
});

test('a snippet of version 0.20.0 comes alive', async () => {
  const host = await openReleased();
  const frame = await frameOf(host, FIGURE);
  await hasStarted(frame);
  await shows(host, FIGURE, 'live');
  await frame.getByText('A reply takes two trips').first().waitFor();
  assert.equal(await frame.getByRole('slider', { name: /latency/i }).count(), 1);
});

/** @type {(host: Page) => Promise<[string, string, string]>} The still or the sentence of a redrawn one, and its theme, in print. */
async function printed(host) {
  let result;
  // A hidden frame cannot report that it is idle.
  await withoutWaiting(host, async () => {
    await host.emulateMedia({ media: 'print' });
    const redrawn = host.locator('.redrawn:visible');
    const svg = await redrawn.count() ? decodeURIComponent(await redrawn.getAttribute('src')) : '';
    const theme = await host.evaluate(themeOfScreenshot, (await host.locator(FIGURE).screenshot()).toString('base64'));
    result = [await shown(host, FIGURE), /<title>(.*?)[:.]/.exec(svg)?.[1] ?? '', theme];
    await host.emulateMedia({ media: 'screen' });
  });
  return result;
}

test('a figure prints as a light still, also after use, with the setting of its reader', async () => {
  const host = await openNotes({ dark: true });
  await host.addStyleTag({ content: '@media screen { :root { color-scheme: dark; } }' });
  const frame = await frameOf(host, FIGURE);
  await hasStarted(frame);
  await shows(host, FIGURE, 'live');
  await frame.getByRole('button', { name: 'Play', exact: true }).click();
  assert.deepEqual(await printed(host), ['still', '', 'light']);
  for (const key of ['ArrowRight', 'ArrowRight']) await frame.getByRole('slider', { name: 'Servers' }).press(key);
  await becomes(() => printed(host).then(String), ',3 servers keep up,light');
  await frame.getByRole('button', { name: 'Reset' }).press('Enter');
  await becomes(() => printed(host).then(String), 'still,,light');
});

test('a changed figure prints and opens without the notes of its author', async () => {
  const scenario = { title: 'Four', notes: [{ at_ms: 10, text: 'Four replicas.' }, { at_ms: 90, text: 'Three are a quorum.' }] };
  const link = quorumscope(['link', '-', '--page', 'https://quorumscope.example/?figure=n'], JSON.stringify(scenario));
  const host = await openNotes({ source: link.stdout.trim() });
  const frame = await frameOf(host, FIGURE);
  await shows(host, FIGURE, 'live');
  await frame.getByRole('slider', { name: /^Replicas/ }).press('ArrowRight');
  await becomes(async () => /^,(?!Four|Three).+,light$/.test(await printed(host)), true);
  const opened = await frame.getByRole('link', { name: /^Open/ }).getAttribute('href');
  const { nodes, notes } = JSON.parse(quorumscope(['export', 'scenario', opened]).stdout);
  assert.deepEqual([nodes, notes], [5, undefined]);
});

test('Reset leaves the focus on Play, and Escape closes the menu of a node before it leaves the figure', async () => {
  const host = await openNotes();
  const frame = await frameOf(host, FIGURE);
  await shows(host, FIGURE, 'live');
  await frame.getByRole('slider', { name: 'Servers' }).press('ArrowRight');
  await frame.getByRole('button', { name: 'Reset' }).press('Enter');
  await frame.locator('.play:focus').waitFor();
  await frame.locator('.actor').first().click();
  const crash = frame.getByRole('menuitem', { name: 'Crash', exact: true });
  await crash.waitFor();
  await host.keyboard.press('Escape');
  await crash.waitFor({ state: 'hidden' });
  assert.equal(await host.evaluate(() => document.activeElement.tagName), 'IFRAME');
});

test('a snippet of a pinned version runs on that version, whichever script the site loads first', async () => {
  const { pages } = await theSite();
  pages.set('/v/0.21.0/', MOCK).set('/v/0.21.0/embed.js', readFileSync(join(DIST, 'embed.js')));
  const element = (id, link) => `<quorumscope-run figure id="${id}" height="200"><a href="${link}">Open</a></quorumscope-run>`;
  const pinned = `<script src="/v/0.21.0/embed.js"></script><figure>${element('a', '#')}</figure><p></p>${element('b', '/v/0.21.0/?figure')}`;
  const host = await openHost(`<body>${SCRIPT}${pinned}`);
  for (const id of ['#a', '#b']) assert.equal(new URL((await frameOf(host, id)).url()).pathname, '/v/0.21.0/', id);
});

test('after a lost network, a figure has one notice that covers nothing, and recovers', SPLIT_ONLY, async () => {
  const host = await openNotes({ fresh: true });
  const frame = await frameOf(host, FIGURE);
  await shows(host, FIGURE, 'live');
  await withoutWaiting(host, async () => {
    await host.context().setOffline(true);
    await frame.getByRole('slider', { name: 'Servers' }).press('ArrowRight');
    await frame.getByRole('button', { name: 'Try again' }).waitFor();
    assert.equal(await frame.locator('dialog[open]').count(), 0);
    const [notice, main] = await Promise.all(['.notices', 'main'].map((part) => frame.locator(part).boundingBox()));
    assert.ok(notice.y + notice.height <= main.y + 1);
    await host.context().setOffline(false);
    await frame.locator('.notices').waitFor({ state: 'hidden' });
    await frame.locator('.sentence').getByText(/^2 servers/).waitFor();
  });
  host.problems.length = 0;
});

test('the still stays if the program cannot be downloaded', async () => {
  const host = await openNotes({ hasScript: false });
  await host.route('**/*.wasm', (route) => route.abort());
  const failure = host.locator(FIGURE).evaluate((figure) => new Promise((resolve) => {
    figure.addEventListener('error', ({ detail }) => resolve(detail.code));
  }));
  await addScript(host);
  assert.equal(await failure, 'stopped');
  assert.equal(await shown(host, FIGURE), 'still');
  // The browser logs the downloads that the test has refused.
  host.problems.length = 0;
});

test('without JavaScript, the still has its picture and its link', async () => {
  const { origin, foreign, below } = await theSite();
  await writeNotes();
  // The harness waits for the page's scripts.
  const host = await newPage({ url: `${foreign}/notes`, javaScriptEnabled: false, started: false });
  assert.ok((await host.getByRole('img').first().boundingBox()).height > 200);
  assert.ok((await host.getByRole('link').getAttribute('href')).startsWith(origin + below));
  await host.context().close();
});
