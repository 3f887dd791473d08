// Comparisons that teach: the same liar in two systems, and why a fault does no harm.

import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { command, showAllFormats, showAllScenarios } from './controls.mjs';
import { accessible, closePage, fitsSideways, inEachFont, openPage } from './harness.mjs';
import { chooseNext } from './keys.mjs';

const PRESET = '?preset=same-liar-raft-and-pbft';
const SIZES = [{ width: 1280, height: 800 }, { width: 390, height: 844, touch: true }];

const first = (page) => page.getByRole('region', { name: 'Stage', exact: true });
const second = (page) => page.getByRole('region', { name: 'The second run' });
const panel = (page) => page.getByRole('region', { name: 'How the two runs compare so far' });

/** Chooses one of the common faults in the menu of a node. */
async function inject(page, node, name) {
  await page.locator(`.stage [data-node="${node}"]`).first().focus();
  await page.keyboard.press('m');
  await page.getByRole('menuitem', { name: new RegExp(`^${name}`) }).click();
}

test('the paired preset has each verdict under its own canvas, and a table that fits', inEachFont(async () => {
  for (const size of SIZES) {
    const page = await openPage({ ...size, path: `${PRESET}&t=0.3` });
    await first(page).getByRole('button', { name: /^State Machine Safety violated at/ }).waitFor();
    await second(page).getByText('Agreement holds').waitFor();
    assert.equal(await page.locator('.phase-bar .verdict').count(), 0);
    for (const stage of [first(page), second(page)]) {
      const canvas = await stage.locator('canvas').boundingBox();
      const footer = await stage.locator('.sums').boundingBox();
      assert.ok(footer.y >= canvas.y + canvas.height - 1, 'the verdict lies over the canvas');
    }
    await command(page, 'Side by side');
    await panel(page).getByText(/^In pBFT: Replica 0 becomes Byzantine: it equivocates/).waitFor();
    await panel(page).getByText(/pBFT violates no property/).waitFor();
    await panel(page).getByText(/Raft's count includes its first election/).waitFor();
    const overflow = await panel(page).evaluate((box) => [box, ...box.querySelectorAll('th, td')]
      .filter((one) => one.scrollWidth > one.clientWidth + 1).map((one) => one.innerText));
    assert.deepEqual(overflow, []);
    await fitsSideways(page);
    await accessible(page);
    await closePage(page);
  }
}));

test('the paired preset opens side by side from the Scenarios tab, and the next one alone', async () => {
  const page = await openPage({ path: '?protocol=raft&autoplay=0&view=scenarios' });
  await page.getByRole('button', { name: /^Side by side: Raft and pBFT/ }).click();
  await first(page).getByRole('button', { name: /^State Machine Safety violated at/ }).waitFor({ timeout: 30_000 });
  await second(page).getByText('Agreement holds').waitFor();
  await showAllScenarios(page);
  await page.getByRole('button', { name: /^Byzantine fault: inflated terms/ }).click();
  await second(page).waitFor({ state: 'hidden' });
});

test('a fault is told in the caption and announced without its ending, until it is undone', async () => {
  for (const size of SIZES) {
    const page = await openPage({ ...size, path: '?autoplay=0&t=0.1' });
    const told = /Replica 3 crashes\./;
    await inject(page, 3, 'Crash');
    await page.locator('.caption').getByText(told).waitFor();
    await page.locator('[aria-live=polite]').getByText(told).waitFor({ state: 'attached' });
    assert.doesNotMatch(await page.locator('.caption').innerText(), /quorum/);
    assert.ok(await page.locator('.caption').evaluate((box) => box.scrollHeight <= box.clientHeight + 1));
    await page.locator('.ways').getByRole('button', { name: 'Compare' }).click();
    const tops = await page.locator('.ways button').evaluateAll((all) => all.map((one) => one.offsetTop));
    assert.deepEqual([tops.length, new Set(tops).size], [3, 1]);
    await accessible(page);
    await page.locator('.caption').getByRole('button', { name: 'Undo' }).click();
    await page.locator('.caption').getByText(told).waitFor({ state: 'detached' });
    await closePage(page);
  }
});

test('three systems are chosen by keyboard, suffer the same crash, and each has its totals', async () => {
  for (const size of SIZES) {
    const page = await openPage({ ...size, path: '?protocol=tendermint&latency=10&requests=1&autoplay=0' });
    await command(page, 'Side by side');
    await chooseNext(page.getByLabel('Compare with'));
    const third = page.getByRole('region', { name: 'The third run' });
    await second(page).getByRole('img', { name: /^pBFT/ }).waitFor();
    await third.getByRole('img', { name: /^HotStuff/ }).waitFor();
    await inject(page, 0, 'Crash');
    await third.getByRole('img', { name: /1 of them down/ }).waitFor();
    await command(page, 'To the end', 'playback-options');
    await first(page).getByText(/^mean latency 620/).waitFor();
    await third.getByText(/^mean latency 1,?110/).waitFor();
    for (const stage of [first(page), second(page), third]) {
      await stage.getByText('Agreement holds').waitFor();
      await stage.getByText(/^1 of 1 answered · \d+ messages$/).waitFor();
      const canvas = await stage.locator('canvas').boundingBox();
      const footer = await stage.locator('.sums').boundingBox();
      assert.ok(footer.y >= canvas.y + canvas.height - 1, 'the verdict lies over the canvas');
    }
    await command(page, 'Side by side');
    const table = page.getByRole('region', { name: 'How the three runs compare so far' });
    await table.getByRole('row', { name: 'Answered 1 of 1 1 of 1 1 of 1' }).waitFor();
    await fitsSideways(page);
    await accessible(page);
    await closePage(page);
  }
});

test('beside other systems, the phases, the diagram and an image name the first, and a link keeps all', async () => {
  const page = await openPage({ path: '?preset=crashed-primary&beside=tendermint,hotstuff&t=0.7', calm: true });
  await page.getByRole('region', { name: 'The third run' }).waitFor();
  await page.locator('.phase-bar').getByText('pBFT', { exact: true }).waitFor();
  await page.getByLabel('All runs').uncheck();
  await page.locator('.deck').getByText('pBFT only').waitFor();
  await page.getByRole('button', { name: 'Share', exact: true }).click();
  await page.getByLabel('Open tabs').uncheck();
  const shared = await openPage({ url: await page.locator('#share-text').inputValue(), calm: true });
  await shared.getByRole('region', { name: 'The third run' }).waitFor();
  await command(shared, 'Files: save, open');
  await showAllFormats(shared);
  const [file] = await Promise.all([shared.waitForEvent('download'), shared.getByRole('button', { name: 'Stage (SVG)' }).click()]);
  assert.match(await readFile(await file.path(), 'utf8'), /pBFT: The primary crashes.*Tendermint.*HotStuff/s);
});

test('Try this leads to three aligned diagrams and the crossover, which a reload keeps', async () => {
  const page = await openPage({ path: '?protocol=hotstuff&autoplay=0', calm: true });
  const compare = page.getByRole('button', { name: 'Compare three protocols' });
  assert.equal(await compare.count(), 0);
  await page.getByRole('button', { name: 'Add too many traitors' }).click();
  await compare.press('Enter');
  const diagrams = page.getByRole('img', { name: /HotStuff: 9 message delays.*pBFT: 5 message delays.*Tendermint: 5 message delays/ });
  await diagrams.waitFor();
  await page.reload();
  await diagrams.waitFor();
  const chart = page.getByRole('region', { name: 'Throughput against n' });
  await chart.getByText(/0\.5 ms to process/).waitFor();
  const sentence = await chart.getByText(/^With 5 ms of latency.* HotStuff is ahead from/).innerText({ timeout: 60_000 });
  const crossover = Number(sentence.match(/from n\s=\s(\d+)/)[1]);
  await chart.getByText('Table').click();
  const rows = (await chart.locator('tbody tr').allInnerTexts()).map((row) => row.split(/\s+/).map(Number));
  assert.equal(rows.find(([, ours, ...theirs]) => ours > Math.max(...theirs))[0], crossover);
  await accessible(page);
});
