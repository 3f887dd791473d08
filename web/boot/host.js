// Speaks to the host page until the program does, in the protocols of `docs/reference/embedding.md`.

import { isFramed, parameter } from './address.js';
import { build } from './build.js';

/** What the program announces to player.js; a browser test compares the two. */
const PLAYER = {
  version: '0.0.11',
  events: ['ready', 'play', 'pause', 'ended', 'timeupdate', 'seeked', 'error'],
  methods: [
    'play', 'pause', 'getPaused', 'getDuration', 'getCurrentTime', 'setCurrentTime', 'getLoop', 'setLoop',
    'addEventListener', 'removeEventListener',
  ],
};

const namedOrigin = parameter('origin');
/** Undefined for an invalid origin, which closes the channel. */
const allowedOrigin = namedOrigin === undefined ? '*' : /^(https?:\/\/[^/?@ ]+)\/*$/.exec(namedOrigin.toLowerCase())?.[1];
/** @type {MessageEvent[]} */
const heldCalls = [];
const holding = new AbortController();
let announced = false;
let followed = false;
let called = false;

/**
 * @param {string} event
 * @param {object} data
 */
export function postEvent(event, data) {
  const instance = parameter('instance');
  post({ context: 'quorumscope', v: 1, event, data, ...(instance !== undefined && { instance }) });
}

/**
 * Holds the host page's calls for the program, and resolves at the first.
 * @returns {Promise<void>}
 */
export function holdCalls() {
  return new Promise((resolve) => {
    addEventListener('message', (event) => {
      if (!callOf(event)) return;
      // The program may already listen, and must get each call once and in order.
      event.stopImmediatePropagation();
      heldCalls.push(event);
      resolve();
    }, { signal: holding.signal });
  });
}

/** Tells the host page that it may call, although the program has not loaded. */
export function announceReady() {
  announced = true;
  postEvent('ready', { engine: build.version });
  const { version, events, methods } = PLAYER;
  post(JSON.stringify({ context: 'player.js', version, event: 'ready', value: { src: location.href, events, methods } }));
}

/** Passes the held calls to the program, once its caller has returned. True if `ready` has been announced. */
export function handOverHost() {
  queueMicrotask(() => {
    holding.abort();
    for (const { data, origin, source } of heldCalls.splice(0)) dispatchEvent(new MessageEvent('message', { data, origin, source }));
  });
  return announced;
}

/** Whether the host page has started playback or subscribed to events, and so may wait for the run. */
export const isFollowed = () => followed;

/** Whether the host page has made any call, whose effect a reload would lose. */
export const isCalled = () => called;

/** Keeps `isFollowed` and `isCalled` up to date. */
export function watchCalls() {
  addEventListener('message', (event) => {
    const { method, value } = callOf(event) ?? {};
    called ||= method !== undefined;
    followed ||= method === 'play' || method === 'subscribe' || (method === 'addEventListener' && value !== 'ready');
  });
}

/** @param {MessageEvent} event */
export const isFromHost = ({ source, origin }) => source === parent && (allowedOrigin === '*' || origin === allowedOrigin);

/**
 * The call in a message, if it is one of the host page.
 * @param {MessageEvent} event
 * @returns {{ method?: unknown, value?: unknown } | undefined}
 */
function callOf(event) {
  if (!isFromHost(event)) return undefined;
  const { data } = event;
  try {
    const message = typeof data === 'string' ? JSON.parse(data) : data;
    return ['quorumscope', 'player.js'].includes(message.context) ? message : undefined;
  } catch {
    // Another library's message.
    return undefined;
  }
}

/** @param {unknown} message */
function post(message) {
  try {
    if (isFramed && allowedOrigin) parent.postMessage(message, allowedOrigin);
  } catch {
    // The address names an impossible origin.
  }
}
