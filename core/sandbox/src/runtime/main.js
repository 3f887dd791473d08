// The entry points that `engine.rs` calls, and the globals.

import { runPolyfill } from './builtins.js';
import { SETUP, joinCluster, ownId, serverIds } from './cluster.js';
import { consoleGlobal } from './console.js';
import { define } from './files.js';
import { holdMessage, holdsMessages, releaseMessage } from './held.js';
import { startLibrary } from './library.js';
import { compileFiles, loadMain } from './modules.js';
import { runNextTicks } from './next-tick.js';
import { describe, parse, stringify, takeOutput } from './output.js';
import { performanceGlobal, processGlobal, startProcess } from './process.js';
import { setSecret } from './signatures.js';
import { receive } from './stdin.js';
import { clearTimer, closeTimer, fire, random, setMoment, setTimer } from './timers.js';

/** @import { Callback } from './cluster.js' */

/** @param {[string, string, number, number, number, number, [string, string][]]} setup */
function start([main, entry, index, servers, clients, restarts, stored]) {
  joinCluster(index, servers, clients);
  startProcess(index, restarts);
  startLibrary(restarts, stored);
  loadMain(main, entry);
}

/** @param {string} src @param {string} body */
function arrive(src, body) {
  if (holdsMessages) return holdMessage(src, body);
  receive(src, body);
  runNextTicks();
}

/** @param {string} text A line of JSON with the moment and the event, then its payload. */
function step(text) {
  const end = text.indexOf('\n');
  const header = parse(text.slice(0, end));
  const payload = text.slice(end + 1);
  setMoment(header[0], header[1], header[2]);
  switch (header[3]) {
    case 'message':
      return arrive(header[4], payload);
    case 'timer':
      fire(header[4]);
      return runNextTicks();
    case 'secret':
      return setSecret(header[4], header[5]);
    case 'start':
      return start(parse(payload));
    case 'init':
      return arrive(SETUP, stringify({ type: 'init', msg_id: 1, node_id: ownId, node_ids: serverIds }));
    case 'topology':
      return arrive(SETUP, `{"type":"topology","msg_id":2,"topology":${payload}}`);
    case 'polyfill':
      return runPolyfill(header[4], payload);
  }
}

function backtrace() {
  Error.stackTraceLimit = 20;
  return describe(new Error('The JavaScript engine stopped.'));
}

Error.stackTraceLimit = 20;
Math.random = random;
Object.defineProperty(Number.prototype, 'close', { value: closeTimer, writable: true, configurable: true });
Object.assign(globalThis, {
  global: globalThis,
  console: consoleGlobal,
  performance: performanceGlobal,
  process: processGlobal,
  setTimeout: setTimer.bind(null, false),
  setInterval: setTimer.bind(null, true),
  /** @param {Callback} callback @param {unknown[]} args */
  setImmediate: (callback, ...args) => setTimer(false, callback, 1, ...args),
  clearTimeout: clearTimer,
  clearInterval: clearTimer,
  clearImmediate: clearTimer,
});

export default [define, step, takeOutput, describe, backtrace, compileFiles, releaseMessage, runNextTicks];
