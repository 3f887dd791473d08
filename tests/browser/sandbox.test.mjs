// The user's code in three browsers: native trace hashes, the sandbox's limits, and how its engine loads.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Key } from 'selenium-webdriver';
import { theSite } from './chromium.mjs';
import { command } from './controls.mjs';
import * as firefox from './firefox.mjs';
import { becomes, idle, openPage } from './harness.mjs';
import { native } from './native.mjs';
import { linkTo } from './scenarios.mjs';
import { withWebKit } from './webkit.mjs';

const quorumscope = native('--bin', 'quorumscope');

/** An echo server that runs `line`, its third, on each request. */
const echo = (line, more) => ({
  protocol: 'own',
  cast: { servers: 2, clients: 1 },
  until_ms: 2000,
  code: `const node = require("quorumscope");
node.on("echo", (msg) => {
  ${line}
  node.reply(msg, { echo: msg.body.echo });
});
node.on("note", () => {});`,
  ...more,
});

const ARITHMETIC = echo(
  'setTimeout(() => node.send("n1", { type: "note", at: Date(), x: Math.sin(Math.random()) ** 0.3 }), Math.random() * 90);',
  { script: [{ at_ms: 300, do: 'crash', node: 0 }, { at_ms: 400, do: 'restart', node: 0 }] },
);

/** ES modules in folders, which import CommonJS and JSON. The first messages wait for the main file. */
const modules = (line) => echo('', {
  code: {
    main: 'main.mjs',
    files: {
      'main.mjs': `import node from "quorumscope";
await new Promise((resolve) => setTimeout(resolve, 100 + Math.random() * 90));
node.on("echo", (await import("./lib/main.mjs")).answer);`,
      'lib/main.mjs': `import { reply } from "quorumscope";
import { field } from "./fields.cjs";
export function answer(msg) {
  ${line}
  reply(msg, { [field]: msg.body.echo, from: import.meta.url });
}`,
      'lib/fields.cjs': 'exports.field = require("../field.json");',
      'field.json': '"echo"',
    },
  },
});

/** The type of its message, and so the trace, depends on the results of the polyfills. */
const POLYFILLS = echo(
  `const { createHash, randomBytes, randomInt } = require("node:crypto");
  const inbox = new (require("events"))().on("sum", (sum) => node.send("n1", structuredClone({ type: "sum-" + sum })));
  const hash = createHash("sha256").update(crypto.randomUUID()).update(randomBytes(9)).update(new TextEncoder().encode("é"));
  require("timers/promises").setTimeout(randomInt(90)).then(() => inbox.emit("sum", hash.digest("base64url").slice(0, 8)));
  require("assert").ok(setTimeout(() => {}, 50).unref().refresh());`,
  { script: ARITHMETIC.script },
);

/** Each program's name and scenario, and the kind of error that stops it. */
const PROGRAMS = [
  ['random numbers, timers and a restart', ARITHMETIC],
  ['ES modules', modules('')],
  ['an import from the page', modules('import("/index.html");'), 'exception'],
  ['the modules of Node.js', POLYFILLS],
  ['an endless loop', echo('for (;;) try { for (;;); } catch {}'), 'steps'],
  ['an endless loop in a built-in', echo('Array.prototype.indexOf.call({ length: 2 ** 50 }, 1);'), 'steps'],
  ['endless allocation', echo('for (const all = []; ;) all.push(new ArrayBuffer(1e6));'), 'memory'],
  ['endless recursion', echo('(function deeper() { deeper(); })();'), 'stack'],
  ['recursion in a built-in', echo('JSON.parse("[".repeat(1e5));'), 'stack'],
  ['a flood of output', echo('for (const text = "x".repeat(1e5); ;) console.log(text);'), 'message'],
  ['the globals of the page', echo('Function("return document")();'), 'exception'],
];

const reports = new Map();

function nativeReport(scenario) {
  if (!reports.has(scenario)) {
    const { status, stdout, stderr } = quorumscope(['run', '-'], JSON.stringify(scenario));
    assert.ok(status === 0 || status === 1, stderr);
    reports.set(scenario, JSON.parse(stdout));
  }
  return reports.get(scenario);
}

/** Runs in the page. */
const readState = () => ({ ...document.querySelector('main').dataset, error: document.querySelector('.lab-error')?.textContent ?? '' });

/** Plays every program to its end in one page, and then a typed one, given a browser's functions. */
async function playAll({ open, pressEnd, evaluate, typeAndRun }) {
  const { origin, below } = await theSite();
  await open(`${origin}${below}?lang=en&autoplay=0${linkTo(ARITHMETIC)}`);
  for (const [name, scenario, kind] of PROGRAMS) {
    const report = nativeReport(scenario);
    const { error } = report.servers[0].state;
    assert.equal(error?.kind, kind, name);
    // Until it is idle, the page may still write its own address.
    await becomes(() => evaluate(() => globalThis.quorumscopeActivity()), 'idle');
    await evaluate((hash) => { location.hash = hash; }, linkTo(scenario));
    await becomes(async () => {
      await pressEnd();
      const { ended, traceHash } = await evaluate(readState);
      return `${name}: ${ended} ${traceHash}`;
    }, `${name}: true ${report.trace_hash}`);
    if (error) await becomes(async () => (await evaluate(readState)).error.includes(error.message), true, `${name}: ${error.message}`);
  }
  await typeAndRun('misspelt;');
  await becomes(async () => /main\.js:1.*misspelt is not defined/.test((await evaluate(readState)).error), true, 'a typed program runs');
}

const EDITOR = '.lab .cm-content';

/** Replaces the program and runs it, in a page of Playwright or Puppeteer. */
async function replaceProgram(page, text) {
  const withControl = async (key) => {
    await page.keyboard.down('Control');
    await page.keyboard.press(key);
    await page.keyboard.up('Control');
  };
  await page.click(EDITOR);
  await withControl('a');
  await page.keyboard.type(text);
  await withControl('Enter');
}

test('Chromium agrees with the command line', () => {
  let page;
  return playAll({
    open: async (url) => { page = await openPage({ url }); },
    pressEnd: () => page.keyboard.press('End'),
    evaluate: (...call) => page.evaluate(...call),
    typeAndRun: (text) => replaceProgram(page, text),
  });
});

test('Firefox agrees with the command line', async (t) => {
  t.after(firefox.close);
  const page = await firefox.newPage({ url: 'about:blank' });
  await playAll({
    open: (url) => page.goto(url).then(() => page.waitForSelector(EDITOR)),
    pressEnd: () => page.keyboard.press('End'),
    evaluate: (...call) => page.evaluate(...call),
    typeAndRun: (text) => replaceProgram(page, text),
  });
  assert.deepEqual(page.problems, []);
});

const skip = process.platform !== 'linux' && 'WebKitGTK needs Linux';

test('WebKit agrees with the command line', { skip }, () => withWebKit((driver) => playAll({
  open: (url) => driver.get(url).then(() => driver.wait(async () => (await driver.findElements({ css: EDITOR })).length, 60_000)),
  pressEnd: () => driver.actions().sendKeys(Key.END).perform(),
  evaluate: (...call) => driver.executeScript(...call),
  typeAndRun: async (text) => {
    const withControl = (key) => driver.actions().keyDown(Key.CONTROL).sendKeys(key).keyUp(Key.CONTROL).perform();
    await driver.findElement({ css: EDITOR }).click();
    await withControl('a');
    await driver.actions().sendKeys(text).perform();
    await withControl(Key.RETURN);
  },
})));

const labFiles = (page) => page.evaluate(() => performance.getEntriesByType('resource')
  .flatMap(({ name }) => name.match(/quickjs\.wasm$|editor\.js$/) ?? []).join());

test('the engine and the editor load only for own, even when its report is imported', async () => {
  const page = await openPage({ fresh: true, path: '?autoplay=0' });
  await page.keyboard.press('/');
  await page.getByRole('searchbox').fill('broadcast');
  await idle(page);
  await page.getByRole('dialog').getByRole('button', { name: 'Close' }).click();
  assert.equal(await labFiles(page), '');
  await command(page, 'Files: save, open');
  const buffer = Buffer.from(JSON.stringify(nativeReport(ARITHMETIC)));
  await page.locator('#file-in').setInputFiles({ name: 'report.json', mimeType: 'application/json', buffer });
  await page.locator(EDITOR).waitFor();
  assert.doesNotMatch(await page.getByText(/report\.json/).first().innerText(), /differs/);
  assert.equal(await labFiles(page), 'quickjs.wasm,editor.js');
  assert.deepEqual(await page.evaluate(() => WebAssembly.Module.imports(globalThis.quorumscope.engine)), []);
});

const polyfillDownloads = (page) => page.evaluate(() => performance.getEntriesByType('resource').filter(({ name }) => name.endsWith('polyfills.txt')).length);

test('the polyfills load only for a program that asks for them, and a failed download is tried again', async () => {
  const page = await openPage({ path: `?autoplay=0${linkTo(ARITHMETIC)}` });
  await page.locator(EDITOR).waitFor();
  await idle(page);
  assert.equal(await polyfillDownloads(page), 0);
  await page.context().route('**/polyfills.txt', (route) => route.fulfill({ contentType: 'text/html', body: 'The home page' }));
  await replaceProgram(page, 'throw Buffer.name + " works";');
  await page.getByText(/The modules of Node\.js that the program uses could not be loaded/).first().waitFor();
  assert.equal((await page.evaluate(readState)).error, '');
  await page.context().unroute('**/polyfills.txt');
  await page.keyboard.press('ControlOrMeta+Enter');
  await becomes(async () => /Buffer works/.test((await page.evaluate(readState)).error), true);
});

test('a build without the engine says what to install', async () => {
  const page = await openPage({ path: '?autoplay=0' });
  await page.context().route('**/quickjs.wasm', (route) => route.fulfill({ contentType: 'text/html', body: 'The home page' }));
  await page.goto(new URL('?protocol=own', page.url()).href);
  await page.getByText(/install Node\.js with npm/).first().waitFor();
});

test('the page draws between expensive steps', async () => {
  const page = await openPage({ path: '?protocol=own&autoplay=0' });
  // Counts the instances of the engine that start within one task.
  await page.evaluate(() => {
    let count = 0;
    globalThis.started = { all: 0, atOnce: 0 };
    WebAssembly.Instance = new Proxy(WebAssembly.Instance, {
      construct(Instance, args) {
        setTimeout(() => { count = 0; });
        requestAnimationFrame(() => { count = 0; });
        globalThis.started = { all: globalThis.started.all + 1, atOnce: Math.max(globalThis.started.atOnce, count += 1) };
        return new Instance(...args);
      },
    });
  });
  const code = 'for (let i = 0; i < 1e6; i += 1); require("quorumscope");';
  const link = linkTo({ protocol: 'own', cast: { servers: 25 }, settings: { step_limit: 100 }, until_ms: 100, code });
  await page.evaluate((hash) => { location.hash = hash; }, link);
  await page.locator(EDITOR, { hasText: '1e6' }).waitFor();
  await page.keyboard.press('End');
  await page.waitForFunction(() => globalThis.started.all >= 20);
  const { atOnce } = await page.evaluate(() => globalThis.started);
  assert.ok(atOnce < 10, `${atOnce} servers started without a pause`);
});

/** A worker's result in a search of an echo server that runs `line`. */
async function searchInWorker(line) {
  const page = await openPage({ path: `?autoplay=0${linkTo(echo(line))}` });
  await page.evaluate(() => {
    globalThis.Worker = class extends Worker {
      constructor(script) {
        super(script);
        this.addEventListener('message', ({ data }) => {
          if (typeof data === 'string') globalThis.result = JSON.parse(data);
        });
      }
    };
  });
  await page.locator('.lab').getByRole('button', { name: 'Find a counterexample' }).evaluate((button) => button.click());
  return (await page.waitForFunction(() => globalThis.result)).jsonValue();
}

test('workers run the program in a search', async () => {
  // Without an engine, every server would stop with an error.
  assert.equal((await searchInWorker('')).finding, null);
});

test('workers have the polyfills', async () => {
  // Without them, the program would not start, which violates nothing.
  assert.ok((await searchInWorker('throw structuredClone(1);')).finding);
});
