// The methods of a timer. A timer stays a number, which a program can compare, store and send, so
// they are methods of all numbers. The runtime itself has `close`.

const { emit, hint, timers, watchTimers } = require('sandbox:runtime');

/** A number cannot keep its callback alive, so only this many timers can be refreshed after firing. */
const MAX_FIRED = 1000;

/** @type {typeof timers} The oldest comes first. */
const fired = new Map();
let lastForgotten = 0;
/** @type {Set<number>} */
const unreferenced = new Set();

watchTimers((id, timer) => {
  fired.delete(id);
  if (!timer) return unreferenced.delete(id);
  fired.set(id, timer);
  if (fired.size <= MAX_FIRED) return;
  const [oldest] = fired.keys();
  fired.delete(oldest);
  unreferenced.delete(oldest);
  lastForgotten = Math.max(lastForgotten, oldest);
});

/** @param {number} id */
function refresh(id) {
  const timer = timers.get(id) ?? fired.get(id);
  if (timer) {
    fired.delete(id);
    timers.set(id, timer);
    emit(`timer\t${id}\t${timer.ms}`);
  } else if (id <= lastForgotten) {
    hint(`refresh() is ignored: the timer was cleared, or ${MAX_FIRED} others have fired since it did.`);
  }
}

/** @param {(id: number) => unknown} action */
const chained = (action) => /** @this {number} */ function () {
  action(Number(this));
  return Number(this);
};

// A server runs until the end of the run, so `unref` changes nothing but `hasRef`.
const methods = {
  refresh: chained(refresh),
  ref: chained((id) => unreferenced.delete(id)),
  unref: chained((id) => unreferenced.add(id)),
  hasRef() {
    return !unreferenced.has(Number(this));
  },
};
for (const [name, value] of Object.entries(methods)) {
  Object.defineProperty(Number.prototype, name, { value, writable: true, configurable: true });
}
