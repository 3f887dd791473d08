// The core compiled to wasm does what the native core does, event for event.

import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { before, test } from 'node:test';
import { behaviours, faults, initSync, presets, run, systems } from '../wasm/pkg/quorumscope_in_wasm.js';
import { native } from './native.mjs';
import { CRATES, SYSTEMS } from './registry.mjs';

const report = native('--example', 'report');

const LATENCIES = [
  { model: 'constant', ms: 20 },
  { model: 'uniform', min_ms: 20, max_ms: 60 },
  { model: 'normal', mean_ms: 40, sd_ms: 15 },
  { model: 'exponential', min_ms: 5, mean_ms: 40 },
  { model: 'pareto', min_ms: 10, shape: 1.5 },
  { model: 'regions', places: ['virginia', 'ireland', 'tokyo', 'sydney'], jitter_ms: 4 },
];

const SCRIPT = [
  { at_ms: 0, do: 'corrupt', node: 0, behaviour: 'two-faced' },
  { at_ms: 300, do: 'crash', node: 2 },
  { at_ms: 900, do: 'restart', node: 2 },
  { at_ms: 1500, do: 'partition', groups: [[0, 1], [2, 3]] },
  { at_ms: 4000, do: 'heal' },
];

/** Every fault that systems share, in every one of its mechanisms. */
const FAULTS = [
  [{ do: 'crash', node: 0, at_ms: 70 }, { do: 'restart', node: 0, at_ms: 900, keeps: 'everything' }],
  [{ do: 'restart', node: 1, at_ms: 500, keeps: 'stale', lost_writes: 3 }],
  [{ do: 'restart', node: 2, at_ms: 700, keeps: 'checkpoint' }, { do: 'restart', node: 3, at_ms: 3000, keeps: 'nothing' }],
  [{ do: 'silence', node: 0, until_ms: 2500 }],
  [{ do: 'omit', per_mille: 150 }, { do: 'omit', node: 2, cause: 'corruption', checksum: false, per_mille: 300 }],
  [{ do: 'omit', node: 1, direction: 'send', capacity: 4, service_ms: 3 }, { do: 'omit', node: 2, direction: 'receive', capacity: 3, service_ms: 2 }],
  [{ do: 'duplicate', per_mille: 400, within_ms: 300 }, { do: 'reorder', per_mille: 500, spread_ms: 400 }],
  [{ do: 'tamper', at_ms: 30, message: 2, to: 1, how: 'drop' }, { do: 'tamper', at_ms: 30, message: 2, to: 2, how: 'delay', extra_ms: 77.125 }, { do: 'tamper', at_ms: 30, message: 2, to: 3, how: 'duplicate' }],
  [{ do: 'slow', from: 0, extra_ms: 100, spread_ms: 200, tail: 'even' }, { do: 'slow', from: 1, extra_ms: 1, spread_ms: 50, tail: 'exponential' }, { do: 'slow', to: 3, extra_ms: 1, spread_ms: 20, tail: 'pareto' }],
  [{ do: 'drift', node: 2, ppm: 300000 }, { do: 'drift', node: 3, ppm: -400000 }, { do: 'silence', node: 0 }],
  [{ do: 'partition', groups: [[0, 1], [2, 3]], hold: true, until_ms: 1500 }, { do: 'partition', at_ms: 2000, groups: [[0], [1, 2]], one_way: true }, { do: 'heal', at_ms: 5000 }],
  [{ do: 'cut', from: 0, to: 1, both: true }, { do: 'cut', from: 2, to: 3, hold: true, until_ms: 3000 }],
  [{ do: 'corrupt', node: 0, behaviour: 'puppet' }, { do: 'dictate', at_ms: 500, message: 2, to: 1, choice: 'null-proposal' }],
  [{ do: 'corrupt', node: 1, behaviour: 'silent' }],
  [{ do: 'request', at_ms: 100, read: true }],
  [{ do: 'weaken', at_ms: 100, node: 2, per_mille: 150, until_ms: 1500 }],
  [{ do: 'pause', at_ms: 100, node: 0, until_ms: 1500 }],
  [{ do: 'surge', at_ms: 100, per_mille: 3000, until_ms: 900 }],
  [{ do: 'corrupt', node: 0, behaviour: 'puppet' }, { do: 'dictate', at_ms: 50, message: 2, to: 1, choice: 'withhold' }],
  [{ do: 'set-clock', at_ms: 300, node: 1, offset_ms: 250 }],
  [{ do: 'isolate', at_ms: 100, node: 1, until_ms: 1500 }],
  [{ do: 'isolate', at_ms: 1500, node: 'leader', hold: true, until_ms: 3000 }, { do: 'crash', at_ms: 3500, node: 'follower' }, { do: 'restart', at_ms: 4000, node: 'crashed' }],
  [{ do: 'write', at_ms: 100 }, { do: 'read', at_ms: 900 }],
  [{ do: 'write', at_ms: 100, key: 'x', value: 'red' }, { do: 'read', at_ms: 900, key: 'x' }],
  [{ do: 'wear', mttf_ms: 900, mttr_ms: 300, until_ms: 6000 }],
  [{ do: 'time-out', at_ms: 30, node: 1 }],
];

/** From each system's crate: a scenario with four nodes that serve and two that ask, and scripts with its own actions. */
const SETUPS = {};
for (const crate of [...SYSTEMS.map((name) => new URL(`${name}/`, CRATES)), new URL('../echo/', import.meta.url)]) {
  const setup = JSON.parse(await readFile(new URL('tests/determinism.json', crate)));
  SETUPS[setup.scenario.protocol] = setup;
}

function scenario(system, seed, more) {
  return JSON.stringify({ version: 1, seed, ...SETUPS[system].scenario, ...more });
}

before(async () => {
  const module = await readFile(new URL('../wasm/pkg/quorumscope_in_wasm_bg.wasm', import.meta.url));
  globalThis.quorumscope = { engine: await WebAssembly.compile(await readFile(new URL('../wasm/pkg/quickjs.wasm', import.meta.url))) };
  globalThis.quorumscope.polyfills = await readFile(new URL('../wasm/pkg/polyfills.txt', import.meta.url), 'utf8');
  initSync({ module });
});

function runNatively(document) {
  const { status, stdout, stderr } = report([], document);
  assert.equal(status, 0, stderr);
  return stdout.trim();
}

const reports = new Map();

function runOnce(document) {
  if (!reports.has(document)) reports.set(document, run(document));
  return reports.get(document);
}

/** Not all systems have every disk image, behaviour and choice. */
function accepted(document) {
  try {
    return Boolean(runOnce(document));
  } catch {
    return false;
  }
}

function same(document) {
  const natively = runNatively(document);
  assert.match(JSON.parse(natively).trace_hash, /^[0-9a-f]{16}$/);
  assert.equal(runOnce(document).trim(), natively);
}

test('every preset', () => {
  assert.notEqual(presets().length, 0);
  for (const document of presets()) same(document);
});

for (const latency of LATENCIES) {
  test(`${latency.model} latencies, small and troubled, large and calm`, () => {
    same(JSON.stringify({ version: 1, nodes: 4, seed: 7, latency, script: SCRIPT }));
    same(JSON.stringify({ version: 1, nodes: 31, clients: 3, seed: 11, latency }));
  });
}

test('a program that uses every service, and forwards requests', () => {
  const code = `const node = require('quorumscope');
    for (const type of ['read', 'write', 'cas']) node.on(type, (msg) => {
      for (const service of ['seq-kv', 'lww-kv']) node.send(service, { ...msg.body, value: Math.random() });
      node.send('lin-tso', { type: 'ts' });
      node.forward(node.id === 'n0' ? 'lin-kv' : 'n0', msg);
    });`;
  const document = scenario('own', 3, { code, workload: { type: 'lin-kv', requests: 20, keys: 2 } });
  same(document);
  assert.equal(JSON.parse(runOnce(document)).services.length, 4);
});

test('a program that uses the polyfills', () => {
  const code = `const node = require('quorumscope');
    const { createHash, randomUUID } = require('crypto');
    node.on('echo', (msg) => {
      node.send('n1', structuredClone({ type: createHash('sha512').update(randomUUID()).digest('base64url') }));
      node.reply(msg, { echo: msg.body.echo });
    });`;
  const document = JSON.stringify({ version: 1, protocol: 'own', until_ms: 2000, code });
  same(document);
  assert.ok(JSON.parse(runOnce(document)).servers.every(({ state }) => !state.error));
});

test('every system is set up', () => {
  assert.deepEqual(systems().sort(), Object.keys(SETUPS).sort());
});

for (const system of Object.keys(SETUPS)) {
  test(`${system}: every kind of latency`, () => {
    for (const latency of LATENCIES) same(scenario(system, 7, { latency }));
  });

  test(`${system}: every fault`, () => {
    const scripts = FAULTS.filter((script) => accepted(scenario(system, 5, { script }))).concat(SETUPS[system].scripts ?? []);
    const drawn = new Set(scripts.flat().map((order) => order.do));
    assert.deepEqual([...drawn].sort(), faults(system).sort());
    for (const script of scripts) same(scenario(system, 5, { script }));
  });

  test(`${system}: FIFO channels`, () => {
    const script = [{ do: 'duplicate', per_mille: 400, within_ms: 300 }, { do: 'reorder', per_mille: 500, spread_ms: 400 }];
    same(scenario(system, 4, { fifo: true, script }));
  });

  test(`${system}: every behaviour of a traitor`, () => {
    assert.equal(behaviours(system).length > 0, faults(system).includes('corrupt'));
    for (const behaviour of behaviours(system)) {
      // Two that serve, or two clients.
      const scripts = [[0, 3], [4, 5]].map((nodes) => nodes.map((node) => ({ do: 'corrupt', node, behaviour, at_ms: node * 100 })));
      const script = scripts.find((orders) => accepted(scenario(system, 6, { script: orders })));
      assert.ok(script, behaviour);
      same(scenario(system, 6, { script }));
    }
  });
}

test('a document that the one refuses, the other refuses too', () => {
  assert.throws(() => run('{ "version": 1, "nodes": 0 }'));
});
