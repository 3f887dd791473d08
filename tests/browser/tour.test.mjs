// The tour, and the plain layout that it is written in. The model's tests play every choice.

import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { accessible, closePage, hasStarted, openHost, openPage, scenarioOf } from './harness.mjs';
import { fragment } from './lessons.mjs';

const PHONE = { width: 390, height: 844, touch: true };
const button = (page, name) => page.getByRole('button', { name, exact: true });
const says = (page, words) => page.locator('.screen-text').getByText(words).waitFor({ timeout: 20_000 });
const result = (page) => page.locator('.screen[data-state=result]').waitFor({ timeout: 20_000 });

/** Fails if the page scrolls, or if a part of the screen is outside the window or cut off. */
async function fits(page, what) {
  const faults = await page.evaluate(() => {
    const { scrollWidth, scrollHeight } = document.documentElement;
    const parts = [...document.querySelectorAll('.screen :is(button, a, .node, .node > *, .node b, .ballot span, .prose)')];
    const isOutside = (part) => {
      const box = part.getBoundingClientRect();
      const card = part.parentElement.closest('.node')?.getBoundingClientRect();
      const room = card ?? { left: 0, top: 0, right: innerWidth, bottom: innerHeight };
      return box.width > 0 && (box.left < room.left || box.right > room.right || box.top < room.top || box.bottom > room.bottom);
    };
    const outside = parts.filter(isOutside).map((part) => part.textContent || part.className);
    if (document.querySelector('.notice:not([hidden])')) outside.push('a notice');
    return scrollWidth > innerWidth || scrollHeight > innerHeight ? ['the page scrolls', ...outside] : outside;
  });
  assert.deepEqual(faults, [], what);
}

/** Plays the choice that each of the first six screens is about, by position and so in any language. */
async function walk(page, look) {
  for (let number = 1; number <= 6; number += 1) {
    await page.locator('.screen[data-state=open] .node').first().waitFor();
    await look(`screen ${number}`);
    const messages = page.locator('.screen .tell');
    if (await messages.count()) await messages.last().click();
    for (const choice of await page.locator('.screen-controls [role=group] button').all()) {
      await choice.click();
      await result(page);
      await look(`screen ${number}, after ${await choice.innerText()}`);
    }
    if (number === 5) {
      for (const label of ['7', '5']) {
        assert.ok(await page.locator('.onward').isHidden(), 'no way on before the formula');
        await button(page, label).click();
        await result(page);
        await look(`screen 5, after ${label}`);
      }
    }
    await page.locator('.screen-controls .onward.strong').click();
  }
}

test('on a phone, the first screen leads through the tour into the full page, and nothing scrolls', async () => {
  const page = await openPage({ ...PHONE, calm: true });
  assert.ok((await page.getByText('Distributed systems, simulated').boundingBox()).y < 120);
  assert.ok((await page.getByText('pBFT keeps replicas in agreement').boundingBox()).y < 160);
  assert.equal(await page.getByRole('link', { name: 'Read the primer' }).getAttribute('href'), 'primer/');
  await button(page, 'Take the tour').tap();
  const texts = [];
  await walk(page, async (what) => {
    await fits(page, what);
    texts.push(await page.locator('.screen').innerText());
  });
  assert.match(texts.join(), /No answer[^]*spent twice[^]*cannot spend twice[^]*Spent twice[^]*3f\s\+\s1[^]*slow looks like dead/);
  assert.doesNotMatch(texts.join(), /pBFT|primary|Byzantine|PREPARE|\bm1\b/);
  await page.getByRole('heading', { name: 'These rules are called pBFT' }).waitFor();
  assert.match(await page.locator(':focus').innerText(), /called pBFT[^]*The leader lies/);
  await button(page, 'Play').tap();
  await says(page, 'Only shop A');
  await fits(page, 'screen 7');
  await button(page, 'Open the simulator').tap();
  const described = await page.getByRole('main', { name: 'These rules are called pBFT' }).getAttribute('aria-describedby');
  assert.match(await page.locator(`#${described}`).innerText(), /leader is called primary/);
  assert.equal(await page.getByRole('textbox', { name: 'Traitors, f' }).inputValue(), '2');
  assert.equal((await scenarioOf(page, (it) => it.nodes === 7)).request_names, undefined);
  await page.goBack();
  await says(page, 'Only shop A');
  await page.reload();
  await says(page, 'See who gets the coin.');
  await button(page, 'Skip').tap();
  await page.locator('.transport').waitFor();
});

for (const lang of ['en', 'de', 'es']) {
  test(`no screen scrolls on a phone or in a frame: ${lang}`, async () => {
    const phone = await openPage({ ...PHONE, calm: true, path: `?tour&lang=${lang}` });
    assert.equal((await phone.locator('.screen').innerText()).includes('Pay shop A'), lang === 'en');
    await walk(phone, (what) => fits(phone, `phone, ${what}`));
    await closePage(phone);
    const host = await openHost(`<iframe src="{page}?tour&embed=1&lang=${lang}" title="A tour" width="640" height="400"></iframe>`, { calm: true });
    const [, frame] = host.frames();
    await hasStarted(frame);
    await walk(frame, (what) => fits(frame, `frame, ${what}`));
    assert.match(await frame.locator('.screen-controls a').getAttribute('href'), new RegExp(`\\?tour&step=7&lang=${lang}$`));
    await fits(frame, 'frame, screen 7');
  });
}

test('the keyboard plays a screen at normal speed, and a screen reader is told the votes', async () => {
  const page = await openPage({ path: '?tour&step=4' });
  const focused = () => page.evaluate(() => document.activeElement.ariaLabel ?? document.activeElement.innerText);
  assert.match(await focused(), /becomes your accomplice/);
  await accessible(page);
  await button(page, 'Replica 3 gets: pay A').focus();
  await page.keyboard.press(' ');
  assert.equal(await focused(), 'Replica 3 gets: pay B');
  await page.keyboard.press('Tab');
  await page.keyboard.press('Enter');
  await page.locator('.screen[data-state=playing]').waitFor();
  await page.keyboard.press('End');
  await result(page);
  assert.match(await page.locator('.screen [aria-live][aria-atomic]').innerText(), /^Spent twice/);
  await page.getByRole('img', { name: /^Replica 3\. 3 of 3 votes for pay B: .*Accomplice.*has recorded pay B$/ }).waitFor();
  await accessible(page);
  await page.keyboard.press('Tab');
  await page.keyboard.press('Enter');
  assert.match(await focused(), /Two traitors may lie/);
  const live = page.locator('.screen [aria-live]');
  for (const [tabs, words] of [[2, /^Lies win/], [4, /^Seven survive both/]]) {
    for (let count = 0; count < tabs; count += 1) await page.keyboard.press('Tab');
    await page.keyboard.press('Enter');
    await page.locator('.screen[data-state=playing]').waitFor();
    assert.equal(await live.textContent(), '', 'the question is not said again');
    await result(page);
    assert.match(await live.innerText(), words);
    await page.getByRole('heading', { name: 'If they stay silent payment recorded' }).waitFor();
    await accessible(page);
  }
});

test('a link and a frame get no invitation, and the bare address plays without a stop', async () => {
  for (const path of ['?n=7', '?embed=1']) {
    const page = await openPage({ path });
    assert.equal(await page.locator('.invitation').count(), 0, path);
    await closePage(page);
  }
  const page = await openPage();
  await page.getByRole('button', { name: /^Replica 1.*executed m1/ }).waitFor({ timeout: 45_000 });
});

test('the guide\'s example of the plain layout plays as an author\'s own lesson', async () => {
  const guide = await readFile(new URL('../../docs/guides/lessons.md', import.meta.url), 'utf8');
  const [, step] = /^## The plain layout$[^]*?^````markdown\n([^]*?)^````$/m.exec(guide);
  const page = await openPage({ path: fragment(`# Mine\n\n${step}`), calm: true });
  await button(page, 'Two crash').click();
  await says(page, 'Two of four are no quorum.');
  await button(page, 'Continue').click();
  await page.getByRole('button', { name: 'Step 1 of 1, done' }).waitFor();
});

test('a step that the cards do not fit has the ordinary stage', async () => {
  const task = 'layout: plain\nstop: 300\nchoices: [{ label: Cut, faults: [{ do: partition, groups: [[0, 1, 4], [2, 3]] }] }]';
  const lesson = ['# Mine', '## Cut', 'Cut it.', '```run\nn: 4\n```', '```task', task, '```'].join('\n\n');
  const page = await openPage({ ...PHONE, path: fragment(lesson), calm: true });
  await button(page, 'Cut').tap();
  await result(page);
  const [room, picture] = await Promise.all(['.screen-stage', '[data-picture=ring]'].map((it) => page.locator(it).boundingBox()));
  for (const side of ['x', 'y', 'width', 'height']) assert.ok(Math.abs(room[side] - picture[side]) <= 2, side);
  await page.locator('.screen-stage', { hasText: 'Replica 3, side B' }).waitFor();
  await fits(page, 'the ordinary stage');
  await accessible(page);
});
