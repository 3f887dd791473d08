// Conversion of messages between a host page's JavaScript values and the page's Rust values.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { hasStarted, openHost } from './harness.mjs';

/** A host page whose `ask` posts a message and resolves to the response. */
async function host() {
  const page = await openHost('<iframe src="{page}?embed=1" title="A run" width="640" height="400"></iframe>');
  await hasStarted(page.frames()[1]);
  await page.evaluate(() => {
    globalThis.ask = (fields) => new Promise((resolve) => {
      addEventListener('message', ({ data }) => data.id === fields.id && resolve(data));
      frames[0].postMessage({ context: 'quorumscope', v: 1, ...fields }, '*');
    });
  });
  return page;
}

test('a response is made of plain objects, numbers and null', async () => {
  const page = await host();
  const [response, asJson] = await page.evaluate(async () => {
    const found = await globalThis.ask({ id: 1e18, method: 'getScenario', params: undefined });
    return [found, JSON.parse(JSON.stringify(found))];
  });
  assert.equal(response.result.scenario.protocol, 'pbft');
  assert.deepEqual(response, asJson);
});

test('a call with a cycle or a BigInt is refused under its id, and the page goes on', async () => {
  const page = await host();
  const codes = await page.evaluate(async () => {
    const cycle = {};
    cycle.self = cycle;
    const calls = [{ id: 'a', params: cycle }, { id: 2, params: { ms: 5n } }, { id: 3, params: { ms: 5 } }];
    const responses = await Promise.all(calls.map((call) => globalThis.ask({ method: 'seek', ...call })));
    return responses.map(({ error }) => error?.code ?? 'done');
  });
  assert.deepEqual(codes, ['bad-message', 'bad-message', 'done']);
});
