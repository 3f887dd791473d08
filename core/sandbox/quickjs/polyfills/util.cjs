// The module `util`. The npm package of that name needs over thirty others.

const { format, formatAll, provide } = require('sandbox:runtime');
const { isDeepStrictEqual } = require('./equal.cjs');
const { promises } = require('./timers.cjs');

const CUSTOM = Symbol.for('nodejs.util.promisify.custom');

/** @param {any} original A function whose last argument is a callback for an error and a result. */
function promisify(original) {
  if (typeof original !== 'function') throw new TypeError('promisify needs a function.');
  /** @this {unknown} @param {unknown[]} args */
  function promised(...args) {
    return new Promise((resolve, reject) => {
      original.call(this, ...args, (/** @type {unknown[]} */ ...[error, result]) => (error ? reject(error) : resolve(result)));
    });
  }
  return original[CUSTOM] ?? promised;
}

Object.assign(setTimeout, { [CUSTOM]: promises.setTimeout });
Object.assign(setImmediate, { [CUSTOM]: promises.setImmediate });

provide('util', {
  promisify: Object.assign(promisify, { custom: CUSTOM }),
  /** @param {unknown[]} values */
  format: (...values) => formatAll(values),
  /** @param {unknown} _options @param {unknown[]} values */
  formatWithOptions: (_options, ...values) => formatAll(values),
  inspect: Object.assign(
    (/** @type {unknown} */ value) => (typeof value === 'string' ? `'${value}'` : format(value)),
    { custom: Symbol.for('nodejs.util.inspect.custom'), defaultOptions: {} },
  ),
  isDeepStrictEqual,
  /** @param {Function} child @param {Function} parent */
  inherits: (child, parent) => void Object.setPrototypeOf(child.prototype, parent.prototype),
  /** @param {unknown} original */
  deprecate: (original) => original,
  // `NODE_DEBUG` is never set.
  debuglog: () => () => {},
  TextEncoder: globalThis.TextEncoder,
  TextDecoder: globalThis.TextDecoder,
});
