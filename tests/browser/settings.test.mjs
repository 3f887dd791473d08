// The Settings tab of every system.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { becomes, closePage, fitsSideways, inEachFont, openPage, scenarioOf } from './harness.mjs';
import { SYSTEMS } from './registry.mjs';

const systemsOf = (page) => page.locator('#system option').evaluateAll((all) => all.map(({ value }) => value));

/** Opens the page with its Settings panel, in any language. */
async function openSettings(options) {
  const page = await openPage(options);
  await page.locator('.panel-list button').first().click();
  return page;
}

/** Fails unless the panel begins with the system's own settings, in sight and once only. */
async function beginsWithItsSettings(page, system) {
  const { ids, first, seen, stray } = await page.locator('.pane').evaluate((pane) => {
    pane.scrollTop = 0;
    const all = (selector) => [...pane.querySelectorAll(selector)];
    return {
      ids: all('[id]').map(({ id }) => id),
      first: all('.first .field').length,
      seen: all('.first .field').filter((field) => field.getBoundingClientRect().bottom <= innerHeight).length,
      stray: all('#traitors').filter((field) => !field.checkVisibility() || !field.closest('.first, details.byzantine')).length,
    };
  });
  assert.equal(new Set(ids).size, ids.length, system);
  assert.ok(seen >= Math.min(3, first) && seen > 0, system);
  assert.equal(stray, 0, `${system}: the traitors are a first setting, or in their fold`);
}

/** The options that would not fit their list if they were chosen, of all lists in sight; of one that wraps, the chosen one. */
const clipped = (page) => page.locator('select:visible:not(#language)').evaluateAll((lists) => {
  const ARROW = 16;
  const context = document.createElement('canvas').getContext('2d');
  return lists.flatMap((list) => {
    const frame = list.closest('.wrapping');
    if (frame) {
      const { text } = list.selectedOptions[0];
      const whole = frame.dataset.chosen === text && frame.scrollWidth <= frame.clientWidth && frame.scrollHeight <= frame.clientHeight;
      return whole ? [] : [`${list.id}: ${text}`];
    }
    const style = getComputedStyle(list);
    context.font = `${style.fontWeight} ${style.fontSize} ${style.fontFamily}`;
    const room = list.clientWidth - parseFloat(style.paddingLeft) - parseFloat(style.paddingRight) - ARROW;
    const wide = [...list.options].filter(({ text }) => context.measureText(text).width > room);
    return wide.map(({ text }) => `${list.id || list.ariaLabel}: ${text}`);
  });
});

/** The verdicts that take more than a line or leave their table; the one long phrase may wrap. */
const wrapped = (page) => page.locator('.properties .verdict:not(.defined .open)').evaluateAll((all) => all.filter((verdict) => {
  const { height, right } = verdict.getBoundingClientRect();
  return height > 24 || right > verdict.closest('.theory').getBoundingClientRect().right;
}).map(({ innerText }) => innerText));

for (const lang of ['en', 'de', 'es']) {
  test(`every system begins with its settings, and no list is clipped and no verdict wraps, on a desktop and a phone: ${lang}`, inEachFont(async () => {
    const page = await openSettings({ path: `?lang=${lang}`, calm: true });
    assert.deepEqual((await systemsOf(page)).sort(), SYSTEMS);
    assert.equal(await page.locator('.pane details.byzantine[open]').count(), 0);
    const [found, titles, widths] = [new Set(), new Set(), [1280, 390]];
    for (const system of SYSTEMS) {
      await page.locator('#system').selectOption(system);
      titles.add(await page.locator('.head .system').textContent());
      const folded = page.locator('.pane details:is(.byzantine, .more):not([open]) > summary:visible');
      while (await folded.count()) await folded.first().click();
      for (const width of widths) {
        if (width !== page.viewportSize().width) await page.setViewportSize({ width, height: 800 });
        if (width === 1280 && lang === 'en') await beginsWithItsSettings(page, system);
        for (const text of [...await clipped(page), ...await wrapped(page)]) found.add(`${width} px, ${text}`);
        await fitsSideways(page);
      }
      // The next system begins at this width, which saves a resize.
      widths.reverse();
    }
    assert.deepEqual([titles.size, [...found]], [SYSTEMS.length, []]);
  }));

  test(`no list is clipped in the forms of faults, the event log or a Byzantine node's question: ${lang}`, inEachFont(async () => {
    const found = new Set();
    for (const query of ['f=1&behaviour=puppet&t=0.1', 'protocol=raft&t=0.6']) {
      const page = await openSettings({ path: `?lang=${lang}&${query}` });
      const look = async () => {
        const longest = ({ options }) => [...options].map(({ text }) => text).sort((a, b) => b.length - a.length)[0];
        for (const list of await page.locator('#knob-keeps, #knob-message').all()) {
          const label = await list.evaluate(longest);
          if (label !== await list.evaluate((it) => it.selectedOptions[0]?.text)) await list.selectOption({ label });
        }
        for (const text of await clipped(page)) found.add(text);
        await page.setViewportSize({ width: page.viewportSize().width === 390 ? 1280 : 390, height: 800 });
        for (const text of await clipped(page)) found.add(text);
      };
      await page.locator('#pane-tab-2').click();
      await look();
      await page.locator('#pane-tab-1').click();
      for (const fault of ['restart', 'omit', 'tamper', 'corrupt']) {
        await page.locator(`[data-fault=${fault}]`).press('Enter');
        await look();
        await page.locator(`[data-fault=${fault}]`).press('Enter');
      }
      await closePage(page);
    }
    assert.deepEqual([...found], []);
  }));
}

test('the slider of the request rate opens a closed loop, and reaches thousands in round steps', async () => {
  const page = await openSettings({ path: '?protocol=service&autoplay=0' });
  const slider = page.locator('.first').getByRole('slider', { name: 'Arrival rate' });
  await slider.fill('41');
  const { workload } = await scenarioOf(page, (scenario) => scenario.workload?.rate_per_s === 1000);
  assert.equal(workload.arrivals, 'poisson');
  await slider.press('ArrowLeft');
  await becomes(() => page.locator('#rate_per_s').inputValue(), '900');
  assert.match(await slider.getAttribute('aria-valuetext'), /^900/);
});

test('the initial values of the vote are switches', async () => {
  const page = await openSettings({ path: '?protocol=vote&autoplay=0' });
  const values = page.getByRole('group', { name: 'Initial values' });
  assert.deepEqual(await values.getByRole('button', { pressed: true }).allInnerTexts(), ['P1', 'P2']);
  await values.getByRole('button', { name: 'P1' }).click();
  assert.deepEqual((await scenarioOf(page, ({ settings }) => settings?.starts)).settings.starts, [2]);
});
