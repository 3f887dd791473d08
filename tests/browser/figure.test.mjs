// A figure: one picture, one sentence and one control, which explain untouched.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { accessible, becomes, fitsSideways, inEachFont, openHost, openPage } from './harness.mjs';
import { native } from './native.mjs';

const sentence = async (page) => (await page.locator('.sentence p').innerText()).trim();

async function openFigure(query, options) {
  const page = await openPage({ path: `?${query}`, width: 640, height: 400, ...options });
  await page.locator('main[data-drawn="true"]').waitFor();
  return page;
}

/** The boxes of all that must not move. */
const places = (page) => page.locator('.stage canvas, .sentence, .play, .steps, .settings input[type="range"], .open')
  .evaluateAll((all) => all.map((part) => JSON.stringify(part.getBoundingClientRect())));

for (const [width, options] of [[640, {}], [320, { dark: true, touch: true }]]) {
  test(`a figure explains untouched, and answers its setting without moving: ${width} px`, async () => {
    const page = await openFigure('figure&preset=scaling', { width, ...options });
    assert.equal(await sentence(page), 'One server cannot keep up: 34 of 60 requests fail.');
    assert.equal(await page.locator('.notice:visible').count(), 0);
    assert.equal(await page.locator(':is(button:not(.actor), input, select, a):visible').count(), 5, 'Play, the dots, a slider, its value and a link');
    await fitsSideways(page);
    await accessible(page);
    const before = await places(page);
    await page.getByRole('slider', { name: 'Servers' }).focus();
    await page.keyboard.press('ArrowRight');
    await page.keyboard.press('ArrowRight');
    await becomes(() => sentence(page), '3 servers keep up: no request fails. Failed requests: 0, was 34');
    assert.equal(await page.locator('.sentence p').getAttribute('aria-live'), 'polite');
    assert.deepEqual(await places(page), before);
    assert.equal(await page.getByRole('button', { name: 'Play' }).count(), 1, 'it does not play');
    await accessible(page);
    const full = await openPage({ url: await page.getByRole('link').getAttribute('href') });
    assert.equal(await full.locator('#servers').inputValue(), '3');
    await page.reload();
    await becomes(() => sentence(page), 'One server cannot keep up: 34 of 60 requests fail.');
  });
}

test('Play tells the steps, a node can be broken, and Reset restores the figure', async () => {
  const page = await openFigure('figure&preset=normal-case');
  const [first, events] = [await sentence(page), await page.locator('main').getAttribute('data-events')];
  assert.equal(await page.getByRole('list', { name: 'Phases' }).getByRole('listitem').count(), 5);
  assert.equal(await page.getByRole('list', { name: 'Phases' }).getByRole('button').count(), 0);
  await page.getByRole('button', { name: 'Play' }).click();
  await becomes(() => sentence(page), 'Request: a client submits an operation.');
  await becomes(() => sentence(page), 'Pre-prepare: the primary proposes sequence number 1 for m1.');
  await page.keyboard.press('End');
  await becomes(() => sentence(page), first);
  assert.equal(await page.locator('main').getAttribute('data-events'), events);
  await page.getByRole('button', { name: /^Replica 0/ }).click();
  await page.getByRole('menuitem', { name: 'Crash', exact: true }).click();
  await becomes(async () => /primary.* crash/.test(await sentence(page)), true);
  await page.getByRole('button', { name: 'Reset' }).click();
  await becomes(() => sentence(page), first);
  await becomes(() => page.locator('main').getAttribute('data-events'), events);
});

test('the dots are one control for a finger, the arrow keys and a remote', async () => {
  const page = await openFigure('figure&preset=normal-case', { width: 360, touch: true });
  const dots = page.getByRole('slider', { name: 'Step' });
  const position = () => dots.getAttribute('aria-valuetext');
  assert.equal(await position(), '6 of 6');
  for (const index of [0, 3, 1, 4, 2]) {
    const { x, y, width, height } = await page.locator('.steps i').nth(index).boundingBox();
    await page.touchscreen.tap(x + width / 2, y + height / 2);
    await becomes(position, `${index + 1} of 6`);
  }
  assert.equal(await sentence(page), 'Prepare: backups vote for m1.');
  for (const [key, reached] of [['ArrowLeft', 2], ['PageDown', 3], ['PageDown', 4], ['PageUp', 3], ['End', 6]]) {
    await dots.press(key);
    await becomes(position, `${reached} of 6`, key);
  }
  const slider = await page.getByRole('slider', { name: 'Replicas' }).boundingBox();
  assert.ok(slider.width >= 160 && slider.y < (await dots.boundingBox()).y, 'the slider has its own row');
  await accessible(page);
});

test("a remote turns the host's slide only after the last step", async () => {
  const host = await openHost(`<script>globalThis.keys = 0; addEventListener('message', ({ data }) => { keys += data.event === 'key'; });</script>
    <iframe src="{page}?figure&preset=scaling" title="A figure" width="640" height="400"></iframe>`);
  await host.frameLocator('iframe').locator('main[data-drawn="true"]').waitFor();
  const dots = host.frameLocator('iframe').getByRole('slider', { name: 'Step' });
  for (const [key, reached] of [['Home', 1], ['PageDown', 2], ['PageDown', 3]]) {
    await dots.press(key);
    await becomes(() => dots.getAttribute('aria-valuetext'), `${reached} of 3`);
  }
  assert.equal(await host.evaluate(() => globalThis.keys), 0);
  await dots.press('PageDown');
  await becomes(() => host.evaluate(() => globalThis.keys), 1);
});

test('a button adds to the run, and a setting with two values is a switch', async () => {
  const page = await openFigure('figure=crash-the-namenode&preset=parallelism&workers=3&motion=0');
  const first = await sentence(page);
  await page.getByRole('button', { name: 'Crash the NameNode' }).press('Enter');
  await becomes(() => sentence(page), 'Without the NameNode, the job cannot finish.');
  assert.equal(await page.locator(':is([disabled], [aria-disabled="true"]):visible').count(), 0);
  await page.keyboard.press('Enter');
  await becomes(() => sentence(page), first, 'the spent button resets');

  const generals = await openFigure('figure=n:3..4&preset=three-generals-liar');
  await generals.getByRole('switch').check();
  await becomes(async () => /outvoted/.test(await sentence(generals)), true);
  await accessible(generals);
});

for (const [query, picture] of [
  ['figure=n,f,latency&n=7&f=2&attack=two-faced', '.stage canvas'],
  ['figure=fifo,bandwidth_mbit&preset=crashed-primary&view=spacetime', '.deck canvas'],
  ['figure=none&preset=availability&chart=uptime&lang=de', '.deck canvas'],
  ['figure=ttl_ms&preset=around-the-world', '.stage canvas'],
  ['figure=ttl_ms,edges&preset=around-the-world', '.stage canvas'],
  ['figure=phases&preset=commit-beside-paxos', '.stage canvas'],
]) {
  test(`all of a figure fits from 320 px: ${query}`, inEachFont(async () => {
    const page = await openFigure(query);
    for (const width of [640, 320]) {
      await page.setViewportSize({ width, height: 400 });
      await fitsSideways(page);
      assert.equal(await page.locator('.notice:visible').count(), 0);
      await becomes(async () => (await page.locator(picture).first().boundingBox()).height >= 200, true);
      const cut = await page.locator('.sentence, .figure-controls').evaluateAll((all) => all
        .filter((band) => band.scrollHeight > band.clientHeight + 1 || band.getBoundingClientRect().bottom > innerHeight + 1)
        .map((band) => band.className));
      assert.deepEqual(cut, [], `${width} px`);
      const spilt = await page.locator('.number input, .phase-bar i').evaluateAll((all) => all
        .filter((part) => part.scrollWidth > (part.closest('li') ?? part).clientWidth)
        .map((part) => part.value ?? part.closest('li').textContent));
      assert.deepEqual(spilt, [], `${width} px`);
    }
    await accessible(page);
  }));
}

test("an author's sentence stays text, and a wrong name lists the right ones", async () => {
  const words = '<img src=x> & "quotes"';
  const page = await openFigure(`figure=servrs&preset=scaling&t=2&caption=${encodeURIComponent(words)}`);
  assert.equal(await sentence(page), words);
  assert.match(await page.locator('.notice:visible').innerText(), /servrs is no setting of this run\. It has: n, cores,/);
});

test('a figure tells its host page once that it is drawn, and once that it is used', async () => {
  const host = await openHost(`<script>globalThis.heard = []; addEventListener('message', ({ data }) => data.event && heard.push(data.event));</script>
    <iframe src="{page}?figure&preset=scaling" title="A figure" width="640" height="400"></iframe>`);
  const heard = () => host.evaluate(() => globalThis.heard.filter((event) => event !== 'ready').join());
  await host.frameLocator('iframe').locator('main[data-drawn="true"]').waitFor();
  await becomes(heard, 'drawn');
  for (const servers of ['2', '3']) await host.frameLocator('iframe').getByRole('slider', { name: 'Servers' }).fill(servers);
  await host.frameLocator('iframe').getByText('was 34').waitFor();
  assert.equal(await heard(), 'drawn,used');
});

test('a packed link opens as a figure, with a demo and without one', async () => {
  const quorumscope = native('--bin', 'quorumscope');
  for (const preset of ['scaling', 'caching', 'parallelism', 'three-generals-liar']) {
    const code = quorumscope(['link', `?preset=${preset}`]).stdout.trim();
    const packed = await openFigure(`figure${code}`);
    assert.equal(await sentence(packed), await sentence(await openFigure(`figure&preset=${preset}`)), preset);
  }
});

test("on a phone, the mark of a request's name is no higher than its line", inEachFont(async () => {
  const page = await openFigure('figure=f&preset=lying-primary&view=votes', { width: 358 });
  const excess = await page.locator('.sentence .request').first().evaluate((name) => {
    const mark = getComputedStyle(name, '::before');
    return parseFloat(mark.height) + parseFloat(mark.borderBottomWidth) - parseFloat(getComputedStyle(name.closest('p')).lineHeight);
  });
  assert.ok(excess < 0.5, `${excess} px`);
}));
