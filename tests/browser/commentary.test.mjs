// An author's title, description, notes and node names, as a reader of the link sees them.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { deflateRawSync } from 'node:zlib';
import { command, openPanel } from './controls.mjs';
import { accessible, becomes, closePage, fitsSideways, openPage, scenarioOf } from './harness.mjs';

const TITLE = 'A <b>crash</b> & {who}';
const DESCRIPTION = 'Watch how the others replace the primary.';
const FIRST = 'The first request is on its way.';
const PAUSING = 'The primary crashes <i>now</i>.';
const LATE = 'Nothing has happened for a while.';
const LESSON = {
  title: TITLE,
  description: DESCRIPTION,
  names: ['alice', 'primary', '<b>{who}', 'the-replica-in-zurich-04'],
  script: [{ at_ms: 500, do: 'crash', node: 0 }],
  notes: [
    { at_ms: 10, text: FIRST },
    { at_ms: 500, text: PAUSING, pause: true },
    { at_ms: 15_000, text: LATE },
  ],
};

/** The address of a scenario, with parameters of the page before it. */
const address = (query, scenario = LESSON) =>
  `?${query}#s=1.${deflateRawSync(JSON.stringify({ version: 1, ...scenario })).toString('base64url')}`;

/** The text of the note that is shown, or null. */
const note = (page) => async () => {
  const [text = null] = await page.locator('.authors-note:visible p').allTextContents();
  return text;
};
const clock = (page) => () => page.locator('.clock b').textContent();
const button = (page, name) => page.getByRole('button', { name, exact: true });
const about = (page) => page.getByRole('region', { name: 'About this scenario' });

for (const [where, query, size] of [
  ['beside the stage', 'autoplay=0', {}],
  ['without a side panel', 'autoplay=0&hide=side', { dark: true }],
  ['on a phone', 'autoplay=0', { width: 390, height: 844, touch: true }],
  ['in a frame', 'embed=1', { width: 640, height: 400 }],
]) {
  test(`the title and description are in sight, and the longest note moves no control and leaves the stage its room ${where}`, async () => {
    const text = 'A long note has many words. '.repeat(18).slice(0, 500);
    const notes = [{ at_ms: 100, text, pause: true }];
    const page = await openPage({ path: address(`${query}&speed=2000`, { ...LESSON, notes }), ...size });
    await about(page).getByRole('heading', { name: TITLE }).waitFor();
    const { y, height } = await about(page).getByText(DESCRIPTION).boundingBox();
    assert.ok(y + height < page.viewportSize().height / 2);
    await becomes(() => page.title(), `${TITLE} · Quorumscope`);
    assert.equal(await page.getByText('This is your own scenario').locator('visible=true').count(), 0);
    await accessible(page);
    const before = await page.locator('.play').boundingBox();
    await page.locator('.play').click();
    await becomes(note(page), text);
    assert.deepEqual(await page.locator('.play').boundingBox(), before);
    assert.ok(before.y + before.height <= page.viewportSize().height);
    const [shown, transport] = await Promise.all(['.authors-note', '.transport'].map((part) => page.locator(part).boundingBox()));
    assert.ok(shown.y + shown.height <= transport.y + 1, 'the controls do not cover the note');
    assert.ok((await page.locator('.stage').first().boundingBox()).height >= 180);
    await fitsSideways(page);
    await accessible(page, '.authors-note');
  });
}

test('playback shows each note, pauses exactly where one says so, and reaches one after the last event', async () => {
  const page = await openPage({ path: address('speed=20000') });
  await becomes(note(page), FIRST);
  await becomes(note(page), PAUSING);
  await button(page, 'Play').waitFor();
  await becomes(clock(page), '500.0 ms');
  await becomes(() => page.locator('.page > [aria-live]').textContent(), `Author's note: ${PAUSING}`);
  await button(page, 'Play').click();
  await becomes(note(page), LATE);
  await becomes(() => page.locator('main').getAttribute('data-ended'), 'true');
  assert.equal(await page.locator('.transport .tick.note').count(), 3);
});

test('a link, the list and a step lead to a note, and going to the end does not stop', async () => {
  const page = await openPage({ path: address('t=0.6') });
  await becomes(note(page), PAUSING);
  await about(page).getByRole('button', { name: FIRST }).click();
  await becomes(note(page), FIRST);
  await becomes(clock(page), '10.0 ms');
  await command(page, 'Back to the start', 'playback-options');
  await becomes(note(page), null);
  await button(page, 'One event forward').click({ clickCount: 8 });
  await becomes(note(page), FIRST);
  await command(page, 'To the end', 'playback-options');
  await becomes(() => page.locator('main').getAttribute('data-ended'), 'true');
  await about(page).getByRole('button', { name: LATE }).click();
  await becomes(clock(page), '15.00 s');
  await becomes(note(page), LATE);
});

test('the card folds to its title, the embed code has it, and another run has the page title again', async () => {
  const page = await openPage({ path: address('autoplay=0'), calm: true });
  await button(page, 'Description and notes').click();
  await becomes(() => about(page).innerText(), TITLE);

  await button(page, 'Share').click();
  await button(page, 'Web page').click();
  const code = await page.getByRole('textbox', { name: 'Web page', exact: true }).inputValue();
  assert.ok(code.includes('title="A &lt;b&gt;crash&lt;/b&gt; &amp; &#123;who&#125;"'), code);
  await page.keyboard.press('Escape');
  await openPanel(page, 'Scenarios');
  await page.locator('.card.run').first().click();
  await becomes(async () => (await page.title()).startsWith('Quorumscope: '), true);
  await becomes(() => about(page).count(), 0);
});

test('a frame without controls continues from a note that pauses, even at the start', async () => {
  const notes = [{ at_ms: 0, text: FIRST, pause: true }, { at_ms: 50, text: PAUSING, pause: true }];
  const path = address('embed=1&controls=0&autoplay=1', { notes });
  const page = await openPage({ path, width: 640, height: 400 });
  await becomes(note(page), FIRST);
  await button(page, 'Continue').click();
  await becomes(note(page), PAUSING);
  await becomes(clock(page), '50.0 ms');
});

test('an exercise and a page without a caption have no notes and do not pause', async () => {
  for (const query of ['reveal=0', 'hide=caption']) {
    const page = await openPage({ path: address(`${query}&speed=20000`) });
    await becomes(() => page.locator('main').getAttribute('data-ended'), 'true');
    assert.equal(await page.locator('.authors-note').count(), 0);
    assert.equal((await page.title()).includes(TITLE), query !== 'reveal=0');
    await closePage(page);
  }
});

test('names stay as they were written, in every language', async () => {
  const page = await openPage({ path: address('t=0.6&lang=es&view=log') });
  for (const [node, name] of LESSON.names.entries()) {
    const says = await page.locator(`.stage .actor[data-node="${node}"]`).getAttribute('aria-label');
    assert.ok(says.startsWith(name), says);
  }
  await page.locator('.log .entry').filter({ hasText: /alice/ }).first().waitFor();
  assert.doesNotMatch(await page.locator('.log').innerText(), /Alice|Leader|[rR]éplicas? \d/);
  assert.match(await page.locator('.logroom input[type=search]').getAttribute('placeholder'), /<b>\{who\}/);
  await page.locator('.stage .actor[data-node="1"]').click({ button: 'right' });
  await becomes(() => page.locator('.deeds .title b').textContent(), 'primary');
});

test('the event log finds a node by its name and by its number', async () => {
  const page = await openPage({ path: address('t=0.6&view=log') });
  for (const words of ['alice crashes', 'R0 crashes']) {
    await page.getByRole('searchbox').fill('no such words');
    await becomes(() => page.locator('.log .entry').count(), 0);
    await page.getByRole('searchbox').fill(words);
    await page.locator('.log .entry').getByText('alice crashes.').waitFor();
  }
});

test('commentary and names survive a fault, a resize and undo, and are in the address', async () => {
  const page = await openPage({ path: address('t=0.3') });
  const kept = async (fits) => {
    const run = await scenarioOf(page, fits);
    // The address keeps the notes that a change has outdated beside its scenario.
    const { title, description, names, notes } = { ...run, ...run.view?.annotated };
    assert.deepEqual({ title, description, names, notes, script: LESSON.script }, LESSON);
  };
  await openPanel(page, 'Faults');
  await page.locator('[data-fault="partition"]').click();
  const groups = page.getByRole('textbox', { name: 'Groups' });
  await groups.fill('alice, primary | R2, the-replica-in-zurich-04');
  await groups.press('Enter');
  await kept(({ script }) => JSON.stringify(script[1]?.groups) === '[[0,1],[2,3]]');
  await openPanel(page, 'Settings');
  await page.getByLabel('Replicas, n').first().fill('7');
  await kept(({ nodes }) => nodes === 7);
  await command(page, 'Undo');
  await kept(({ nodes }) => nodes === undefined);
});
