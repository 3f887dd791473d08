// The globals `process` and `performance`.

import { stderr, stdout } from './console.js';
import { nextTick } from './next-tick.js';
import { halt, hint } from './output.js';
import { LineSource } from './stdin.js';
import { monotonicMicros } from './timers.js';

/** @import { Callback } from './cluster.js' */

/** More than there are servers, so that no two starts in a run have the same `pid`. */
const PIDS_PER_START = 100;

let startMicros = 0;
/** @type {Callback[]} */
let exitListeners = [];

export const performanceGlobal = {
  now: () => monotonicMicros / 1000,
  get timeOrigin() {
    return Date.now() - monotonicMicros / 1000;
  },
};

/** @param {number[]} [since] */
function hrtime([seconds, nanos] = [0, 0]) {
  const micros = monotonicMicros - seconds * 1e6 - Math.round(nanos / 1000);
  return [Math.floor(micros / 1e6), (micros % 1e6) * 1000];
}

/** Only `exit` ever happens: a crash gives no signal. @param {string} event @param {Callback} listener */
function onProcess(event, listener) {
  if (event === 'exit') exitListeners.push(listener);
  if (event === 'uncaughtException' || event === 'unhandledRejection') {
    hint(`The listener for "${event}" is never called: such an error stops the server.`);
  }
  return processGlobal;
}

/** @param {string} event @param {Callback} listener */
function offProcess(event, listener) {
  if (event === 'exit') exitListeners = exitListeners.filter((other) => other !== listener);
  return processGlobal;
}

/** @type {Record<string, unknown>} */
export const processGlobal = {
  env: {},
  argv: [],
  pid: 0,
  platform: 'linux',
  versions: {},
  stdin: Object.assign(new LineSource('data', '\n'), { fd: 0 }),
  stdout,
  stderr,
  on: onProcess,
  once: onProcess,
  addListener: onProcess,
  off: offProcess,
  removeListener: offProcess,
  cwd: () => '/',
  hrtime: Object.assign(hrtime, { bigint: () => BigInt(monotonicMicros) * 1000n }),
  uptime: () => (monotonicMicros - startMicros) / 1e6,
  nextTick,
  exit(code = processGlobal.exitCode ?? 0) {
    for (const listener of exitListeners.splice(0)) listener(code);
    halt(`The program called process.exit(${code}), but a server must keep running.`);
  },
};

/** @param {number} index @param {number} restarts */
export function startProcess(index, restarts) {
  startMicros = monotonicMicros;
  processGlobal.pid = (restarts + 1) * PIDS_PER_START + index;
}
