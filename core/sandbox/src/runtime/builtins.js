// The built-in modules of Node.js. Most are polyfills, which `polyfills.rs` adds while it compiles.

import { ownId } from './cluster.js';
import { consoleGlobal, format, formatAll, stderr, stdout } from './console.js';
import { emit, hint } from './output.js';
import { performanceGlobal, processGlobal } from './process.js';
import { LineSource } from './stdin.js';
import { random, timers, watchTimers } from './timers.js';

const POLYFILLED = 'assert assert/strict buffer crypto events fs fs/promises path timers timers/promises util';
/** These would reach outside the server. */
const OUTSIDE = 'child_process cluster dgram dns http http2 https inspector net sqlite tls worker_threads';
const LEFT_OUT = 'async_hooks constants diagnostics_channel domain punycode querystring repl stream string_decoder test v8 vm zlib';

const readline = { createInterface: () => new LineSource('line', '') };
/** @type {Map<string, object>} */
const builtins = new Map(Object.entries({
  console: consoleGlobal,
  os: { EOL: '\n', hostname: () => ownId },
  perf_hooks: { performance: performanceGlobal },
  process: processGlobal,
  readline,
  'readline/promises': readline,
  tty: { isatty: () => false },
}));

/** @type {Map<string, unknown>} The exports of each file of the polyfills, which programs cannot ask for. */
const polyfills = new Map();
polyfills.set('sandbox:runtime', {
  emit, format, formatAll, hint, random, stderr, stdout, timers, watchTimers, provide: builtins.set.bind(builtins),
});

/** Runs a file of the polyfills, after those that it requires. @param {string} name @param {string} source */
export function runPolyfill(name, source) {
  const module = { exports: {} };
  Function('exports', 'require', 'module', source)(module.exports, polyfills.get.bind(polyfills), module);
  polyfills.set(name, module.exports);
}

/**
 * The exports of a module, or `undefined` if Node.js has none of that name. Throws if only Node.js has it.
 * @param {string} name Its name without `node:`.
 */
export function builtin(name) {
  const found = builtins.get(name);
  if (found) return found;
  /** @param {string} list @param {string} wanted */
  const isIn = (list, wanted) => list.split(' ').includes(wanted);
  if (isIn(POLYFILLED, name)) throw new Error(`The module '${name}' is loaded only if the program has its name in quotes.`);
  const [family] = name.split('/');
  if (isIn(OUTSIDE, family)) throw new Error(`The module '${name}' is not available: a server reaches others only by messages.`);
  if (!isIn(LEFT_OUT, family) && !isIn(POLYFILLED, family)) return undefined;
  const offered = [...new Set([...POLYFILLED.split(' '), ...builtins.keys(), 'module', 'url'])].sort();
  throw new Error(`The module '${name}' of Node.js is not available here. These are: ${offered.join(', ')}.`);
}
