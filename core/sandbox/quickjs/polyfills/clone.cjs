// The global `structuredClone`. The npm package `@ungap/structured-clone` fills the holes of arrays.

const ERRORS = [EvalError, RangeError, ReferenceError, SyntaxError, TypeError, URIError];
const BOXES = [BigInt, Boolean, Number, String];
const UNCLONEABLE = [Promise, Symbol, WeakMap, WeakRef, WeakSet];

/** @param {unknown} value */
const refusal = (value) => new DOMException(`${Object.prototype.toString.call(value)} could not be cloned.`, 'DataCloneError');

/** @param {object} target @param {string} key @param {unknown} value @param {boolean} enumerable */
function define(target, key, value, enumerable) {
  Object.defineProperty(target, key, { value, enumerable, writable: true, configurable: true });
}

/**
 * The copy of a built-in object, still without the values that it holds; `undefined` for any other.
 * @param {any} value @param {Map<object, unknown>} copies @returns {object | undefined}
 */
function copyBuiltin(value, copies) {
  if (value instanceof Map) return new Map();
  if (value instanceof Set) return new Set();
  if (value instanceof Date) return new Date(value);
  if (value instanceof RegExp) return new RegExp(value);
  if (value instanceof Error) return new (ERRORS.find((type) => type.name === value.name) ?? Error)(value.message);
  if (value instanceof ArrayBuffer) return value.slice(0);
  if (ArrayBuffer.isView(value)) {
    const { buffer, byteOffset, byteLength, length = byteLength, [Symbol.toStringTag]: type } = /** @type {any} */ (value);
    return new (Reflect.get(globalThis, type))(clone(buffer, copies), byteOffset, length);
  }
  if (UNCLONEABLE.some((type) => value instanceof type)) throw refusal(value);
  return BOXES.some((type) => value instanceof type) ? Object(value.valueOf()) : undefined;
}

/** @param {any} value @param {Map<object, unknown>} copies The copy of each object so far. @returns {unknown} */
function clone(value, copies) {
  if (typeof value === 'function' || typeof value === 'symbol') throw refusal(value);
  if (typeof value !== 'object' || value === null) return value;
  if (copies.has(value)) return copies.get(value);
  const isArray = Array.isArray(value);
  const builtin = isArray || value.constructor === Object ? undefined : copyBuiltin(value, copies);
  /** @type {any} */
  const copy = builtin ?? (isArray ? [] : {});
  copies.set(value, copy);
  if (!builtin) {
    for (const key of Object.keys(value)) {
      if (key === '__proto__') define(copy, key, clone(value[key], copies), true);
      else copy[key] = clone(value[key], copies);
    }
    if (isArray) copy.length = value.length;
  } else if (copy instanceof Map) {
    for (const [key, entry] of value) copy.set(clone(key, copies), clone(entry, copies));
  } else if (copy instanceof Set) {
    for (const entry of value) copy.add(clone(entry, copies));
  } else if (copy instanceof Error) {
    define(copy, 'stack', value.stack, false);
    if ('cause' in value) define(copy, 'cause', clone(value.cause, copies), false);
  }
  return copy;
}

Object.assign(globalThis, { structuredClone: (/** @type {unknown} */ value) => clone(value, new Map()) });
