// Compares seeded random values, and prints one line for each pair. Node.js and the sandbox must print the same.

import assert from 'node:assert';
import { isDeepStrictEqual } from 'node:util';

const PAIRS = 1000;

/** @typedef {<Item>(items: Item[]) => Item} Pick */

/**
 * Makes choices that follow from a seed. Two values from one seed are equal, except that the choice
 * with the number `altered` differs, so that most pairs are equal or nearly equal.
 * @param {number} seed @param {number} altered @returns {Pick}
 */
function chooser(seed, altered) {
  let count = 0;
  return (items) => {
    let bits = Math.imul(seed, 0x9e3779b9) + ++count;
    bits = Math.imul(bits ^ (bits >>> 16), 0x85ebca6b);
    bits = Math.imul(bits ^ (bits >>> 13), 0xc2b2ae35);
    return items[((bits >>> 8) + Number(count === altered)) % items.length];
  };
}

/** Neighbours are alike, since an altered choice takes the next one. */
const PRIMITIVES = [0, -0, '0', false, '', undefined, null, NaN, 1, '1', 1n, true, 'a', Symbol.iterator, isNaN];
const KEYS = ['a', 'b', '0', 'constructor', Symbol.for('key')];

class Point {}

/** @param {Pick} pick @param {object[]} ancestors @returns {unknown} */
function randomValue(pick, ancestors) {
  if (ancestors.length > 2 || pick([true, false, ancestors.length > 0]) && ancestors.length > 0) return pick(PRIMITIVES);
  const count = () => pick([0, 1, 2, 2, 3]);
  const numbers = () => Array.from({ length: count() }, () => pick([0, -0, 1, NaN]));
  /** @type {any} */
  const object = pick([
    () => ({}), () => new Point(), () => ({}), () => Object.create(null),
    () => [], () => [], () => new Set(), () => new Set(), () => new Map(), () => new Map(),
    () => new (pick([Error, TypeError]))(pick(['a', 'b', '']), pick([undefined, { cause: undefined }, { cause: [1] }, { cause: ['1'] }])),
    () => new (pick([Uint8Array, Int8Array, Float64Array]))(numbers()),
    () => pick([(/** @type {ArrayBuffer} */ buffer) => buffer, (buffer) => new DataView(buffer)])(new Uint8Array(numbers()).buffer),
    () => pick([new Date(0), new Date(1), new Date(NaN), /a/, /a/g, /b/g, Object.assign(/b/g, { lastIndex: 1 }), new WeakMap()]),
    () => Object(pick([0, -0, NaN, '', 'a', true, 1n, Symbol.iterator])),
  ])();
  const path = [...ancestors, object];
  const child = () => (pick([0, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1]) ? randomValue(pick, path) : pick(path));
  if (object instanceof Set || object instanceof Map) {
    const entries = Array.from({ length: count() }, () => [randomValue(pick, path), child()]);
    for (const [key, value] of pick([entries, entries.toReversed()])) {
      if (object instanceof Set) object.add(key);
      else object.set(key, value);
    }
  } else if (Array.isArray(object)) {
    object.length = count();
    for (const index of object.keys()) {
      const element = child();
      if (pick([true, true, true, true, false])) object[index] = element;
    }
  }
  const isPlain = Object.prototype.toString.call(object) === '[object Object]';
  for (let left = isPlain ? count() : pick([0, 0, 0, 0, 0, 1]); left > 0; left--) {
    const key = pick(isPlain ? KEYS : ['a', KEYS[4]]);
    Object.defineProperty(object, key, { value: child(), enumerable: pick([true, true, true, false]), configurable: true });
  }
  return object;
}

/** @param {(one: unknown, other: unknown, message: Error) => void} assertion @param {unknown} one @param {unknown} other */
function passes(assertion, one, other) {
  try {
    assertion(one, other, new Error('unequal'));
    return true;
  } catch {
    return false;
  }
}

for (let seed = 1; seed <= PAIRS; seed++) {
  const one = randomValue(chooser(seed, 0), []);
  const other = randomValue(chooser(seed, seed % 13), []);
  // In the loose comparison of Node.js, an expected element `null` matches any value, but not the reverse.
  const isLoose = passes(assert.deepEqual, one, other) && passes(assert.deepEqual, other, one);
  const isStrict = passes(assert.deepStrictEqual, one, other);
  console.log(`values ${seed}: loose ${isLoose}, strict ${isStrict} ${isDeepStrictEqual(other, one)}`);
}

const PIECES = [
  ...'aAáÁàäbBeéèÉnNñoøOöœsSßzZ0129 _-,.:/@#+<~$€\'’"\t\x01αΑάβеЕёжий中😀', 'ss', 'ae', 'æ', 'e\u0301', '00', '01', '10', '12345678901234567890',
];
/** @type {(Intl.CollatorOptions | undefined)[]} */
const OPTIONS = [
  undefined, undefined, { numeric: true }, { numeric: true, sensitivity: 'base' }, { sensitivity: 'accent' }, { sensitivity: 'case' },
  { caseFirst: 'upper' }, { ignorePunctuation: true },
];

/** @param {Pick} pick */
const randomText = (pick) => Array.from({ length: pick([1, 2, 3, 4, 0]) }, () => pick(PIECES)).join('');

for (let seed = 1; seed <= PAIRS; seed++) {
  const pick = chooser(-seed, 0);
  const options = pick(OPTIONS);
  const one = randomText(chooser(seed, 0));
  const other = pick([randomText(chooser(seed, pick([1, 2, 3]))), randomText(pick), one.toUpperCase()]);
  console.log(`texts ${JSON.stringify([one, other, options])}: ${one.localeCompare(other, 'en', options)}`);
}
