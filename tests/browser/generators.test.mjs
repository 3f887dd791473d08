// Linked pictures in real builds of MkDocs, VitePress and Docusaurus, and under Quartz's way of navigating.
//
// The harness fails a test on any error in the console, such as one of hydration.

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { join, relative, sep } from 'node:path';
import { before, test } from 'node:test';
import { pathToFileURL } from 'node:url';
import { theSite } from './chromium.mjs';
import { frameOf, linked, looks, openWithStills, shows, still } from './figures.mjs';
import { GENERATORS, INSTALLED, PYTHON, buildSite, installGenerators } from './generators.mjs';
import { becomes, fitsSideways, hasStarted, openPage } from './harness.mjs';
import { native } from './native.mjs';

/** @import { Page } from 'playwright-core' */

/** Generators inline a small picture, and give a large one another name. */
const LARGE_STILL = still().replace('<rect', `<desc>${'large '.repeat(3000)}</desc><rect`);
const TALL = { height: 2200 };

before(installGenerators);

/**
 * Two notes that link to each other.
 * @param {string} page
 */
function notes(page) {
  const line = (file, query) => `[![One server fails](figures/${file}.svg)](${page}?${query})`;
  const first = [
    '# First',
    '[To the second note](second.md)',
    line('small', 'preset=scaling&figure=n'),
    `- In a list\n\n    ${line('large', 'preset=crashed-primary&figure')}\n\n- The next item`,
    `> ${line('small', 'preset=scaling&figure=none&theme=light')}`,
    `| In a table | Figure |\n|---|---|\n| Cell | ${line('large', 'preset=two-of-four&figure=f')} |`,
  ];
  const second = ['# Second', '[To the first note](index.md)', line('large', 'preset=scaling&figure=cores&view=charts')];
  return {
    'docs/index.md': first.join('\n\n'),
    'docs/second.md': second.join('\n\n'),
    'docs/figures/small.svg': still(),
    'docs/figures/large.svg': LARGE_STILL,
  };
}

/**
 * Builds the notes, serves them from another origin than the page's, and returns their address.
 * @param {string} name that of a generator
 */
async function publish(name) {
  const { origin, foreign, below, pages } = await theSite();
  const base = `${foreign}/${name}/`;
  const site = buildSite(name, { ...notes(origin + below), ...GENERATORS[name].configure(`${origin}${below}embed.js`, base) });
  for (const file of readdirSync(site, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile())) {
    const path = join(file.parentPath, file.name);
    pages.set(`/${name}/${relative(site, path).replaceAll(sep, '/')}`.replace(/index\.html$/, ''), readFileSync(path));
  }
  return base;
}

/** @type {(host: Page, count: number) => Promise<void>} Fails unless so many figures are live, and no picture of theirs shows. */
async function areLive(host, count) {
  await becomes(() => host.locator('quorumscope-run').count(), count);
  for (let index = 0; index < count; index += 1) {
    await hasStarted(await frameOf(host, `quorumscope-run >> nth=${index} >>`));
    await shows(host, `quorumscope-run >> nth=${index}`, 'live');
  }
  assert.equal(await host.getByRole('img', { name: 'One server fails' }).count(), 0);
}

for (const [name, { toggle }] of Object.entries(GENERATORS)) {
  test(name, async (t) => {
    const url = await publish(name);

    await t.test('figures come alive, also after its router has navigated', async () => {
      const host = await openPage({ url, started: false, ...TALL });
      await areLive(host, 4);
      await host.evaluate(() => { globalThis.isSameDocument = true; });
      await host.getByRole('link', { name: 'To the second note' }).click();
      await areLive(host, 1);
      assert.match(await host.locator('iframe').getAttribute('src'), /figure=cores/);
      await host.goBack();
      await areLive(host, 4);
      assert.equal(await host.evaluate(() => globalThis.isSameDocument), true);
    });

    await t.test('figures follow its switch of the theme, unless their link has one', async () => {
      const host = await openPage({ url, started: false, ...TALL });
      await areLive(host, 4);
      await host.locator(toggle).click();
      await looks(host.locator('quorumscope-run').first(), 'dark');
      await looks(host.locator('blockquote quorumscope-run'), 'light');
    });

    await t.test('on a phone without the program, inlined and renamed stills fit and follow the theme', async () => {
      const host = await openPage({ url, started: false, ...TALL });
      await host.route(/embed=1/, (route) => route.fulfill({ contentType: 'text/html', body: '' }));
      await host.reload();
      await host.locator(toggle).click();
      await host.setViewportSize({ width: 390, height: 844 });
      await fitsSideways(host);
      await host.setViewportSize({ width: 1280, height: 844 });
      for (const index of [0, 1]) await looks(host.locator('quorumscope-run').nth(index), 'dark');
    });
  });
}

const CAPTION = 'f < n/3 & $1 | *a* [b] {c} ~d~';
const LINK = `https://q.example/?preset=scaling&figure&caption=${encodeURIComponent(CAPTION).replaceAll('*', '%2A')}`;
const BARE = `![](${LINK})`;
const COMMON = [`Try it!${BARE} now`, `- A\n\n    ${BARE}`, `| A |\n|---|\n| ${BARE} |`, `\`${BARE}\``, '![A](https://plots.example/?figure=1)'];

/** @type {(path: string) => Promise<any>} */
const installed = (path) => import(pathToFileURL(join(INSTALLED, 'node_modules', path)).href);

/** Each dialect's blocks, and how it renders a note as HTML. */
const DIALECTS = {
  'python-markdown.md': {
    blocks: [
      `${BARE}{ width="300" }`,
      `<figure markdown="span">\n  ${BARE}\n  <figcaption>A</figcaption>\n</figure>`,
      `=== "4"\n\n    ${BARE}`,
      `Term\n\n:   A\n\n    ${BARE}`,
      `!!! note\n\n    ${BARE}`,
    ],
    render: (input) => execFileSync(PYTHON, ['-m', 'markdown', ...['extra', 'admonition', 'pymdownx.tabbed'].flatMap((name) => ['-x', name])], { input, encoding: 'utf8' }),
  },
  'docusaurus.mdx': {
    blocks: [`<section>\n  <div>\n    ${BARE}\n  </div>\n</section>`, `{/* ${BARE} */}`],
    async render(note) {
      const [mdx, gfm, runtime, server] = await Promise.all(['@mdx-js/mdx/index.js', 'remark-gfm/index.js', 'react/jsx-runtime.js', 'react-dom/server.node.js'].map(installed));
      const { default: content } = await mdx.evaluate(note, { ...runtime.default, remarkPlugins: [gfm.default] });
      return server.renderToStaticMarkup(content({}));
    },
  },
};

for (const [name, { blocks, render }] of Object.entries(DIALECTS)) {
  test(`quorumscope figures changes nothing but the figures of ${name}, as it is rendered`, async () => {
    const [file, note] = [join(INSTALLED, 'notes', name), [...COMMON, ...blocks].join('\n\nText\n\n')];
    mkdirSync(join(INSTALLED, 'notes'), { recursive: true });
    writeFileSync(file, note);
    const { status, stderr } = native('--bin', 'quorumscope')(['figures', file]);
    assert.equal(status, 0, stderr);
    const page = await openPage({ url: 'about:blank', started: false });
    const [before, after] = await page.evaluate(([pages, caption]) => pages.map((html, isAfter) => {
      const { body } = new DOMParser().parseFromString(html, 'text/html');
      for (const link of body.querySelectorAll('link')) link.remove();
      // The one intended change.
      for (const image of isAfter ? [] : body.querySelectorAll('img[src*="q.example"]')) {
        const link = Object.assign(document.createElement('a'), { href: image.src });
        image.replaceWith(link);
        link.append(Object.assign(image, { alt: caption, src: 'figures/' }));
      }
      return body.innerHTML.replace(/figures\/[^"]*/g, 'figures/');
    }), [[await render(note), await render(readFileSync(file, 'utf8'))], CAPTION]);
    assert.ok(before.split('figures/').length > 4, before);
    assert.equal(after, before);
  });
}

test('figures survive a router that patches the body with micromorph, as that of Quartz does', async () => {
  const { pages } = await theSite();
  pages.set('/micromorph.js', readFileSync(join(INSTALLED, 'node_modules/micromorph/dist/index.js')));
  const element = (query) => `<quorumscope-run figure page="/mock/" ${query}><a href="#open">The still</a></quorumscope-run>`;
  const note = (query, attributes) => (
    `<article><ul><li id="linked">Text ${linked(`/mock/?${query}`)} after</li></ul><div id="snippet">${element(attributes)}</div></article>`
  );
  const first = note('preset=scaling&figure', 'scenario="scaling"');
  const second = note('preset=scaling&figure=cores&view=charts', 'scenario="scaling" view="charts"');
  const host = await openWithStills('<script src="/mock/embed.js"></script><body><article><p>A folder</p></article>', TALL);
  const navigate = (html) => host.evaluate(async (body) => {
    const { default: micromorph } = await import('/micromorph.js');
    await micromorph(document.body, new DOMParser().parseFromString(body, 'text/html').body);
  }, html);
  for (const [html, view] of [[first, null], [second, 'charts'], [second, 'charts'], [first, null]]) {
    await navigate(html);
    for (const id of ['#linked', '#snippet']) {
      await shows(host, id, 'live');
      assert.equal(new URL((await frameOf(host, id)).url()).searchParams.get('view'), view, id);
    }
    assert.equal(await host.locator('#linked').textContent(), 'Text  after');
  }
  await navigate('<article><p>A folder</p></article>');
  assert.equal(await host.locator('body').innerHTML(), '<article><p>A folder</p></article>');
});
