// The module `events`. The npm package lacks the function `on`, and its `once` takes no signal.

const EventEmitter = require('events');
const { provide } = require('sandbox:runtime');
const { abortError } = require('./abort-error.cjs');

/** @typedef {(...args: unknown[]) => void} Listener */

/**
 * Adds a listener to an emitter or an event target, and returns the function that removes it.
 * @param {any} source @param {string} name @param {Listener} listener @returns {() => void}
 */
function listen(source, name, listener) {
  if (typeof source?.on === 'function') {
    source.on(name, listener);
    return () => source.removeListener?.(name, listener);
  }
  if (typeof source?.addEventListener !== 'function') throw new TypeError('The "emitter" argument must be an EventEmitter.');
  source.addEventListener(name, listener);
  return () => source.removeEventListener(name, listener);
}

/**
 * Listens for an event, and for an error or an abort. Returns the functions that remove the listeners.
 * @param {any} source @param {string} name @param {AbortSignal | undefined} signal
 * @param {Listener} onEvent @param {Listener} onError
 */
function subscribe(source, name, signal, onEvent, onError) {
  if (signal?.aborted) throw abortError(signal);
  const removers = [listen(source, name, onEvent)];
  if (name !== 'error' && source.on) removers.push(listen(source, 'error', onError));
  if (signal) removers.push(listen(signal, 'abort', () => onError(abortError(signal))));
  return removers;
}

/** The arguments of the next event. @param {unknown} source @param {string} name @param {{signal?: AbortSignal}} [options] */
function once(source, name, options) {
  return new Promise((resolve, reject) => {
    /** @param {Listener} settle @param {unknown} result */
    const end = (settle, result) => {
      for (const remove of removers) remove();
      settle(result);
    };
    const removers = subscribe(source, name, options?.signal, (...args) => end(resolve, args), (error) => end(reject, error));
  });
}

/**
 * The arguments of each event from now on. Those that precede an error or the end are still yielded.
 * @param {unknown} source @param {string} name @param {{signal?: AbortSignal, close?: string[]}} [options]
 */
function on(source, name, options) {
  /** @type {unknown[][]} */
  const queue = [];
  /** @type {((value?: unknown) => void) | undefined} */
  let wake;
  /** @type {{error?: unknown} | undefined} */
  let ending;
  /** @param {{error?: unknown}} how */
  const end = (how) => {
    ending ??= how;
    for (const remove of removers.splice(0)) remove();
    wake?.();
  };
  /** @type {Listener} */
  const enqueue = (...args) => {
    queue.push(args);
    wake?.();
  };
  const removers = subscribe(source, name, options?.signal, enqueue, (error) => end({ error }));
  for (const closing of options?.close ?? []) removers.push(listen(source, closing, () => end({})));

  const events = (async function* () {
    try {
      while (queue.length || !ending) {
        if (queue.length) yield queue.shift();
        else await new Promise((resolve) => (wake = resolve));
      }
      if ('error' in ending) throw ending.error;
    } finally {
      end({});
    }
  })();
  // A generator's own `return` would wait for the next event.
  const finish = events.return.bind(events);
  events.return = () => {
    end({});
    return finish();
  };
  return events;
}

provide('events', Object.assign(EventEmitter, { on, once }));
