// The modules `assert` and `assert/strict`. The npm package of that name needs over thirty others.

const { format, provide } = require('sandbox:runtime');
const { isDeepEqual, isDeepStrictEqual, isLooselyEqual } = require('./equal.cjs');

class AssertionError extends Error {
  name = 'AssertionError';
  code = 'ERR_ASSERTION';

  /** @param {{message?: string, actual?: unknown, expected?: unknown}} details */
  constructor({ message, actual, expected }) {
    super(message);
    Object.assign(this, { actual, expected });
  }
}

/** @param {any} message @param {unknown} [actual] @param {unknown} [expected] @returns {never} */
function fail(message = 'Failed', actual, expected) {
  throw message instanceof Error ? message : new AssertionError({ message, actual, expected });
}

/** @param {unknown} value */
const show = (value) => (typeof value === 'string' ? JSON.stringify(value) : format(value));

/** @param {unknown} value @param {unknown} [message] */
function ok(value, message) {
  if (!value) fail(message ?? `Expected a truthy value, not ${show(value)}.`, value, true);
}

/** An assertion and its negation. @param {(actual: any, expected: any) => boolean} holds @param {string} verb */
function pair(holds, verb) {
  return [true, false].map((wanted) => (/** @type {unknown[]} */ ...[actual, expected, message]) => {
    if (holds(actual, expected) === wanted) return;
    fail(message ?? `Expected ${show(actual)} ${wanted ? '' : 'not '}to ${verb} ${show(expected)}.`, actual, expected);
  });
}

/** Whether an error fits a pattern, a class, a predicate or some fields. @param {any} error @param {any} expected */
function fits(error, expected) {
  if (expected instanceof RegExp) return expected.test(String(error));
  if (typeof expected === 'function') {
    if (expected.prototype && error instanceof expected) return true;
    return expected !== Error && !(expected.prototype instanceof Error) && expected(error) === true;
  }
  const keys = [...Object.keys(expected), ...(expected instanceof Error ? ['name', 'message'] : [])];
  return keys.every((key) => {
    if (!(key in Object(error))) return false;
    const isPattern = expected[key] instanceof RegExp && typeof error[key] === 'string';
    return isPattern ? expected[key].test(error[key]) : isDeepStrictEqual(error[key], expected[key]);
  });
}

/** @param {unknown[]} caught The error, if there was one. @param {unknown} expected @param {unknown} message */
function checkError(caught, expected, message) {
  if (typeof expected === 'string') [expected, message] = [undefined, expected];
  if (!caught.length) fail(message ?? 'Expected an error.');
  if (expected && !fits(caught[0], expected)) fail(message ?? `Expected another error than ${show(caught[0])}.`, caught[0], expected);
}

/** @param {() => unknown} action @param {unknown} [expected] @param {unknown} [message] */
function throws(action, expected, message) {
  const caught = [];
  try {
    action();
  } catch (error) {
    caught.push(error);
  }
  checkError(caught, expected, message);
}

/** @param {unknown} action */
const outcome = async (action) => void (await (typeof action === 'function' ? action() : action));

const [equal, notEqual] = pair(isLooselyEqual, 'equal');
const [strictEqual, notStrictEqual] = pair(Object.is, 'equal');
const [deepEqual, notDeepEqual] = pair(isDeepEqual, 'equal');
const [deepStrictEqual, notDeepStrictEqual] = pair(isDeepStrictEqual, 'equal');
const [match, doesNotMatch] = pair((text, pattern) => pattern.test(text), 'match');

const shared = {
  AssertionError, ok, fail, strictEqual, notStrictEqual, deepStrictEqual, notDeepStrictEqual, match, doesNotMatch, throws,
  /** @param {() => unknown} action */
  doesNotThrow: (action) => void action(),
  /** @param {unknown} action @param {unknown} [expected] @param {unknown} [message] */
  rejects: (action, expected, message) => outcome(action).then(() => [], Array.of.bind(Array)).then((caught) => checkError(caught, expected, message)),
  doesNotReject: outcome,
  /** @param {unknown} error */
  ifError(error) {
    if (error !== undefined && error !== null) throw error;
  },
};
const strict = Object.assign(ok.bind(null), shared, {
  equal: strictEqual, notEqual: notStrictEqual, deepEqual: deepStrictEqual, notDeepEqual: notDeepStrictEqual,
});

provide('assert/strict', Object.assign(strict, { strict }));
provide('assert', Object.assign(ok.bind(null), shared, { equal, notEqual, deepEqual, notDeepEqual, strict }));
