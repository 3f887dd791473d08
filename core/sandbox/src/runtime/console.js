// The console, standard output and standard error.

import { SETUP, ownId } from './cluster.js';
import { usesLibrary } from './library.js';
import { nextTick } from './next-tick.js';
import { MAX_OUTPUT, TOO_MUCH_OUTPUT, emit, forward, has, parse, refuse, send, stringify } from './output.js';

/** A replacer for values that JSON would lose. @param {string} _key @param {unknown} value */
function readable(_key, value) {
  if (value instanceof Set) return [...value];
  if (value instanceof Map) return Object.fromEntries(value);
  return typeof value === 'bigint' ? String(value) : value;
}

/** @param {unknown} value */
export function toJson(value) {
  try {
    // A replacer is slow, and only needed if a set or a map has come out empty.
    const text = stringify(value) ?? 'null';
    if (!text.includes('{}')) return text;
  } catch {
    // The second attempt converts a BigInt, or throws again.
  }
  return stringify(value, readable);
}

/** @param {unknown} value */
export function format(value) {
  if (typeof value !== 'object' || value instanceof Error || value instanceof RegExp) return String(value);
  try {
    return toJson(value);
  } catch {
    return '[circular object]';
  }
}

/** @param {unknown[]} values */
function hasPlaceholders(values) {
  return values.length > 1 && typeof values[0] === 'string' && has(values[0], '%');
}

/** Joins values, after filling the placeholders of the first, as `util.format` does. @param {unknown[]} values */
export function formatAll(values) {
  if (!hasPlaceholders(values)) return values.map(format).join(' ');
  const rest = values.slice(1);
  const filled = String(values[0]).replace(/%([sdifjoOc%])/g, (placeholder, letter) => {
    if (letter === '%') return '%';
    if (!rest.length) return placeholder;
    const value = /** @type {any} */ (rest.shift());
    const convert = /** @type {Record<string, Function>} */ ({ d: Number, i: parseInt, f: parseFloat, j: toJson, c: () => '' })[letter];
    return (convert ?? format)(value);
  });
  return [filled, ...rest.map(format)].join(' ');
}

/** @param {string} line */
export function logLine(line) {
  emit('log\t' + line);
}

/** A line of standard output: a message if it is JSON with a `dest`. @param {string} line */
function printLine(line) {
  let message;
  try {
    if (line.trimStart()[0] === '{') message = parse(line);
  } catch {
    // It is ordinary text.
  }
  if (message?.dest === undefined) return logLine(line);
  if (!message.src || message.src === ownId || message.dest === SETUP) return send(message.dest, message.body);
  if (message.dest === ownId) refuse('Printing a received message would deliver it again. To log it, use console.error.');
  forward(message.dest, message);
}

/** Only a polyfill makes bytes of a text. @param {unknown} data */
function textOf(data) {
  return String((data instanceof Uint8Array && globalThis.Buffer?.from(data)) || data);
}

/** @param {number} fd @param {(line: string) => void} onLine */
function writable(fd, onLine) {
  let unfinished = '';
  return {
    fd,
    // Writing never fails or waits, so there are no events.
    on() {
      return this;
    },
    /** @param {unknown[]} values */
    print(values) {
      const text = values.length === 1 ? format(values[0]) : formatAll(values);
      if (text.length >= MAX_OUTPUT) refuse(TOO_MUCH_OUTPUT);
      if (unfinished || has(text, '\n')) this.write(text + '\n');
      else onLine(text);
    },
    /** @param {unknown} text @param {unknown} [encoding] @param {unknown} [done] */
    write(text, encoding, done = encoding) {
      const lines = (typeof text === 'string' ? text : textOf(text)).split('\n');
      lines[0] = unfinished + lines[0];
      unfinished = lines.pop() ?? '';
      if (unfinished.length > MAX_OUTPUT) refuse(TOO_MUCH_OUTPUT);
      for (const line of lines) onLine(line);
      if (typeof done === 'function') nextTick(/** @type {() => void} */ (done));
      return true;
    },
  };
}

export const stdout = writable(1, printLine);
export const stderr = writable(2, logLine);

/** @param {unknown[]} values */
export function warn(...values) {
  stderr.print(values);
}

/** Whether placeholders may make a message of a line: not beside the library, nor of a logged object. @param {any[]} values */
function mayFormatMessage(values) {
  return !usesLibrary && (values[0].includes('%j') || values.every((value) => typeof value !== 'object'));
}

/** Logging a message object must not send it, although it prints as JSON. @param {unknown[]} values */
export function log(...values) {
  const maySend = typeof values[0] === 'string' && (!hasPlaceholders(values) || mayFormatMessage(values));
  (maySend ? stdout : stderr).print(values);
}

/** @type {Map<string, number>} */
const counts = new Map();
/** @type {Map<string, number>} */
const stopwatches = new Map();

function logTime(label = 'default') {
  warn(`${label}: ${performance.now() - (stopwatches.get(label) ?? NaN)}ms`);
}

export const consoleGlobal = {
  log,
  info: log,
  debug: log,
  warn,
  error: warn,
  trace: warn,
  dir: warn,
  table: warn,
  group: warn,
  groupEnd() {},
  /** @param {unknown} holds @param {unknown[]} values */
  assert(holds, ...values) {
    if (!holds) warn(values.length ? `Assertion failed: ${formatAll(values)}` : 'Assertion failed');
  },
  count(label = 'default') {
    counts.set(label, (counts.get(label) ?? 0) + 1);
    warn(`${label}: ${counts.get(label)}`);
  },
  time: (label = 'default') => void stopwatches.set(label, performance.now()),
  timeLog: logTime,
  timeEnd: logTime,
};
