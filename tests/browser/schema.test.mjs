// The published JSON Schema agrees with the parser. Ajv, in strict mode, is the independent validator.

import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { test } from 'node:test';
import Ajv from 'ajv';
import { native } from './native.mjs';
import { SYSTEMS } from './registry.mjs';
import { DIST } from './site.mjs';

const quorumscope = native('--bin', 'quorumscope');
const schemaCases = native('--example', 'schema_cases');

/** The standard output of a program that succeeded. */
function output({ status, stdout, stderr }) {
  assert.equal(status, 0, stderr);
  return stdout;
}

const compile = (text) => new Ajv({ strict: true }).compile(JSON.parse(text));
const printed = output(quorumscope(['schema']));
const validate = compile(printed);

function assertValid(document, name) {
  assert.ok(validate(document), `${name}: ${JSON.stringify(validate.errors)}`);
}

const script = (protocol, ...actions) => ({ protocol, script: actions });
const heals = (count) => ({ script: Array(count).fill({ do: 'heal' }) });

const VALID = {
  'an empty document': {},
  'the longest script': heals(10_000),
  'commentary': { title: 'A', description: 'B', notes: [{ at_ms: 0.5, text: 'C', pause: true }] },
  'names as a list': { names: ['Ann', null, 'Bob'] },
  'names by number': { names: { 2: 'Ann' } },
  'a schema address': { $schema: 'scenario.schema.json' },
  'the words of a link': { n: 7, f: 2, latency: 50, behaviour: 'two-faced', loss: 2.5, timeout: 900, batch: 2, until: 900 },
  'a changed preset': { preset: 'raft-failover', servers: 7, latency: '20..60', pre_vote: true },
  'short forms of actions': script('pbft', { do: 'crash', node: 0, until_ms: 5 }, { do: 'omit', kinds: 'commit' }),
  'a text as seed': { seed: 'student-17' },
  'the quorum at the top': { protocol: 'raft', quorum: 2 },
  'the quorum in the settings': { protocol: 'raft', settings: { quorum: 2 } },
  'initial logs in both forms': { protocol: 'raft', settings: { logs: [112, [1, 10], []] } },
  'regions': { latency: { model: 'regions', places: ['a', 'b'], of: ['b', 0], round_trip_ms: [[1, 8], [8, 1]] } },
  'a behaviour with fields': script('pbft', { do: 'corrupt', node: 0, behaviour: 'delay', kinds: ['prepare'], delay_ms: 5 }),
  'a disk state of the system': script('raft', { do: 'restart', node: 0, keeps: 'no-vote' }),
  'the leader': script('raft', { at_ms: 2000, do: 'isolate', node: 'leader', until_ms: 5000 }),
  'a role in a group': script('raft', { do: 'partition', groups: [['S0', 'clients'], [1, 2]] }),
  'keys as texts': script('store', { do: 'write', key: 'x', value: 1 }, { do: 'read', key: 'x' }, { do: 'request', key: 'x' }),
};

const INVALID = {
  'a list': [1],
  'an unknown field': { colour: 'red' },
  'a newer version': { version: 2 },
  'an unknown system': { protocol: 'zab' },
  'a preset of another system': { protocol: 'raft', preset: 'two-of-four' },
  'an unknown preset': { preset: 'none' },
  'a link word of another system': { pre_vote: true },
  'a loss above the whole': { loss: 101 },
  'a negative seed': { seed: -1 },
  'a negative time limit': { until_ms: -1 },
  'no nodes': { nodes: 0 },
  'a fraction of a node': { nodes: 4.5 },
  'too many clients': { cast: { clients: 65 } },
  'a role of another system': { protocol: 'raft', cast: { workers: 3 } },
  'too few nodes in the main role': { protocol: 'hadoop', nodes: 0 },
  'clients in a system without any': { protocol: 'vote', clients: 1 },
  'a quorum in a system without one': { protocol: 'cache', quorum: 2 },
  'a setting of another system': { protocol: 'raft', settings: { view_timeout_ms: 500 } },
  'a setting of another system than the default': { settings: { heartbeat_ms: 100 } },
  'a period of zero': { protocol: 'raft', settings: { heartbeat_ms: 0 } },
  'an unknown choice': { protocol: 'raft', settings: { reads: 'guess' } },
  'a list as flag': { protocol: 'raft', settings: { pre_vote: [] } },
  'a workload in a system without one': { protocol: 'generals', workload: { requests: 1 } },
  'a fraction above one': { workload: { reads_per_mille: 1001 } },
  'an unknown latency model': { latency: { model: 'fast' } },
  'a missing latency field': { latency: { model: 'uniform', min_ms: 1 } },
  'a field of another latency model': { latency: { model: 'constant', ms: 1, sd_ms: 1 } },
  'a region twice': { latency: { model: 'regions', places: ['tokyo', 'tokyo'] } },
  'too long a script': heals(10_001),
  'an action without a name': script('raft', { node: 0 }),
  'an unknown action': script('raft', { do: 'explode' }),
  'an action of another system': script('pbft', { do: 'hand-over', to: 1 }),
  'a missing node': script('raft', { do: 'crash' }),
  'a negative node': script('raft', { do: 'crash', node: -1 }),
  'a field of another action': script('raft', { do: 'crash', node: 0, ppm: 5 }),
  'an end for an action without duration': script('raft', { do: 'heal', until_ms: 5 }),
  'a value in a system without values': script('own', { do: 'write', value: 'x' }),
  'an empty group': script('raft', { do: 'partition', groups: [[]] }),
  'a message kind of another system': script('raft', { do: 'cut', kinds: ['pre-prepare'] }),
  'a disk state of another system': script('pbft', { do: 'restart', node: 0, keeps: 'no-vote' }),
  'a behaviour of another system': script('pbft', { do: 'corrupt', node: 0, behaviour: 'usurp' }),
  'a field of another behaviour': script('pbft', { do: 'corrupt', node: 0, behaviour: 'silent', delay_ms: 5 }),
  'an unknown message kind in a behaviour': script('pbft', { do: 'corrupt', node: 0, behaviour: 'delay', kinds: ['x'] }),
  'too long a title': { title: 'x'.repeat(121) },
  'too long a name': { names: ['x'.repeat(25)] },
  'a note without text': { notes: [{ at_ms: 1 }] },
};

const cases = [...Object.entries(VALID), ...Object.entries(INVALID)];
const { errors, presets } = JSON.parse(output(schemaCases([], JSON.stringify(cases.map(([, document]) => document)))));
const parserError = new Map(cases.map(([name], index) => [name, errors[index]]));

test('every preset is valid: as written, canonical, and with its defaults filled in', () => {
  assert.ok(presets.length > 100, `only ${presets.length} presets`);
  for (const { name, documents } of presets) documents.forEach((document) => assertValid(document, name));
});

test('every starter is valid', () => {
  const systems = JSON.parse(printed).properties.protocol.oneOf.map((system) => system.const);
  assert.deepEqual(systems.toSorted(), SYSTEMS);
  for (const system of systems) {
    const starter = output(quorumscope(['new', system, '--format', 'json']));
    assertValid(JSON.parse(starter.replace(/^ *\/\/.*$/gm, '')), system);
  }
});

test('the schema and the parser both accept valid documents', () => {
  for (const [name, document] of Object.entries(VALID)) assertValid(document, name);
  const rejected = Object.keys(VALID).map((name) => parserError.get(name)).filter(Boolean);
  assert.deepEqual(rejected, []);
});

test('the schema and the parser both reject invalid documents', () => {
  for (const [name, document] of Object.entries(INVALID)) {
    assert.ok(!validate(document), `the schema accepts ${name}`);
    assert.ok(parserError.get(name), `the parser accepts ${name}`);
  }
});

test('the schema of one system accepts only that system', () => {
  const raft = compile(output(quorumscope(['schema', 'Raft'])));
  assert.ok(raft(script('raft', { do: 'hand-over', to: 1 })));
  for (const document of [{}, { protocol: 'pbft' }, script('raft', { do: 'event', node: 0 })]) {
    assert.ok(!raft(document), JSON.stringify(document));
  }
});

test('the schema is published beside the page', async () => {
  assert.equal(await readFile(join(DIST, 'scenario.schema.json'), 'utf8'), printed);
});
