// The modules `timers` and `timers/promises`.

const { provide } = require('sandbox:runtime');
const { abortError } = require('./abort-error.cjs');

const { setTimeout, setInterval, setImmediate, clearTimeout, clearInterval, clearImmediate } = globalThis;

/** @param {number} ms @param {unknown} [value] @param {{signal?: AbortSignal}} [options] */
function sleep(ms, value, { signal } = {}) {
  return new Promise((resolve, reject) => {
    const abort = () => {
      clearTimeout(timer);
      reject(abortError(signal));
    };
    const timer = setTimeout(() => {
      signal?.removeEventListener('abort', abort);
      resolve(value);
    }, ms);
    if (signal?.aborted) abort();
    else signal?.addEventListener('abort', abort);
  });
}

/**
 * Yields once for each period, also for those that passed while the caller was busy.
 * @param {number} ms @param {unknown} [value] @param {{signal?: AbortSignal}} [options]
 */
async function* repeat(ms, value, options) {
  const period = ms >= 1 ? ms : 1;
  for (let due = performance.now() + period; ; due += period) {
    const left = Math.round(due - performance.now());
    if (left > 0 || options?.signal?.aborted) await sleep(left, undefined, options);
    yield value;
  }
}

const promises = {
  setTimeout: sleep,
  setInterval: repeat,
  /** @param {unknown} [value] @param {{signal?: AbortSignal}} [options] */
  setImmediate: (value, options) => sleep(1, value, options),
  scheduler: {
    /** @param {number} ms @param {{signal?: AbortSignal}} [options] */
    wait: (ms, options) => sleep(ms, undefined, options),
    yield: () => sleep(1),
  },
};

provide('timers', { setTimeout, setInterval, setImmediate, clearTimeout, clearInterval, clearImmediate, promises });
provide('timers/promises', promises);
module.exports = { promises };
