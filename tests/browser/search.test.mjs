// The search and the glossary, by keyboard, mouse and touch.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { openMenu } from './controls.mjs';
import { accessible, becomes, fitsSideways, openPage, scenarioOf } from './harness.mjs';

const PHONE = { width: 390, height: 844, touch: true };
const dialogOf = (page) => page.getByRole('dialog', { name: 'Search' });
const best = (page) => page.locator('.result h2').first();

async function search(page, query, key = '/') {
  await page.keyboard.press(key);
  await page.locator('dialog.search input:focus').waitFor();
  await page.keyboard.type(query);
}

test('an exam term, typed and entered, plays its example', async () => {
  const page = await openPage({ path: '?autoplay=0' });
  const systems = { 'split brain': 'store', CAP: 'store', backoff: 'service', 'fail-stop': 'detector', MapReduce: 'hadoop', 'vector clock': 'logical' };
  for (const [query, system] of Object.entries(systems)) {
    await search(page, query, query === 'CAP' ? 'ControlOrMeta+k' : '/');
    await page.getByRole('button', { name: 'Run the example' }).first().waitFor();
    await page.keyboard.press('Enter');
    await scenarioOf(page, ({ protocol = 'pbft' }) => protocol === system);
    await page.locator('.introduction p').waitFor();
    await page.locator('.example-term dd').waitFor();
    await page.waitForFunction(() => Number(document.querySelector('main').dataset.events) > 0);
  }
});

test('a term of the primer plays its figure, from which Share starts', async () => {
  const page = await openPage({ calm: true });
  await search(page, 'omission');
  await page.locator('.result:nth-child(-n+3) a[href="primer/#omission"]').waitFor();
  await page.keyboard.press('Enter');
  await becomes(() => page.locator('.example-term dt').innerText(), 'Omission');
  for (const name of ['Share', 'Web page']) await page.getByRole('button', { name, exact: true }).click();
  const snippet = await page.locator('#share-text[aria-busy=false]').inputValue();
  assert.match(snippet, /preset=full-queue.*figure="omit\.capacity:1\.\.6".*view="spacetime"/);
});

test('what is not covered is said plainly, and everyday words find the commands for teaching', async () => {
  const page = await openPage({ path: '?autoplay=0' });
  await search(page, 'saga');
  await page.locator('.result').first().getByText('Quorumscope does not simulate this.').waitFor();
  await page.keyboard.press('Enter');
  await dialogOf(page).getByRole('searchbox').fill('<b>xyzzy</b>');
  await dialogOf(page).getByRole('status').getByText('No match for “<b>xyzzy</b>”').waitFor();
  await page.keyboard.press('Escape');
  await dialogOf(page).waitFor({ state: 'hidden' });

  await page.getByRole('button', { name: 'Search', exact: true }).click();
  for (const [word, name] of [['quiz', 'Write a lesson'], ['present', 'Projector mode: large text'], ['grading', 'Mark student work'], ['pdf', 'Files'], ['qr', 'Share']]) {
    await page.locator('dialog[open] input').fill(word);
    await page.locator('.result').getByRole('button', { name }).waitFor();
  }
});

test('a setting of another system is found, and takes the focus', async () => {
  const page = await openPage({ calm: true });
  await search(page, 'replication factor');
  await page.getByRole('button', { name: 'Go to the setting' }).first().click();
  await becomes(() => page.evaluate(() => document.activeElement.labels?.[0]?.textContent), 'Replication factor');
});

test('arrow keys move through the results, and a term leads to its chapter', async () => {
  const page = await openPage({ calm: true });
  await search(page, 'byzantine');
  const row = () => page.evaluate(() => [...document.querySelectorAll('.result')].indexOf(document.activeElement.closest('.result')));
  for (const [key, wanted] of [['ArrowDown', 0], ['ArrowDown', 1], ['ArrowUp', 0], ['ArrowUp', -1]]) {
    await page.keyboard.press(key);
    assert.equal(await row(), wanted);
  }
  await page.getByRole('button', { name: /^Chapter:/ }).first().click();
  await page.locator('.lesson .chapter').waitFor();
  await page.locator('.head').getByRole('button', { name: 'Search' }).click();
  await dialogOf(page).getByRole('searchbox').fill('edge cache');
  await page.keyboard.press('Enter');
  await scenarioOf(page, ({ protocol }) => protocol === 'cache');
  assert.equal(await page.locator('.lesson').count(), 0);
});

for (const [name, options] of Object.entries({ 'on a desk': {}, 'on a phone in the dark': { ...PHONE, dark: true } })) {
  test(`?term= opens a definition ${name}`, async () => {
    const page = await openPage({ path: '?term=linearizability', calm: true, ...options });
    assert.equal(await best(page).innerText(), 'Linearizability');
    await fitsSideways(page);
    await accessible(page, 'dialog[open]');
    await dialogOf(page).getByRole('searchbox').fill('');
    await dialogOf(page).getByRole('button', { name: 'Split brain' }).click();
    await becomes(() => best(page).innerText(), 'Split brain');
  });
}

test('a term in a text shows its definition on hover and on focus, until Escape', async () => {
  const page = await openPage({ path: '?preset=crashed-primary&autoplay=0' });
  const [term, tip] = [page.locator('.introduction .term').first(), page.locator('.gloss')];
  await term.hover();
  assert.ok((await tip.innerText()).includes(await term.getAttribute('aria-description')));
  await page.mouse.move(0, 0);
  await tip.waitFor({ state: 'hidden' });
  await term.focus();
  await tip.waitFor();
  await page.keyboard.press('Escape');
  await tip.waitFor({ state: 'hidden' });
});

test('a tap on a term opens its definition', async () => {
  const page = await openPage({ path: '?preset=crashed-primary&autoplay=0', ...PHONE });
  const term = page.locator('.introduction .term:visible').first();
  const definition = await term.getAttribute('aria-description');
  await term.tap();
  await page.locator('.result').first().getByText(definition).waitFor();
});

test('on a phone the header leads to the course, the search and the languages', async () => {
  const page = await openPage({ ...PHONE, calm: true });
  const header = page.locator('.head');
  await header.getByRole('button', { name: 'Course' }).waitFor();
  await header.getByRole('button', { name: 'Menu' }).tap();
  await accessible(page, '.head');
  await header.getByRole('combobox', { name: 'Language' }).selectOption('de');
  await page.locator('html[lang="de"] .head').getByRole('button', { name: 'Suchen' }).tap();
  await page.locator('dialog.search input').fill('Vektoruhren');
  await becomes(() => best(page).innerText(), 'Vektoruhr');
});

test('an example opens with the panel that shows its term', async () => {
  const page = await openPage({ calm: true });
  for (const [query, panel] of [['universal scalability law', 'Scalability'], ['retry storm', 'Load'], ['rack awareness', 'Blocks']]) {
    await search(page, query);
    await page.getByRole('button', { name: 'Run the example' }).first().click();
    await becomes(() => page.locator('#bottom-panel').inputValue(), panel);
  }
});

test('a slider stays under the pointer when it replaces the introduction of an example', async () => {
  for (const query of ['protocol=raft', 'preset=crashed-primary']) {
    const page = await openPage({ path: `?${query}&autoplay=0` });
    const slider = page.locator('.primary-settings [type=range]').first();
    await page.locator('.introduction p:not(.asked)').waitFor();
    const before = await slider.boundingBox();
    await slider.click();
    await page.locator('.introduction .asked').waitFor();
    assert.equal(Math.round((await slider.boundingBox()).y), Math.round(before.y), query);
    await page.mouse.move(0, 0);
    await becomes(() => page.locator('.introduction').getAttribute('style'), '');
  }
});

test('a sentence leads to the step that answers it, and an example keeps its definition in view', async () => {
  const page = await openPage({ calm: true });
  await search(page, 'single system image');
  await page.getByRole('button', { name: 'Run the example' }).first().click();
  await becomes(() => page.locator('#bottom-panel').inputValue(), 'Layers');
  assert.equal(await page.locator('.example-term dt').innerText(), 'Single system image');
  await search(page, 'what about a forgotten vote');
  await page.getByRole('button', { name: 'Open the step' }).waitFor();
  await dialogOf(page).getByRole('searchbox').fill('why 3f+1 and not 2f+1');
  await becomes(() => best(page).innerText(), 'Why 3f + 1 replicas, and not a majority?');
  await page.keyboard.press('Enter');
  await page.waitForFunction(() => location.search.includes('chapter=questions&step=2'));
  await page.waitForFunction(() => Number(document.querySelector('main').dataset.events) > 0);
});

test('a command precedes a definition only if its whole title is typed', async () => {
  const page = await openPage({ path: '?protocol=raft&autoplay=0' });
  await search(page, 'counterex');
  await becomes(() => best(page).innerText().then((title) => title.startsWith('Counterexample')), true);
  await dialogOf(page).getByRole('searchbox').fill('find a counterexample');
  await page.keyboard.press('Enter');
  await page.locator('dialog.finder[open]').waitFor();
});

test('the English title of a command puts it first in another language too', async () => {
  const page = await openPage({ path: '?protocol=raft&autoplay=0&lang=de' });
  await page.locator('html[lang="de"] .head').getByRole('button', { name: 'Suchen' }).waitFor();
  await search(page, 'find a counterexample');
  await page.locator('.result').nth(1).waitFor();
  await page.keyboard.press('Enter');
  await page.locator('dialog.finder[open]').waitFor();
});

for (const [language, query, folder] of [['en', 'why do routers discard packets', 'primer/'], ['de', 'a full queue drops messages', 'primer/de/']]) {
  test(`Enter opens the section of the primer that answers a question, in "${language}"`, async () => {
    const page = await openPage({ path: `?autoplay=0&lang=${language}` });
    await page.locator(`html[lang="${language}"] .head`).waitFor();
    await search(page, query);
    await becomes(() => page.locator('.result:first-child .open').getAttribute('href'), `${folder}#omission`);
    await accessible(page, 'dialog[open]');
    const opened = page.context().waitForEvent('page');
    await page.keyboard.press('Enter');
    const primer = await opened;
    await primer.locator(`html[lang="${language}"] #omission`).waitFor();
    await primer.close();
  });
}

test('the menu and the search link the gallery and the manual only where the site has them', async () => {
  const page = await openPage({ path: '?autoplay=0' });
  const announce = (html) => page.evaluate((links) => {
    for (const link of document.querySelectorAll('link[rel=help], link[rel=figures]')) link.remove();
    document.head.insertAdjacentHTML('beforeend', links);
  }, html);
  const addresses = (links) => links.evaluateAll((all) => all.map((link) => link.getAttribute('href')).join());
  /** Checks the addresses in the menu, and those that a search for both pages finds. */
  async function offers(expected) {
    const menu = await openMenu(page);
    await becomes(() => addresses(menu.getByRole('link')), expected);
    await page.keyboard.press('Escape');
    await search(page, 'gallery of figures or manual');
    await dialogOf(page).getByRole('status').waitFor();
    await becomes(() => addresses(page.locator('.result a:not([href^="primer/"])')), expected);
    await page.keyboard.press('Escape');
  }

  await announce('');
  await offers('');
  await page.route(/\/(figures|manual)\/index\.html$/, (route) => route.fulfill({ body: 'A page' }));
  await announce('<link rel="figures" href="figures/"><link rel="help" href="manual/">');
  await offers('figures/,manual/');
  // A host with a limit on its number of files removes the folder from a finished site.
  await page.route(/\/figures\/index\.html$/, (route) => route.fulfill({ status: 404 }));
  await offers('manual/');
  assert.deepEqual(page.problems.splice(0).filter((problem) => !/404/.test(problem)), []);
});

test('the search prefers the system on the screen', async () => {
  for (const [system, title] of [['raft', 'Raft'], ['hadoop', 'Hadoop']]) {
    const page = await openPage({ path: `?protocol=${system}&autoplay=0` });
    await search(page, 'partition');
    const kind = page.locator('.result .kind', { hasText: 'Scenario:' }).first();
    await becomes(async () => (await kind.innerText()).includes(title), true);
  }
});

test('a page in a SCORM package, which has no primer, lists none of its sections', async () => {
  const page = await openPage({ path: '?autoplay=0' });
  const sections = page.locator('.result a[href^="primer/"]');
  await search(page, 'split brain');
  await sections.first().waitFor();
  await page.evaluate(() => { globalThis.quorumscopeLms = { home: '', problem: '' }; });
  await page.keyboard.type('s');
  await becomes(() => sections.count(), 0);
  assert.equal(await best(page).innerText(), 'Split brain');
});
