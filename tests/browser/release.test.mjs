// What people download: the one file opens from a disk, the sums are right, the policy holds.

import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { access, copyFile, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { pathToFileURL } from 'node:url';
import { RELEASED, TARGET } from './built.mjs';
import { command, openPanel, showAllScenarios } from './controls.mjs';
import { accessible, fitsSideways, hasStarted, openPage } from './harness.mjs';
import { DIST } from './site.mjs';

/** What `cargo xtask release` made, or a draft of it. */
const ONE_FILE = RELEASED ? new URL('quorumscope.html', RELEASED) : new URL('echo.html', TARGET);
let folder;
let file;

before(async () => {
  folder = await mkdtemp(join(tmpdir(), 'a lecturer’s stick '));
  file = join(folder, 'run #1.html');
  await copyFile(ONE_FILE, file);
});

after(() => rm(folder, { recursive: true }));

const executed = (page) => page.locator('main[data-ended="true"]').waitFor({ timeout: 20_000 });

test('the one file opens from a disk, asks for nothing else, runs what its link says, and writes files', async () => {
  const url = `${pathToFileURL(file)}?n=7&seed=42&requests=1&speed=2000`;
  const page = await openPage({ url: 'about:blank', started: false });
  const asked = [];
  page.on('request', (request) => asked.push(request.url()));
  await page.goto(url);
  await hasStarted(page);
  assert.deepEqual(asked.filter((it) => !it.startsWith('data:')), [url]);
  assert.equal(await page.evaluate(() => globalThis.quorumscope.loadTypeface()), true);
  await page.getByRole('heading', { level: 1 }).waitFor();
  await page.keyboard.press('End');
  await executed(page);
  const hash = await page.locator('main').getAttribute('data-trace-hash');
  const online = await openPage({ path: '?n=7&seed=42&requests=1&speed=2000' });
  await online.keyboard.press('End');
  await executed(online);
  assert.equal(await online.locator('main').getAttribute('data-trace-hash'), hash);

  await page.getByRole('button', { name: 'Share', exact: true }).click();
  // A release that was built with --url hands out links to that site.
  const home = await page.evaluate(() => globalThis.quorumscope.home);
  if (home) {
    assert.equal(await online.locator('meta[property="og:image"]').getAttribute('content'), `${home}preview.png`);
    assert.ok((await page.locator('#share-text').inputValue()).startsWith(home));
    await page.keyboard.press('Escape');
    await command(page, 'Files: save, open');
  } else {
    await page.getByRole('dialog').getByText('This page is a local file').waitFor();
    await page.getByRole('button', { name: 'Save as a file…' }).click();
  }
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('dialog', { name: 'Files' }).getByRole('button', { name: /^Scenario/ }).click(),
  ]);
  assert.match(await readFile(await download.path(), 'utf8'), /"protocol": "pbft"/);
});

test('a deck on a disk plays runs from the one file without a network', async () => {
  const manual = await readFile(new URL('../../docs/guides/embedding.md', import.meta.url), 'utf8');
  const [frame] = manual.match(/<iframe src="quorumscope\.html.*?<\/iframe>/);
  await copyFile(ONE_FILE, join(folder, 'quorumscope.html'));
  await writeFile(join(folder, 'deck.html'), `<!doctype html><title>Slides</title>${frame}${frame.replace(/preset=[\w-]+/, 'protocol=raft&requests=1')}`);
  const page = await openPage({ url: 'about:blank', started: false });
  await page.context().setOffline(true);
  await page.goto(pathToFileURL(join(folder, 'deck.html')).href);
  assert.equal(page.frames().length, 3);
  for (const run of page.frames().slice(1)) {
    await hasStarted(run);
    await run.getByRole('button', { name: 'Play', exact: true }).click();
    await page.keyboard.press('End');
    await run.waitForFunction(() => Number(document.querySelector('main').dataset.events) > 100);
  }
});

test('the one file speaks other languages, too', async () => {
  const service = await openPage({ url: `${pathToFileURL(file)}?lang=de&protocol=service&autoplay=0` });
  await service.getByRole('button', { name: 'Teilen', exact: true }).waitFor();
  await openPanel(service, 'Szenarien');
  await showAllScenarios(service);
  await service.locator('.card.run', { hasText: 'Warteschlange' }).first().waitFor();
});

test('the one file waits for a click where its address says so', async () => {
  const page = await openPage({ url: `${pathToFileURL(file)}?runonclick`, started: false });
  const run = page.getByRole('button', { name: 'Run it' });
  await run.waitFor();
  assert.equal(await page.evaluate(() => globalThis.hasStarted), undefined);
  await run.click();
  await hasStarted(page);
});

test('every preset has a page for previews of links, with a PNG', async () => {
  const page = await openPage({ path: 'presets/', started: false });
  const links = await page.locator('main li a').evaluateAll((all) => all.map((link) => link.href));
  const systems = JSON.parse(await readFile(new URL('../../web/boot/generated/titles.json', import.meta.url), 'utf8'));
  const names = systems.flatMap(({ presets }) => Object.keys(presets));
  assert.equal(links.length, names.length);
  assert.match(await page.locator('meta[name=description]').getAttribute('content'), new RegExp(`^${links.length} `));
  for (const preset of ['', ...names]) {
    assert.match(await readFile(join(DIST, 'presets', preset, 'index.html'), 'utf8'), /"og:image" content="[^"]*\/preview\.png"/);
  }
  assert.equal((await readFile(join(DIST, 'preview.png'))).toString('latin1', 1, 4), 'PNG');
  for (const { name } of systems) await access(join(DIST, `manual/pictures/system-${name}.webp`));
  await page.locator('img').first().evaluate((image) => image.decode());
  await accessible(page);
  await fitsSideways(page);
  await page.goto(links[0]);
  const meta = (name) => page.locator(`meta[property="og:${name}"]`).getAttribute('content');
  assert.ok((await meta('title')).length > 3 && (await meta('description')).length > 20);
  const frame = page.frames()[1];
  await hasStarted(frame);
  await frame.getByRole('button', { name: 'Play', exact: true }).waitFor();
  await accessible(page);
});

test('the site and the one file carry the licence notices', async () => {
  const notices = await readFile(new URL('../../static/licences.txt', import.meta.url), 'utf8');
  for (const copy of [ONE_FILE, join(DIST, 'licences.txt')]) assert.ok((await readFile(copy, 'utf8')).includes(notices), String(copy));
});

test('the sums are those of the files', { skip: !process.env.RELEASED }, async () => {
  const sums = await readFile(new URL('SHA256SUMS', ONE_FILE), 'utf8');
  const lines = sums.trimEnd().split('\n');
  assert.deepEqual(lines.map((line) => line.split('  ')[1]), ['scorm-1.2.zip', 'scorm-2004.zip', 'site.zip', 'quorumscope.html']);
  for (const line of lines) {
    const [sum, name] = line.split('  ');
    const bytes = await readFile(new URL(name, ONE_FILE));
    assert.equal(createHash('sha256').update(bytes).digest('hex'), sum);
  }
});

/** Puts a script of somebody else's into the page, and says which rule of the policy stopped it. */
const smuggle = () =>
  new Promise((done) => {
    addEventListener('securitypolicyviolation', (event) => done(event.effectiveDirective), { once: true });
    const script = document.createElement('script');
    script.textContent = 'globalThis.smuggled = true';
    document.body.append(script);
    if (globalThis.smuggled) done('it ran');
  });

for (const [name, open] of Object.entries({
  'the site': () => openPage(),
  'the one file': () => openPage({ url: pathToFileURL(file).href }),
})) {
  test(`${name} lets no script in that is not its own`, async () => {
    const page = await open();
    assert.equal(await page.evaluate(smuggle), 'script-src-elem');
    // Chromium also says so on the console; that is as it should be.
    page.problems.length = 0;
  });
}
