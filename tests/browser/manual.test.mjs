// The published manual: the page's help leads to it, its search works, and its examples open in the page.

import assert from 'node:assert/strict';
import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { command } from './controls.mjs';
import { accessible, closePage, fitsSideways, hasStarted, openPage } from './harness.mjs';
import { DIST } from './site.mjs';

const ROOT = 'https://site.example/';
const openManual = (path, options) => openPage({ path: `manual/${path}`, started: false, ...options });

/** The links and pictures in the text of every page, with their addresses resolved. */
function links() {
  const files = readdirSync(join(DIST, 'manual'), { recursive: true }).filter((file) => file.endsWith('.html'));
  return files.flatMap((file) => {
    const text = readFileSync(join(DIST, 'manual', file), 'utf8').match(/<main>[^]*<\/main>/)?.[0] ?? '';
    return [...text.matchAll(/<(?:a|img) [^>]*?(?:href|src)="([^"]*)"/g)].map(([, target]) => ({
      file,
      url: new URL(target.replaceAll('&amp;', '&'), `${ROOT}manual/${file}`),
    }));
  }).filter(({ url }) => url.href.startsWith(ROOT));
}

test('the help leads to the manual and to the page of the system', async () => {
  const page = await openPage({ path: '?protocol=paxos&autoplay=0' });
  await command(page, 'Help and keys');
  const help = page.getByRole('dialog', { name: 'Help' });
  for (const [name, heading] of [['Open the manual', 'The Quorumscope manual'], [/^This system's rules/, 'Paxos']]) {
    const [opened] = await Promise.all([page.context().waitForEvent('page'), help.getByRole('link', { name }).click()]);
    await opened.getByRole('main').getByRole('heading', { name: heading, exact: true }).waitFor();
    await opened.close();
  }
});

test('the help of a page without a manual has no link to one', async () => {
  const page = await openPage({ path: '?autoplay=0' });
  await page.locator('link[rel=help]').evaluate((link) => link.remove());
  await command(page, 'Help and keys');
  await page.getByRole('dialog', { name: 'Help' }).getByText('The main message types').waitFor();
  assert.equal(await page.getByRole('link', { name: /manual|simplifications/ }).count(), 0);
});

test('the search finds a page, whose first run opens in the simulator', async () => {
  const page = await openManual('');
  await page.getByRole('button', { name: 'Toggle Searchbar' }).click();
  await page.getByRole('searchbox').pressSequentially('paxos proposers');
  await page.locator('#mdbook-searchresults a[href^="systems/paxos.html"]').first().click();
  await page.getByTitle('Open in the page').first().click();
  await page.waitForURL(/preset=paxos/);
  await hasStarted(page);
});

test('every link, anchor and picture of the manual exists', () => {
  const inside = links().filter(({ url }) => url.pathname !== '/');
  assert.ok(inside.length > 1000, `${inside.length} links`);
  const exists = ({ pathname, hash }) => {
    const file = join(DIST, pathname);
    return existsSync(file) && (!hash || readFileSync(file, 'utf8').includes(`id="${decodeURIComponent(hash.slice(1))}"`));
  };
  assert.deepEqual(inside.filter(({ url }) => !exists(url)).map(({ file, url }) => `${file}: ${url}`), []);
});

test('every example of the guides opens without a notice', async () => {
  // The Rust tests check the queries of the systems, of the generated pages and of the chapters.
  const examples = links().filter(({ file, url }) => url.pathname === '/'
    && (url.hash || !/^(systems|reference)\b/.test(file))
    && !/^\?chapter=[\w-]+$/.test(url.search));
  const paths = new Map(examples.map(({ file, url }) => [url.search + url.hash, file]));
  for (const start of ['?', '#s=', '#l=']) assert.ok([...paths.keys()].some((it) => it.startsWith(start)), start);
  const notices = [];
  for (const [path, file] of paths) {
    const page = await openPage({ path, calm: true });
    const texts = await page.locator('.notice:not([hidden]) p').allTextContents();
    notices.push(...texts.map((text) => `${file}: ${path.slice(0, 60)}: ${text}`));
    await closePage(page);
  }
  assert.deepEqual(notices, []);
});

for (const [name, options] of [['a desktop', {}], ['a phone, in the dark', { width: 390, height: 844, dark: true }]]) {
  test(`a system's page is accessible and fits ${name}`, async () => {
    const page = await openManual('systems/pbft.html', options);
    await accessible(page, 'main');
    await fitsSideways(page);
  });
}
