// A frame yields to the page around it: it loads when it is wanted, rests out of sight, and lets the page scroll.

import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { theSite } from './chromium.mjs';
import { accessible, becomes, hasStarted, inEachFont, openHost, openPage, painted } from './harness.mjs';
import { linkTo } from './scenarios.mjs';
import { DIST } from './site.mjs';

const { origin, below, pages } = await theSite();

const SPLIT_ONLY = { skip: !(await readFile(`${DIST}/sw.js`, 'utf8')).includes('parts.js') && 'needs the split build' };
const GAP = '<div style="height: 4000px"></div>';
const ELEMENT = '<script src="{page}embed.js"></script>';
/** Collects the frames' messages in `heard`; `call` posts to the first frame and resolves to its result. */
const SCRIPT = `<script>
  heard = [];
  addEventListener('message', ({ data }) => heard.push(typeof data === 'string' ? JSON.parse(data) : data));
  let last = 0;
  call = (method, params) => new Promise((resolve) => {
    const id = ++last;
    addEventListener('message', ({ data }) => data.id === id && resolve(data.result));
    frames[0].postMessage({ context: 'quorumscope', v: 1, id, method, params }, '*');
  });
</script>`;

const iframe = (query, more = '') => `<iframe ${more} src="{page}?embed=1&${query}" title="A run" width="640" height="400"></iframe>`;
const call = (host, ...args) => host.evaluate((all) => globalThis.call(...all), args);
const hears = (host, name) => host.waitForFunction((wanted) => globalThis.heard.some(({ event }) => event === wanted), name);
const readies = (host) => host.evaluate(() => globalThis.heard.filter(({ event }) => event === 'ready'));
const scrollTo = (host, top) => host.evaluate((y) => globalThis.scrollTo(0, y), top);
/** Whether a frame has begun to download the program. */
const loads = (frame) => frame.evaluate(() => document.querySelector('link[href$=".wasm"]') !== null);

const openForeign = (body, options) => openHost(SCRIPT + body, options);

function openSameOrigin(body, options) {
  pages.set('/course', `<!doctype html><link rel="icon" href="data:,">${SCRIPT}${body.replaceAll('{page}', origin + below)}`);
  return openPage({ ...options, url: `${origin}/course`, started: false });
}

// The viewport is 800 px high, so the frame is still below it at 3,000 px.
for (const [kind, open, body, top] of [
  ['a frame of the same origin', openSameOrigin, iframe('n=7'), 3000],
  ['a frame of another origin', openForeign, iframe('n=7'), 3300],
  ['the element', openForeign, `${ELEMENT}<quorumscope-run scenario="n=7"></quorumscope-run>`, 3000],
  ['the element with a document', openForeign, `${ELEMENT}<quorumscope-run scenario='{"nodes":7}'></quorumscope-run>`, 3000],
]) {
  test(`${kind} loads when it nears the viewport`, async () => {
    const host = await open(GAP + body);
    await hears(host, 'ready');
    await painted(host, 10);
    const frame = host.frames()[1];
    assert.equal(await loads(frame), false);
    await scrollTo(host, top);
    await becomes(() => loads(frame), true);
    await scrollTo(host, 4000);
    await hasStarted(frame);
    assert.equal(await frame.locator('.stage .actor').count(), 8);
  });
}

for (const [kind, body] of [['off-screen', GAP + iframe('n=7')], ['hidden', iframe('n=7', 'hidden')]]) {
  test(`a frame that is ${kind} is ready once, and answers each call in order`, async () => {
    const host = await openForeign(body);
    await hears(host, 'ready');
    const answers = await host.evaluate(() => Promise.all([
      globalThis.call('getState'),
      globalThis.call('loadScenario', { scenario: { nodes: 10 } }),
    ]));
    answers.push(await call(host, 'getState'));
    assert.deepEqual(answers.map(({ nodes }) => nodes.length), [8, 11, 11]);
    assert.deepEqual(await host.evaluate(() => globalThis.heard.map(({ id, event }) => id ?? event)), ['ready', 'ready', 1, 2, 3]);
  });
}

test('a hidden element has its document before the first call', async () => {
  const host = await openForeign(`${ELEMENT}<div hidden><quorumscope-run scenario='{"nodes":7}'></quorumscope-run></div>`);
  const state = await host.evaluate(() => document.querySelector('quorumscope-run').call('getState'));
  assert.equal(state.nodes.length, 8);
});

test('a frame that waits for its height loads although it is empty', async () => {
  const host = await openForeign(iframe('autoresize', 'style="height: 0; border: 0"'));
  await becomes(() => loads(host.frames()[1]), true);
});

test('the loader announces what the program does', async () => {
  const clicked = await openForeign(iframe('instance=left&runonclick'));
  await clicked.frames()[1].locator('.poster').click();
  const announced = [];
  for (const host of [clicked, await openForeign(GAP + iframe('instance=left'))]) {
    await becomes(async () => (await readies(host)).length, 2);
    const [own, player] = await readies(host);
    announced.push([own, { ...player, value: { ...player.value, src: player.value.src.split('&')[0] } }]);
  }
  assert.deepEqual(...announced);
});

test('a frame names itself by its `src`, even if it has rewritten its address', SPLIT_ONLY, async () => {
  const host = await openForeign('<iframe title="A run" width="640" height="400"></iframe>');
  await host.route('**/split_host.wasm', async (route) => {
    await host.frames()[1].waitForFunction(() => location.hash);
    await route.continue();
  });
  const src = `${origin}${below}?embed=1&requests=1&autoresize=1&reveal=0`;
  await host.locator('iframe').evaluate((frame, url) => { frame.src = url; }, src);
  await host.waitForFunction(() => globalThis.heard.some(({ context }) => context === 'iframe.resize'));
  const names = await host.evaluate(() => globalThis.heard.flatMap((message) => message.src ?? message.value?.src ?? []));
  assert.deepEqual([...new Set(names)], [src]);
});

test('a frame preloads only its system and what it shows, each once', SPLIT_ONLY, async () => {
  const host = await openForeign(iframe('preset=election-bully&view=stage,log'));
  const frame = host.frames()[1];
  await hasStarted(frame);
  const urls = await frame.locator('link[rel=preload]').evaluateAll((links) => links.map(({ href }) => href));
  const parts = urls.flatMap((url) => /split_(\w+)/.exec(url)?.[1] ?? []);
  const wanted = ['reading', 'whole_election', 'player', 'links', 'layout', 'captions', 'host', 'events'];
  // The program may ask for a part before its turn has come.
  assert.deepEqual(parts, wanted.filter((part) => parts.includes(part)));
  assert.ok(parts.includes('host') && parts.includes('events'), parts.join());
  const requests = await frame.evaluate(() => performance.getEntriesByType('resource').map(({ name }) => name));
  assert.deepEqual(requests, [...new Set(requests)]);
});

test('other messages, and calls from an origin that is not allowed, load nothing', async () => {
  const host = await openForeign(GAP + iframe('origin=https://course.example') + iframe('n=7'));
  await host.evaluate(() => {
    globalThis.call('getState');
    for (const message of ['slide:start', null, { context: 'other' }]) frames[1].postMessage(message, '*');
  });
  await hears(host, 'ready');
  assert.deepEqual(await Promise.all(host.frames().slice(1).map(loads)), [false, false]);
});

/** How many animation frames a frame requests during ten of its host. */
async function framesRequested(host) {
  return host.evaluate(async () => {
    const [frame] = Array.from(frames);
    const request = frame.requestAnimationFrame;
    let count = 0;
    frame.requestAnimationFrame = (callback) => {
      count += 1;
      return request.call(frame, callback);
    };
    for (let n = 0; n < 10; n += 1) await new Promise(requestAnimationFrame);
    frame.requestAnimationFrame = request;
    return count;
  });
}

test('out of sight a frame rests, and it continues from the same instant', async () => {
  const host = await openSameOrigin(iframe('autoplay&speed=10') + GAP);
  await hasStarted(host.frames()[1]);
  assert.ok(await framesRequested(host) > 0);
  await scrollTo(host, 2000);
  await becomes(() => framesRequested(host), 0);
  const resting = await call(host, 'getState');
  await painted(host, 10);
  assert.deepEqual(await call(host, 'getState'), { ...resting, playing: true });
  // The frame's clock jumps by an hour, and then stands still.
  await host.frames()[1].evaluate(() => {
    const request = requestAnimationFrame;
    globalThis.wall = performance.now() + 3_600_000;
    globalThis.requestAnimationFrame = (callback) => request(() => callback(globalThis.wall));
  });
  await scrollTo(host, 0);
  await becomes(async () => await framesRequested(host) > 1, true);
  assert.equal((await call(host, 'getState')).now_ms, resting.now_ms);
  await host.frames()[1].evaluate(() => { globalThis.wall += 50; });
  await becomes(async () => (await call(host, 'getState')).now_ms > resting.now_ms, true);
});

test('out of sight a frame seeks and plays for its host', async () => {
  const host = await openSameOrigin(GAP + iframe('requests=1&speed=1000'));
  await hears(host, 'ready');
  await call(host, 'seek', { ms: 50 });
  await becomes(async () => (await call(host, 'getState')).now_ms, 50);
  await call(host, 'play');
  await becomes(async () => (await call(host, 'getState')).ended, true);
});

test('a frame that asks for a choice takes neither the focus nor the scroll position', async () => {
  const host = await openSameOrigin(`<div style="height: 780px"></div>${iframe('n=4&f=1&behaviour=puppet&autoplay&speed=1000')}${GAP}`);
  await host.frames()[1].locator('.puppet:not([hidden])').waitFor();
  await hasStarted(host.frames()[1]);
  assert.deepEqual(await host.evaluate(() => [scrollY, document.activeElement.tagName]), [0, 'BODY']);
});

test('a frame shows its title until it runs', async () => {
  const link = linkTo({ protocol: 'raft', title: 'Week <b>3</b>' });
  const cases = [
    [iframe('runonclick&preset=crashed-primary'), /^The primary crashes\n.*pBFT/],
    [iframe('runonclick&preset=crashed-primary&lang=de'), /^Der Prim/],
    [iframe('runonclick&preset=crashed-primary&reveal=0'), /^.*pBFT.*$/],
    [iframe('runonclick&protocol=chord'), /Chord/],
    [iframe(`runonclick${link}`), /^Week <b>3<\/b>\nRaft/],
    [iframe('runonclick#s=1.damaged'), /^Quorumscope$/],
    [`${ELEMENT}<quorumscope-run runonclick scenario='{"protocol":"raft","title":"Week 4"}'></quorumscope-run>`, /^Week 4\nRaft/],
    [GAP + iframe('preset=election-bully'), /bully/i],
  ];
  const host = await openForeign(cases.map(([html]) => html).join(''));
  for (const [index, [, title]] of cases.entries()) {
    const shown = host.locator('iframe').nth(index).contentFrame().locator('.poster-title:visible');
    assert.match(await shown.innerText(), title);
  }
  const frame = host.frames()[1];
  await accessible(frame);
  await frame.locator('.poster').click();
  await hasStarted(frame);
  assert.equal(await frame.locator('.poster-title').count(), 0);
});

test('a frame with a chapter shows the title of the chapter', SPLIT_ONLY, async () => {
  const host = await openForeign(iframe('runonclick&chapter=raft&step=1'));
  assert.match(await host.frames()[1].locator('.poster-title:visible').innerText(), /Raft/);
});

test('the wheel scrolls the page, and zooms the diagram only with Ctrl or after a click', async () => {
  const host = await openForeign(iframe('view=spacetime&t=0.3') + GAP);
  await hasStarted(host.frames()[1]);
  const range = () => host.frames()[1].locator('.spacetime canvas').getAttribute('aria-label');
  let scrolled = 0;
  const turn = async (zooms) => {
    const before = await range();
    await host.mouse.wheel(0, 20);
    if (!zooms) scrolled += 20;
    await becomes(() => host.evaluate(() => scrollY), scrolled);
    await becomes(async () => await range() !== before, zooms);
  };
  await host.mouse.move(300, 200);
  await turn(false);
  await host.keyboard.down('Control');
  await turn(true);
  await host.keyboard.up('Control');
  await host.mouse.click(330, 200);
  await turn(true);
  await host.mouse.move(900, 200);
  await turn(false);
  await host.mouse.move(300, 200);
  await turn(false);
});

test('a finger scrolls the page from every part of a frame', async () => {
  const host = await openForeign(`<div style="height: 200px"></div>${iframe('preset=crashed-primary&view=stage,spacetime&t=0.3')}${GAP}`, { touch: true });
  const frame = host.frames()[1];
  await hasStarted(frame);
  const session = await host.context().newCDPSession(host);
  for (const part of ['.stage canvas', '.spacetime canvas', '.scrub']) {
    const before = await host.evaluate(() => scrollY);
    const { x, y, width, height } = await frame.locator(part).first().boundingBox();
    const touch = (type, up) => session.send('Input.dispatchTouchEvent', { type, touchPoints: [{ x: x + width / 2, y: y + height / 2 - up }] });
    await touch('touchStart', 0);
    for (const up of [20, 40, 60]) await touch('touchMove', up);
    await becomes(() => host.evaluate((top) => scrollY > top, before), true, part);
    await session.send('Input.dispatchTouchEvent', { type: 'touchCancel', touchPoints: [] });
    await painted(host, 5);
  }
  assert.equal((await call(host, 'getState')).now_ms, 300);
});

test('a tap or a sideways finger moves the slider of a frame', async () => {
  const host = await openForeign(iframe('preset=crashed-primary') + GAP, { touch: true });
  await hasStarted(host.frames()[1]);
  const slider = host.frames()[1].locator('.scrub input');
  const now = async () => (await call(host, 'getState')).now_ms;
  await slider.tap();
  const middle = await now();
  assert.ok(middle > 0);
  const session = await host.context().newCDPSession(host);
  const { x, y, width, height } = await slider.boundingBox();
  for (const [type, part] of [['touchStart', 0.5], ['touchMove', 0.7], ['touchMove', 0.9]]) {
    await session.send('Input.dispatchTouchEvent', { type, touchPoints: [{ x: x + width * part, y: y + height / 2 }] });
  }
  await becomes(async () => await now() > middle * 1.5, true);
});

test('in a narrow frame the verdict is whole, and the phases keep clear of the legend', inEachFont(async () => {
  const page = await openPage({ path: '?embed=1&preset=crashed-primary&t=0.06', width: 339, height: 400 });
  const cut = await page.locator('.phase-bar > .verdict span').evaluateAll((all) => all.map((it) => it.scrollWidth > it.clientWidth));
  assert.deepEqual(cut, [false]);
  const [last, legend] = await Promise.all(['.phase-bar ol li:visible', '.phase-bar .more'].map((part) => page.locator(part).last().boundingBox()));
  assert.ok(last.x + last.width <= legend.x || last.y + last.height <= legend.y);
}));
