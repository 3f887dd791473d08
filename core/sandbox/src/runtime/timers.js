// Time and randomness. `Date` reads the clock that `engine.rs` sets.

import { emit } from './output.js';

/** @import { Callback } from './cluster.js' */

const MAX_DELAY = 2 ** 31 - 1;

export let monotonicMicros = 0;
let seedHigh = 0;
let seedLow = 0;
let draws = 0;
let lastTimer = 0;
/** @type {Map<number, {callback: Callback, args: unknown[], ms: number, repeats: boolean, receiver?: object}>} */
export const timers = new Map();
/** @type {Callback | undefined} */
let timerWatcher;

/** @param {Callback} listener Gets the number of a timer that is cleared, and of one that ends by firing also the timer. */
export function watchTimers(listener) {
  timerWatcher = listener;
}

/** Begins a step. @param {number} micros @param {number} high @param {number} low */
export function setMoment(micros, high, low) {
  monotonicMicros = micros;
  seedHigh = high;
  seedLow = low;
}

/** The finalizer of MurmurHash3. @param {number} bits */
function mix(bits) {
  bits = Math.imul(bits ^ (bits >>> 16), 0x85ebca6b);
  bits = Math.imul(bits ^ (bits >>> 13), 0xc2b2ae35);
  return bits ^ (bits >>> 16);
}

export function random() {
  const word = () => mix(mix(seedLow ^ Math.imul(++draws, 0x9e3779b9)) ^ seedHigh);
  return ((word() >>> 5) * 2 ** 26 + (word() >>> 6)) / 2 ** 53;
}

/** @param {boolean} repeats @param {Callback} callback @param {number} delay @param {unknown[]} args */
export function setTimer(repeats, callback, delay, ...args) {
  if (typeof callback !== 'function') throw new TypeError('A timer needs a function.');
  const ms = delay >= 1 ? Math.trunc(Math.min(delay, MAX_DELAY)) : 1;
  timers.set(++lastTimer, { callback, args, ms, repeats });
  emit(`timer\t${lastTimer}\t${ms}`);
  return lastTimer;
}

/** @param {any} timer Its number, also as a string or as the `this` of its callback. */
export function clearTimer(timer) {
  const id = typeof timer === 'string' || (typeof timer === 'object' && timer instanceof Number) ? +timer : timer;
  if (timers.delete(id)) emit(`clear\t${id}`);
  timerWatcher?.(id);
}

/**
 * The method `close` of a timer. Its name is too common to ask for a polyfill, as the others do.
 * @this {number}
 */
export function closeTimer() {
  clearTimer(this);
  return this;
}

/** @param {number} id */
export function fire(id) {
  const timer = timers.get(id);
  if (!timer) return;
  if (!timer.repeats) {
    timers.delete(id);
    timerWatcher?.(id, timer);
  }
  // An object keeps the fields that the callback sets on `this` until its next call.
  timer.receiver ??= Object(id);
  timer.callback.apply(timer.receiver, timer.args);
  if (timer.repeats && timers.has(id)) emit(`timer\t${id}\t${timer.ms}`);
}
