// The queue of `process.nextTick`. As in Node.js, its callbacks run before the promise jobs, and one
// that a promise job adds waits until no job is left.

/** @import { Callback } from './cluster.js' */

/** @type {{callback: Callback, args: unknown[]}[]} */
const nextTickQueue = [];

/** @param {Callback} callback @param {unknown[]} args */
export function nextTick(callback, ...args) {
  if (typeof callback !== 'function') throw new TypeError('process.nextTick needs a function.');
  nextTickQueue.push({ callback, args });
}

/** Runs the callbacks, and those that they add. `engine.rs` reads whether there was one. */
export function runNextTicks() {
  if (nextTickQueue.length === 0) return 'idle';
  while (nextTickQueue.length > 0) {
    for (const { callback, args } of nextTickQueue.splice(0)) callback(...args);
  }
  return 'ran';
}
