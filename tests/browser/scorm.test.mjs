// The SCORM packages as they are built, launched by the independent runtime scorm-again.

import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { readFile, readdir } from 'node:fs/promises';
import { join, relative, sep } from 'node:path';
import { afterEach, test } from 'node:test';
import { deflateRawSync } from 'node:zlib';
import { RELEASED, TARGET } from './built.mjs';
import { theSite } from './chromium.mjs';
import { openMenu } from './controls.mjs';
import { accessible, becomes, openPage } from './harness.mjs';
import { FILES, publish, unzip } from './lessons.mjs';
import { DIST } from './site.mjs';

const file = (path) => readFile(new URL(`../../${path}`, import.meta.url));
const button = (page, name) => page.getByRole('button', { name, exact: true });

const OLD = { name: '1.2', api: 'API', prefix: 'LMS', core: 'cmi.core', status: 'cmi.core.lesson_status', end: 'LMSFinish' };
const NEW = { name: '2004', api: 'API_1484_11', prefix: '', core: 'cmi', status: 'cmi.completion_status', end: 'Terminate' };

afterEach(async () => (await theSite()).pages.clear());

/** Serves a package, and a system that has no runtime yet; returns the system's page and the manifest. */
async function upload(zip) {
  const { origin, pages } = await theSite();
  const files = unzip(zip);
  assert.ok(files.get('licences.txt')?.equals(await file('static/licences.txt')), 'the package has the licence notices');
  for (const [path, bytes] of files) pages.set(`/package/${path}`, bytes);
  pages.set('/runtime.js', await file('node_modules/scorm-again/dist/scorm-again.min.js'));
  pages.set('/system.html', '<!doctype html><title>A system</title><link rel="icon" href="data:,"><script src="runtime.js"></script><body>');
  const page = await openPage({ url: `${origin}/system.html`, started: false, calm: true });
  const manifest = await page.evaluate((xml) => {
    const parsed = new DOMParser().parseFromString(xml, 'application/xml');
    const rule = (path, name) => parsed.querySelector(path)?.getAttribute(name);
    return {
      errors: parsed.querySelectorAll('parsererror').length,
      items: parsed.querySelectorAll('item').length,
      address: `/package/${rule('resource', 'href')}${rule('item', 'parameters')}`,
      rules: [
        rule('organization > sequencing > controlMode', 'flow'),
        rule('item > sequencing > deliveryControls', 'completionSetByContent'),
        rule('item > sequencing > deliveryControls', 'objectiveSetByContent'),
      ].filter(Boolean),
    };
  }, String(files.get('imsmanifest.xml')));
  return { page, manifest };
}

const released = async (version) => upload(await readFile(new URL(`scorm-${version.name}.zip`, RELEASED ?? TARGET)));

/** The released package with the site's files in place of its single file, which takes seconds to start. */
async function releasedInParts(version) {
  const [uploaded, { pages }] = [await released(version), await theSite()];
  const [adapter] = /<script src="lms\.js".*?<\/script>/.exec(pages.get('/package/index.html'));
  for (const entry of await readdir(DIST, { recursive: true, withFileTypes: true })) {
    const path = join(entry.parentPath, entry.name);
    if (entry.isFile()) pages.set(`/package/${relative(DIST, path).replaceAll(sep, '/')}`, await readFile(path));
  }
  pages.set('/package/index.html', String(pages.get('/package/index.html')).replace('<script', `${adapter}<script`));
  return uploaded;
}

/** Opens the hand-out of the editor with this button, and returns the package that it makes. */
async function madeInPage(page, opener, version) {
  await button(page, opener).click();
  await page.getByRole('tab', { name: 'Hand out' }).click();
  const [zip] = await Promise.all([page.waitForEvent('download', { timeout: 120_000 }), button(page, `Download for SCORM ${version.name}`).click()]);
  return readFile(await zip.path());
}

/** The package of the instructor's course for each version. */
const ownPackages = new Map();

async function ownCourse(version) {
  await publish(FILES);
  if (!ownPackages.has(version)) {
    ownPackages.set(version, await madeInPage(await openPage({ path: '?lesson=course.md', calm: true }), 'Open in the editor', version));
  }
  return upload(ownPackages.get(version));
}

/** Installs a new runtime with a learner's data. `log` has what it refused, and how often it was ended. */
const install = (page, version, data = {}) => page.evaluate(([{ api, prefix, end }, cmi]) => {
  const runtime = new globalThis[prefix ? 'Scorm12API' : 'Scorm2004API']({ logLevel: 5 });
  runtime.loadFromJSON({ cmi });
  const log = { refused: [], ends: 0 };
  const [set, finish] = [`${prefix}SetValue`, end].map((name) => runtime[name].bind(runtime));
  runtime[`${prefix}SetValue`] = (name, value) => {
    const answer = set(name, value);
    if (answer !== 'true') log.refused.push(`${name} = ${value}`);
    return answer;
  };
  runtime[end] = (given) => { log.ends += 1; return finish(given); };
  Object.assign(globalThis, { [api]: runtime, runtime, log });
}, [version, data]);

async function launch(page, address) {
  await page.evaluate((src) => document.body.append(Object.assign(document.createElement('iframe'), { src, width: 1200, height: 760, title: 'Activity' })), address);
  const frame = page.frameLocator('iframe');
  await frame.locator('.lesson').waitFor();
  return frame;
}

const value = (page, path) => page.evaluate((names) => names.reduce((it, name) => it[name], JSON.parse(JSON.stringify({ cmi: globalThis.runtime.cmi }))), path.split('.'));
const score = (page, version) => value(page, `${version.core}.score.raw`);
const log = (page) => page.evaluate('log');
const stored = (page) => page.evaluate(() => Object.keys(localStorage).filter((key) => key.includes('progress')));
const warning = (frame, text) => frame.getByRole('alert').filter({ hasText: text }).waitFor();

/** Closes the activity; returns what a system keeps for the next launch. */
async function leave(page, version) {
  await page.evaluate(() => document.querySelector('iframe').remove());
  const rest = { score: { raw: await score(page, version) } };
  return { suspend_data: await value(page, 'cmi.suspend_data'), ...(version === OLD ? { core: rest } : rest) };
}

/** Does what loads the frame's page again, and waits for the lessons. */
async function loadsAgain(page, act) {
  const frame = page.frames()[1];
  await frame.evaluate(() => { globalThis.isOld = true; });
  await act(frame);
  await frame.waitForFunction(() => !globalThis.isOld && document.querySelector('.lesson'));
}

async function choose(frame, option = 0) {
  await frame.getByRole('radio').nth(option).check();
  await button(frame, 'Submit answer').click();
  await frame.locator('.lesson .answer.right').waitFor();
}

/** From the list of chapters, answers a question of the built-in course. */
async function answer(frame, chapter, step) {
  await frame.locator('.chapters button').nth(chapter - 1).click();
  await frame.getByRole('button', { name: new RegExp(`^Step ${step} of`) }).click();
  await choose(frame);
}

async function write(frame, words) {
  await frame.getByLabel('Your answer').fill(words);
  await button(frame, 'Save my answer').click();
}

/** From the list of lessons, does every step of one of the instructor's. The second has an image, and gets the right choice. */
async function solve(frame, lesson, words) {
  await frame.locator('.chapters button').nth(lesson - 1).click();
  if (lesson === 2) await becomes(() => frame.getByAltText('A ring').evaluate((image) => image.naturalWidth), 40);
  await choose(frame, lesson === 2 ? 3 : 0);
  await button(frame, 'Continue').click();
  await frame.getByLabel('Your answer').fill('4');
  await button(frame, 'Submit answer').click();
  await button(frame, 'Continue').click();
  await frame.getByRole('heading', { name: 'Elect a leader' }).waitFor();
  await frame.locator('body').press('End');
  await button(frame, 'Continue').click();
  await write(frame, words);
  await button(frame, 'Continue').click();
}

for (const version of [OLD, NEW]) {
  test(`${version.name}: the course is one item, whose score survives reloads, languages and chapters`, async () => {
    const { page, manifest } = await released(version);
    assert.deepEqual([manifest.errors, manifest.items, manifest.rules], [0, 1, version === NEW ? ['true', 'true', 'true'] : []]);
    // Without the Navigation API, only the page's own announcement keeps the session open.
    await page.addInitScript(() => { globalThis.navigation = undefined; });
    await install(page, version);
    const frame = await launch(page, manifest.address);
    assert.deepEqual([await score(page, version), await value(page, `${version.core}.exit`), await value(page, version.status)], ['0', 'suspend', 'incomplete']);
    const all = Number(await frame.locator('.overall progress').getAttribute('max'));
    const share = (done) => String(Math.round((100 * done) / all));
    await answer(frame, 1, 2);
    assert.equal(await score(page, version), share(1));
    for (const language of ['de', 'en']) await loadsAgain(page, async (it) => (await openMenu(it)).locator('#language').selectOption(language));
    await frame.getByRole('button', { name: /^Step 2 of \d+, (done|answered)/ }).waitFor();
    await page.frames()[1].evaluate(() => { globalThis.quorumscope.showError('A part is missing.'); });
    await loadsAgain(page, (it) => button(it, 'Load it again').click());
    assert.equal(await score(page, version), share(1));
    await button(frame, 'Course').click();
    await answer(frame, 2, 1);
    assert.deepEqual([await score(page, version), await log(page), await stored(page)], [share(2), { refused: [], ends: 0 }, []]);
    assert.equal(await frame.locator('.unsaved').count(), 0);
    const kept = await leave(page, version);
    assert.deepEqual(await log(page), { refused: [], ends: 1 });

    await install(page, version, { suspend_data: kept.suspend_data });
    await (await launch(page, manifest.address)).getByText(`Steps done: 2/${all}`).waitFor();
    assert.equal(await score(page, version), share(2));
  });

  test(`${version.name}: a learner inherits nothing from the browser, or from the learner before`, async () => {
    const { page, manifest } = await releasedInParts(version);
    const other = JSON.stringify({ version: 1, who: 'Student 1', steps: { 'one-service.waiting': { first: 0, right: true, tries: 1 } } });
    await page.evaluate((text) => localStorage.setItem('quorumscope.progress.v1', text), other);
    for (let learner = 0; learner < 2; learner += 1) {
      await install(page, version);
      const frame = await launch(page, manifest.address);
      assert.deepEqual([await score(page, version), await frame.getByLabel('Your name').inputValue()], ['0', '']);
      await answer(frame, 1, 2);
      await loadsAgain(page, (it) => it.evaluate(() => { setTimeout(() => location.reload()); }));
      assert.deepEqual([await log(page), await frame.locator('.unsaved').count()], [{ refused: [], ends: 0 }, 0]);
      await leave(page, version);
    }
    assert.equal(await page.evaluate(() => localStorage.getItem('quorumscope.progress.v1')), other);
  });

  test(`${version.name}: an instructor's course runs by itself, reports each answer, and is complete when all its lessons are`, async () => {
    const { page, manifest } = await ownCourse(version);
    assert.deepEqual([manifest.errors, manifest.items, manifest.rules.length], [0, 1, version === NEW ? 3 : 0]);
    const files = unzip(ownPackages.get(version));
    const [titles, listed] = await page.evaluate((xml) => {
      const all = (name) => [...new DOMParser().parseFromString(xml, 'application/xml').querySelectorAll(name)];
      return [all('title').map((it) => it.textContent), all('file').map((it) => it.getAttribute('href'))];
    }, String(files.get('imsmanifest.xml')));
    assert.deepEqual(titles, ['Distributed Systems', 'Distributed Systems']);
    assert.deepEqual(['imsmanifest.xml', ...listed], [...files.keys()]);
    assert.doesNotMatch(listed.join(), /quickjs|polyfills|editor\.js/);
    assert.doesNotMatch(String(files.get('index.html')), /<link rel="(help|figures)"/);
    const [{ below }, outside] = [await theSite(), []];
    page.on('request', (request) => request.url().includes(below) && outside.push(request.url()));
    await install(page, version);
    const frame = await launch(page, manifest.address);
    await frame.locator('.chapters .cover svg').first().waitFor();
    assert.equal(await frame.locator('a[href*="primer"]').count(), 0);
    await solve(frame, 1, 'Majorities\nintersect');
    assert.deepEqual([await score(page, version), await value(page, version.status)], ['50', 'incomplete']);
    await button(frame.locator('.onward'), 'All chapters').click();
    await solve(frame, 2, '=They overlap');
    assert.deepEqual([await score(page, version), await value(page, version.status)], ['100', 'completed']);
    if (version === NEW) assert.deepEqual([await value(page, 'cmi.success_status'), await value(page, 'cmi.score.scaled')], ['passed', '1.00']);
    assert.deepEqual([await log(page), await stored(page)], [{ refused: [], ends: 0 }, []]);
    const [response, wrong] = version === OLD ? ['student_response', 'wrong'] : ['learner_response', 'incorrect'];
    const answers = Object.values(await value(page, 'cmi.interactions')).map((it) => [it.id, it[response], it.result]);
    assert.deepEqual(answers.slice(4), [
      ['week4.two', 'd', 'correct'], ['week4.count', '4', wrong], ['week4.elect', 'reached', 'correct'], ['week4.words', '=They overlap', 'neutral'],
    ]);
    assert.deepEqual(outside, []);
  });

  test(`${version.name}: a refused commit and a refused start are shown`, async () => {
    const { page, manifest } = await releasedInParts(version);
    await install(page, version);
    const frame = await launch(page, manifest.address);
    const commits = (result) => page.evaluate(([name, it]) => { globalThis.runtime[name] = () => it; }, [`${version.prefix}Commit`, result]);
    await commits('false');
    await answer(frame, 1, 2);
    await warning(frame, 'is not saving your progress');
    await accessible(page.frames()[1]);
    await commits('true');
    await button(frame, 'Continue').click();
    await choose(frame);
    await becomes(() => frame.locator('.unsaved').count(), 0);

    await leave(page, version);
    await install(page, version);
    await page.evaluate((name) => { globalThis.runtime[name] = () => 'false'; }, `${version.prefix}Initialize`);
    await answer(await launch(page, manifest.address), 2, 1);
    await warning(frame, 'is not saving your progress');
    assert.deepEqual([(await log(page)).ends, await stored(page)], [0, []]);
  });

  test(`${version.name}: a frame in a pop-up finds the opener's runtime of its own version`, async () => {
    const { page } = await releasedInParts(version);
    await install(page, version === OLD ? NEW : OLD);
    await install(page, version);
    const [popup] = await Promise.all([page.waitForEvent('popup'), page.evaluate(() => { open('system.html'); })]);
    await popup.waitForLoadState();
    await launch(popup, '/package/index.html');
    assert.equal(await score(page, version), '0');
  });
}

test('a chapter is packaged alone, and work in other lessons leaves its score and data as they are', async () => {
  const author = await openPage({ path: '?chapter=1&step=99', calm: true });
  await author.getByText('For instructors', { exact: true }).click();
  const { page, manifest } = await upload(await madeInPage(author, 'Edit a copy', OLD));
  await install(page, OLD);
  const frame = await launch(page, manifest.address);
  const steps = frame.getByRole('button', { name: /^Step \d+ of/ });
  await steps.nth(1).click();
  await choose(frame);
  const state = async () => [await score(page, OLD), await value(page, 'cmi.suspend_data')];
  const before = await state();
  assert.equal(before[0], String(Math.round(100 / await steps.count())));
  await loadsAgain(page, (it) => it.evaluate(() => {
    history.replaceState(null, '', '?chapter=2&step=1');
    setTimeout(() => location.reload());
  }));
  await choose(frame);
  await warning(frame, 'not part of your activity');
  await loadsAgain(page, (it) => it.getByRole('link', { name: 'Back to the activity' }).click());
  await frame.getByRole('button', { name: /^Step 2 of \d+, (done|answered)/ }).waitFor();
  assert.deepEqual([await state(), await log(page), await stored(page)], [before, { refused: [], ends: 0 }, []]);
});

test('answers that outgrow SCORM 1.2 are announced, survive a reload, and keep their score', async () => {
  const { page, manifest } = await ownCourse(OLD);
  await install(page, OLD);
  const frame = await launch(page, manifest.address);
  const noise = () => randomBytes(2400).toString('base64');
  await solve(frame, 1, noise());
  await button(frame.locator('.onward'), 'All chapters').click();
  await solve(frame, 2, noise());
  await warning(frame, 'no room for all your runs');
  const code = () => frame.locator('.code textarea[readonly]').inputValue();
  const whole = await code();
  // The address follows the page with a delay, and a reload opens what it names.
  await becomes(() => frame.locator('body').evaluate(() => new URLSearchParams(location.search).get('step')), '5');
  await loadsAgain(page, (it) => it.evaluate(() => { setTimeout(() => location.reload()); }));
  assert.equal(await code(), whole);
  const kept = await leave(page, OLD);
  assert.ok(whole.length > 4096 && kept.suspend_data.length <= 4096);
  await install(page, OLD, kept);
  await (await launch(page, manifest.address)).getByText('Steps done: 8/8').waitFor();
});

test('progress that does not fit at all, or cannot be read, is announced and keeps its score', async () => {
  const { page, manifest } = await releasedInParts(OLD);
  await install(page, OLD, { suspend_data: '1.cut', core: { score: { raw: '40' } } });
  const frame = await launch(page, manifest.address);
  await warning(frame, 'cannot be read');
  assert.deepEqual([await score(page, OLD), await value(page, 'cmi.suspend_data')], ['40', '1.cut']);
  const steps = Object.fromEntries(Array.from({ length: 400 }, () => [`one-service.${randomBytes(16).toString('hex')}`, { right: true }]));
  await frame.getByText('Hand in, or continue on another device').click();
  await frame.getByLabel('Your result code from another device').fill(`1.${deflateRawSync(JSON.stringify({ version: 1, steps })).toString('base64url')}`);
  await button(frame, 'Restore progress').click();
  await warning(frame, 'saves only your score');
  assert.equal(await score(page, OLD), '40');
});

test('a package without a system says that no score is reported', async () => {
  const { page, manifest } = await releasedInParts(NEW);
  await warning(await launch(page, manifest.address), 'No learning management system was found');
});
