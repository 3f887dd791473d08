// The messages that arrive before an ES module is ready for them, as during a top-level `await`.
//
// Each waits until the program has a handler or a reader for it, or its main file has finished.

import { handlers, pendingCalls, usesLibrary } from './library.js';
import { quickjs } from './native.js';
import { runNextTicks } from './next-tick.js';
import { hint, parse } from './output.js';
import { lineListeners, receive } from './stdin.js';

/** @import { Body } from './cluster.js' */

/** A main file may never finish, and messages without a handler must not fill its memory. */
const MAX_HELD = 1000;

export let holdsMessages = false;
/** @type {Promise<void>[]} The evaluations of the modules that began during the start. */
const evaluations = [];
let isStartOver = false;
/** @type {{message: Parameters<typeof receive>, body: Body}[]} */
const heldMessages = [];
/** How many of the oldest messages have no handler, and how many handlers there were at that time. */
const unwanted = { messages: 0, handlers: 0 };

/** Has no effect after the start. @param {Promise<void>} evaluation */
export function holdMessagesDuring(evaluation) {
  if (isStartOver) return;
  holdsMessages = true;
  evaluations.push(evaluation);
}

/** @param {Parameters<typeof receive>} message */
export function holdMessage(...message) {
  heldMessages.push({ message, body: parse(message[1]) });
}

/** The index of the oldest message that a handler or a call of the library takes. */
function firstWanted() {
  if (unwanted.handlers !== handlers.size) Object.assign(unwanted, { messages: 0, handlers: handlers.size });
  for (; unwanted.messages < heldMessages.length; unwanted.messages++) {
    const { body } = heldMessages[unwanted.messages];
    if (handlers.has(body.type) || pendingCalls.has(body.in_reply_to)) break;
  }
  return unwanted.messages;
}

/** Delivers at most one message, so that its promise jobs run before the next. `sandbox.rs` reads the result. */
export function releaseMessage() {
  isStartOver = true;
  if (!holdsMessages) return 'over';
  const isReady = (usesLibrary || lineListeners.size > 0) && evaluations.every((it) => quickjs.stateOf(it) !== 'pending');
  let index = isReady || lineListeners.size ? 0 : firstWanted();
  if (index === heldMessages.length && index > MAX_HELD) {
    hint(`Over ${MAX_HELD} messages wait for a handler or a reader, so the oldest are given up.`);
    index = 0;
  }
  const [next] = heldMessages.splice(index, 1);
  if (index < unwanted.messages) unwanted.messages--;
  if (next) {
    receive(...next.message);
    runNextTicks();
    return 'delivered';
  }
  holdsMessages = !isReady;
  return isReady ? 'over' : 'waiting';
}
