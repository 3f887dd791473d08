// Every system plays in the page, and its wasm runs equal the native ones.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { becomes, hasStarted, openHost, openPage } from './harness.mjs';
import { native } from './native.mjs';
import { SYSTEMS } from './registry.mjs';

const quorumscope = native('--bin', 'quorumscope');

/** The standard output of a command that is not refused; a violated property (status 1) is a result. */
function output(args, input) {
  const { status, stdout, stderr } = quorumscope(args, input);
  assert.ok(status === 0 || status === 1, stderr);
  return stdout.trim();
}

const nativeHash = (link) => JSON.parse(output(['run', link])).trace_hash;

/** Plays until events have happened, then skips to the end and returns the trace hash. */
async function play(frame) {
  const before = Number(await frame.locator('main').getAttribute('data-events'));
  await frame.getByRole('button', { name: 'Play', exact: true }).click();
  await frame.waitForFunction((events) => Number(document.querySelector('main').dataset.events) > events, before);
  // The first press stops where only periodic messages remain, such as heartbeats.
  const main = frame.locator('main');
  await becomes(async () => {
    await frame.locator('.play').press('End');
    return main.getAttribute('data-ended');
  }, 'true', 'the run ends');
  return main.getAttribute('data-trace-hash');
}

const systems = output(['describe', '--json']).split('\n').map((line) => JSON.parse(line).name);

test('the command line lists every system', () => assert.deepEqual(systems.toSorted(), SYSTEMS));

for (const system of systems) {
  test(`${system} loads, plays and ends with the native trace hash`, async () => {
    const page = await openPage({ path: `?protocol=${system}&autoplay=0` });
    assert.equal(await play(page), nativeHash(`?protocol=${system}`));
  });
}

const SCENARIO = { protocol: 'raft', seed: 9, script: [{ at_ms: 700, do: 'crash', node: 1 }] };
const link = output(['link', '-', '--page', 'https://example.org/'], JSON.stringify(SCENARIO));

test('a shared link plays the run that it holds', async () => {
  const page = await openPage({ path: `?autoplay=0${new URL(link).hash}` });
  assert.equal(await play(page), nativeHash(link));
});

test('a frame on another site plays that link too', async () => {
  const source = `{page}?embed=1${new URL(link).hash}`;
  const host = await openHost(`<iframe src="${source}" title="A run" width="640" height="400"></iframe>`);
  await hasStarted(host.frames()[1]);
  assert.equal(await play(host.frames()[1]), nativeHash(link));
});

test('the worker module knows every system, and exports what the command line does', async () => {
  const page = await openPage({ path: '?autoplay=0' });
  await page.evaluate(() => globalThis.quorumscope.loadEngine());
  for (const protocol of systems) {
    const document = JSON.stringify({ protocol });
    const exported = await page.evaluate(async (text) => {
      const writing = (await globalThis.quorumscope.loadWorker()).begin(text, 'events-csv', 0, 2_000_000);
      while (!writing.go_on(1000));
      return writing.file().text();
    }, document);
    assert.equal(exported.trim(), output(['export', 'events-csv', '-', '--to', '2000'], document), protocol);
  }
});
