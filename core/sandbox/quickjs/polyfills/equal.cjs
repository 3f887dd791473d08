// The deep comparisons of the modules `assert` and `util`, by the rules of Node.js.
//
// The small npm packages have other rules, and `deep-equal` needs dozens of further packages.

'use strict';

const { getOwnPropertySymbols, getPrototypeOf, hasOwn, is, keys, values } = Object;
const OBJECT = Object.prototype;
const { propertyIsEnumerable, toString } = OBJECT;

/**
 * @typedef {object} Comparison
 * @property {boolean} isStrict Whether primitives are compared by `Object.is`, and symbol keys count.
 * @property {boolean} comparesClasses
 * @property {object[]} ancestors The objects of both sides whose contents are being compared.
 */

const BOXES = [BigInt, Boolean, Number, String, Symbol];
/** Nothing can read the contents of these, so each equals only itself. */
const OPAQUE = [Promise, WeakMap, WeakSet];
const ERROR_FIELDS = ['message', 'name', 'cause', 'errors'];

/** @param {unknown} value */
const isObject = (value) => typeof value === 'object' && value !== null;

/** @param {unknown} one @param {unknown} other */
// eslint-disable-next-line eqeqeq
const isLooselyEqual = (one, other) => one == other || is(one, other);

/** @param {any} one @param {any} other */
function haveSameClass(one, other) {
  const inheritsConstructor = one.constructor !== undefined && !hasOwn(one, 'constructor');
  return inheritsConstructor ? one.constructor === other.constructor : getPrototypeOf(one) === getPrototypeOf(other);
}

/** @param {object} object @param {(string | symbol)[]} names The list to extend. */
function addSymbolKeys(object, names) {
  const symbols = getOwnPropertySymbols(object);
  if (symbols.length > 0) names.push(...symbols.filter(propertyIsEnumerable, object));
}

/** The keys of an array or a typed array that are no indices. @param {any} list */
function namedKeys(list) {
  // Listing the keys makes a string of each index, which takes many ticks. Most lists have no other key.
  if (values(list).length === list.length && !Array.prototype.includes.call(list, undefined)) return [];
  return keys(list).filter((key) => String(Number(key) >>> 0) !== key);
}

/** @param {ArrayLike<unknown>} one @param {ArrayLike<unknown>} other */
function haveSameNumbers(one, other) {
  if (one.length !== other.length) return false;
  for (let index = 0; index < one.length; index++) {
    if (one[index] !== other[index]) return false;
  }
  return true;
}

/** @param {any} data A buffer, or a view of one. */
const bytesOf = (data) => (ArrayBuffer.isView(data) ? new Uint8Array(data.buffer, data.byteOffset, data.byteLength) : new Uint8Array(data));

/**
 * Whether two sets or two maps have equal entries, in any order.
 * @param {any} one @param {any} other @param {Comparison} comparison
 */
function haveEqualEntries(one, other, comparison) {
  if (one.size !== other.size) return false;
  const isMap = one instanceof Map;
  // Most entries have the same key on both sides. Only the rest need a search for a partner.
  const unpaired = new Set();
  for (const key of one.keys()) {
    if (!other.has(key) || (isMap && !isEqual(one.get(key), other.get(key), comparison))) {
      if (comparison.isStrict && !isObject(key)) return false;
      unpaired.add(key);
    }
  }
  if (unpaired.size === 0) return true;
  const candidates = [...other.keys()].filter((key) => unpaired.has(key) || !one.has(key));
  for (const key of unpaired) {
    const index = candidates.findIndex((candidate) =>
      isEqual(key, candidate, comparison) && (!isMap || isEqual(one.get(key), other.get(candidate), comparison)));
    if (index < 0) return false;
    candidates.splice(index, 1);
  }
  return true;
}

/**
 * Compares what two objects with the same tag hold besides their enumerable fields.
 * @param {any} one @param {any} other @param {Comparison} comparison @returns {boolean}
 */
function haveEqualContents(one, other, comparison) {
  if (toString.call(one) === '[object Object]') return true;
  if (one instanceof Map) return other instanceof Map && haveEqualEntries(one, other, comparison);
  if (one instanceof Set) return other instanceof Set && haveEqualEntries(one, other, comparison);
  if (one instanceof Date) return is(one.getTime(), other.getTime());
  if (one instanceof RegExp) return String(one) === String(other) && one.lastIndex === other.lastIndex;
  if (ArrayBuffer.isView(one) || one instanceof ArrayBuffer || one instanceof SharedArrayBuffer) {
    // Floats compare by value in the loose comparison, so that 0 equals -0 there and NaN equals nothing.
    const isByValue = !comparison.isStrict && 'length' in one;
    return isByValue ? haveSameNumbers(/** @type {any} */ (one), other) : haveSameNumbers(bytesOf(one), bytesOf(other));
  }
  if (one instanceof Error) {
    const hasEqual = (/** @type {string} */ field) => isEqual(Reflect.get(one, field), other[field], comparison);
    return hasOwn(one, 'cause') === hasOwn(other, 'cause') && ERROR_FIELDS.every(hasEqual);
  }
  if (BOXES.some((type) => one instanceof type)) return is(one.valueOf(), other.valueOf());
  return !OPAQUE.some((type) => one instanceof type);
}

/**
 * Arrays and plain objects recurse within this one function, since the stack holds only about 250 calls.
 * @param {any} one @param {any} other @param {Comparison} comparison @returns {boolean}
 */
function isEqual(one, other, comparison) {
  const { isStrict, ancestors } = comparison;
  if (typeof one !== 'object' || one === null) return isStrict ? is(one, other) : !isObject(other) && isLooselyEqual(one, other);
  if (one === other) return true;
  if (typeof other !== 'object' || other === null) return false;

  const isArray = Array.isArray(one);
  const isPlain = getPrototypeOf(one) === OBJECT && getPrototypeOf(other) === OBJECT && one.constructor === other.constructor;
  if (!isPlain && comparison.comparesClasses && !haveSameClass(one, other)) return false;
  if (isArray && (!Array.isArray(other) || one.length !== other.length)) return false;
  if (!isArray && !isPlain && toString.call(one) !== toString.call(other)) return false;
  const hasIndices = isArray || (!isPlain && ArrayBuffer.isView(one));
  const names = hasIndices ? namedKeys(one) : keys(one);
  const otherNames = hasIndices ? namedKeys(other) : keys(other);
  if (isStrict) {
    addSymbolKeys(one, names);
    addSymbolKeys(other, otherNames);
  }
  if (names.length !== otherNames.length) return false;

  // Two cycles are equal only if they close at the same step.
  const closesCycle = ancestors.includes(one);
  if (ancestors.includes(other)) return closesCycle;
  if (closesCycle) return false;

  ancestors.push(one, other);
  let isSame = isArray || isPlain || haveEqualContents(one, other, comparison);
  for (let index = 0; isSame && index < names.length; index++) {
    const name = names[index];
    const field = one[name];
    isSame = (name === otherNames[index] || propertyIsEnumerable.call(other, name))
      && ((field && field === other[name]) || isEqual(field, other[name], comparison));
  }
  for (let index = 0; isSame && isArray && index < one.length; index++) {
    const element = one[index];
    // A truthy element is neither a hole nor a zero, whose sign would count.
    if (element && element === other[index]) continue;
    isSame = index in one === index in other && isEqual(element, other[index], comparison);
  }
  ancestors.length -= 2;
  return isSame;
}

/** @param {unknown} one @param {unknown} other */
function isDeepEqual(one, other) {
  return isEqual(one, other, { isStrict: false, comparesClasses: false, ancestors: [] });
}

/** @param {unknown} one @param {unknown} other @param {unknown} [skipPrototype] */
function isDeepStrictEqual(one, other, skipPrototype) {
  return isEqual(one, other, { isStrict: true, comparesClasses: !skipPrototype, ancestors: [] });
}

module.exports = { isDeepEqual, isDeepStrictEqual, isLooselyEqual };
