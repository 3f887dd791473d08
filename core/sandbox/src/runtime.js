// What a program sees inside QuickJS: the library, CommonJS, timers and a small part of Node.js.
// `engine.rs` evaluates this file as a function body. Any change of code changes tick counts.

/** @typedef {Record<string, any>} Body */
/** @typedef {{src: string, dest: string, body: Body}} Message */
/** @typedef {(...args: any[]) => any} Callback */

const { parse, stringify } = JSON;
const MAX_OUTPUT = 1e6;
const TOO_MUCH_OUTPUT = 'One step produced more than 1 MB of output.';
const MAX_DELAY = 2 ** 31 - 1;
const IDS_PER_START = 1e7;
const TIMEOUT = 0;
const NOT_SUPPORTED = 10;
/** The sender of `init` and `topology`. Replies to it are discarded. */
const SETUP = 'c-init';

let ownId = '';
/** @type {string[]} */
let serverIds = [];
/** @type {Set<string>} */
let addresses = new Set();

// Output

let output = '';
/** @type {Error | undefined} Invalid output stops the program even if it catches the error. */
let outputError;
/** @type {Body | undefined} A huge body can use up the ticks before its size is known. */
let sending;

/** @param {string} message */
function refuse(message) {
  throw (outputError ??= new Error(message));
}

/** @param {string} line An effect, as `output.rs` parses it. */
function emit(line) {
  if (outputError || output.length + line.length >= MAX_OUTPUT) refuse(TOO_MUCH_OUTPUT);
  output += line + '\n';
}

function takeOutput() {
  if (outputError) throw outputError;
  const text = output;
  output = '';
  return text;
}

/** @type {Set<string>} */
const hints = new Set();
const MAX_HINTS = 20;
/** A longer message between servers is not searched for `NaN`. */
const MAX_CHECKED = 1000;

/** Logs a likely mistake that a correct program can make too, once for each start. @param {string} text */
function hint(text) {
  if (hints.has(text) || hints.size >= MAX_HINTS) return;
  hints.add(text);
  logLine('Warning: ' + text.replaceAll('\n', ' '));
}

/** A replacer that refuses an object whose contents JSON would lose. @param {string} key @param {any} value */
function lossless(key, value) {
  const kind = value?.[Symbol.toStringTag];
  if (!kind || typeof value !== 'object' || ArrayBuffer.isView(value) || Object.keys(value).length) return value;
  let advice = value[Symbol.iterator] ? 'Convert it with [...value].' : 'Use arrays and plain objects.';
  if (kind === 'Map') advice = 'Convert it with Object.fromEntries(map) or [...map].';
  if (kind === 'Promise') advice = 'Perhaps an "await" is missing.';
  return refuse(`The ${kind}${key && ` in "${key}"`} would become {} in JSON. ${advice}`);
}

/** Like `includes`, in fewer ticks. @param {string} text @param {string} part */
function has(text, part) {
  return text.split(part, 2).length > 1;
}

/** The JSON of a body, or of a value for the disk. @param {unknown} value */
function encode(value) {
  const text = stringify(value) ?? 'null';
  // A replacer is slow, and only needed if something has come out empty.
  if (has(text, '{}')) stringify(value, lossless);
  return text;
}

/** Warns of the fields that JSON changes. Between servers, `undefined` is usual. @param {Body} body @param {boolean} toClient */
function checkFields(body, toClient) {
  for (const key in body) {
    const value = body[key];
    if (typeof value === 'number' ? value - value !== 0 : toClient && value === undefined) {
      hint(`The field "${key}" of "${body.type}" is ${value}, so it ${value === undefined ? 'is left out' : 'arrives as null'}.`);
    }
  }
}

/** @param {string} dest @param {Body} body */
function send(dest, body) {
  if (dest === SETUP) return;
  if (!addresses.has(dest)) refuse(`There is no node ${format(dest)}.`);
  if (typeof body?.type !== 'string' || !body.type) refuse('The body of a message needs a "type", which is a string.');
  const toClient = dest[0] === 'c';
  if (toClient && body.in_reply_to === undefined) {
    refuse(`The reply "${body.type}" to ${dest} lacks "in_reply_to", the "msg_id" of the request. node.reply(msg, body) adds it.`);
  }
  sending = body;
  const text = encode(body);
  emit(`send\t${dest}\t${text}`);
  sending = undefined;
  if (toClient || (text.length < MAX_CHECKED && has(text, ':null'))) checkFields(body, toClient);
}

/** A replacer for values that JSON would lose. @param {string} _key @param {unknown} value */
function readable(_key, value) {
  if (value instanceof Set) return [...value];
  if (value instanceof Map) return Object.fromEntries(value);
  return typeof value === 'bigint' ? String(value) : value;
}

/** @param {unknown} value */
function toJson(value) {
  try {
    // A replacer is slow, and only needed if a set or a map has come out empty.
    const text = stringify(value) ?? 'null';
    if (!text.includes('{}')) return text;
  } catch {
    // The second attempt converts a BigInt, or throws again.
  }
  return stringify(value, readable);
}

/** @param {unknown} value */
function format(value) {
  if (typeof value !== 'object' || value instanceof Error || value instanceof RegExp) return String(value);
  try {
    return toJson(value);
  } catch {
    return '[circular object]';
  }
}

/** @param {string} line */
function logLine(line) {
  emit('log\t' + line);
}

/** A line of standard output: a message if it is JSON with a `dest`. @param {string} line */
function printLine(line) {
  let message;
  try {
    if (line.trimStart()[0] === '{') message = parse(line);
  } catch {
    // It is ordinary text.
  }
  if (message?.dest === undefined) return logLine(line);
  if (message.src && message.src !== ownId && message.dest !== SETUP) {
    refuse(
      `A server cannot send under another name: "src" is ${format(message.src)}, not ${ownId}. ` +
        'To forward a request, send it as your own, and pass the reply on. To log a message, use console.error.',
    );
  }
  send(message.dest, message.body);
}

/** @param {(line: string) => void} onLine */
function writable(onLine) {
  let unfinished = '';
  return {
    /** @param {unknown[]} values */
    print(values) {
      const text = values.length === 1 ? format(values[0]) : values.map(format).join(' ');
      if (text.length >= MAX_OUTPUT) refuse(TOO_MUCH_OUTPUT);
      if (unfinished || text.includes('\n')) this.write(text + '\n');
      else onLine(text);
    },
    /** @param {unknown} text @param {unknown} [done] */
    write(text, done) {
      const lines = String(text).split('\n');
      lines[0] = unfinished + lines[0];
      unfinished = lines.pop() ?? '';
      if (unfinished.length > MAX_OUTPUT) refuse(TOO_MUCH_OUTPUT);
      for (const line of lines) onLine(line);
      if (typeof done === 'function') queueMicrotask(() => done());
      return true;
    },
  };
}

const stdout = writable(printLine);
const stderr = writable(logLine);

/** @param {unknown[]} values */
function warn(...values) {
  stderr.print(values);
}

/** Logging a message object must not send it, although it prints as JSON. @param {unknown[]} values */
function log(...values) {
  (typeof values[0] === 'string' ? stdout : stderr).print(values);
}

// Time and randomness. `Date` reads the clock that `engine.rs` sets.

let monotonicMicros = 0;
let seedHigh = 0;
let seedLow = 0;
let draws = 0;
let lastTimer = 0;
/** @type {Map<number, {callback: Callback, args: unknown[], ms: number, repeats: boolean}>} */
const timers = new Map();

/** The finalizer of MurmurHash3. @param {number} bits */
function mix(bits) {
  bits = Math.imul(bits ^ (bits >>> 16), 0x85ebca6b);
  bits = Math.imul(bits ^ (bits >>> 13), 0xc2b2ae35);
  return bits ^ (bits >>> 16);
}

function random() {
  const word = () => mix(mix(seedLow ^ Math.imul(++draws, 0x9e3779b9)) ^ seedHigh);
  return ((word() >>> 5) * 2 ** 26 + (word() >>> 6)) / 2 ** 53;
}

/** @param {boolean} repeats @param {Callback} callback @param {number} delay @param {unknown[]} args */
function setTimer(repeats, callback, delay, ...args) {
  if (typeof callback !== 'function') throw new TypeError('A timer needs a function.');
  const ms = delay >= 1 ? Math.trunc(Math.min(delay, MAX_DELAY)) : 1;
  timers.set(++lastTimer, { callback, args, ms, repeats });
  emit(`timer\t${lastTimer}\t${ms}`);
  return lastTimer;
}

/** @param {number} id */
function clearTimer(id) {
  if (timers.delete(id)) emit(`clear\t${id}`);
}

/** @param {number} id */
function fire(id) {
  const timer = timers.get(id);
  if (!timer) return;
  if (!timer.repeats) timers.delete(id);
  timer.callback.apply(undefined, timer.args);
  if (timers.has(id)) emit(`timer\t${id}\t${timer.ms}`);
}

// The library

let usesLibrary = false;
let lastMessageId = 0;
let hasCalled = false;
/** @type {WeakSet<Message>} The clients' requests that have a reply. */
const answered = new WeakSet();
/** @type {Map<string, Callback>} */
const handlers = new Map();
/** @type {Map<number, (reply: Body) => void>} */
const pendingCalls = new Map();
/** @type {Map<string, string>} */
let disk = new Map();

/** @param {Message} request @param {Body} [body] */
function reply(request, body) {
  if (!request?.body) throw new TypeError('node.reply needs the whole message as its first argument.');
  send(request.src, { type: `${request.body.type}_ok`, ...body, in_reply_to: request.body.msg_id });
  if (request.src[0] !== 'c' || request.src === SETUP) return;
  if (answered.has(request)) hint(`A request "${request.body.type}" got a second reply, which the client ignores.`);
  answered.add(request);
}

/** @param {string} dest @param {Body} body @returns {Promise<Body>} */
function rpc(dest, body, ms = 1000) {
  const id = ++lastMessageId;
  hasCalled = true;
  send(dest, { ...body, msg_id: id });
  // Created now, so that an unhandled rejection has the line of the call. Each frame costs ticks.
  const frames = Error.stackTraceLimit;
  Error.stackTraceLimit = 2;
  const error = new Error();
  Error.stackTraceLimit = frames;
  return new Promise((resolve, reject) => {
    /** @param {Body} answer */
    const settle = (answer) => {
      pendingCalls.delete(id);
      clearTimer(timer);
      if (answer.type !== 'error') return resolve(answer);
      const message = `The request "${body.type}" to ${dest} failed with code ${answer.code}`;
      reject(Object.assign(error, answer, { message: answer.text ? `${message}: ${answer.text}` : message }));
    };
    const timer = setTimer(false, settle, ms, { type: 'error', code: TIMEOUT, text: 'timed out' });
    pendingCalls.set(id, settle);
  });
}

/** Answers a request that has no handler, or warns of another message. @param {Message} message */
function unhandled(message) {
  const { type, msg_id: id, in_reply_to: request } = message.body;
  if (id !== undefined && request === undefined && type !== 'error') {
    reply(message, { type: 'error', code: NOT_SUPPORTED, text: `There is no handler for "${type}".` });
  } else if (request === undefined && hasCalled && type.endsWith('_ok')) {
    hint(`"${type}" is ignored: it has no handler, and no "in_reply_to" by which node.rpc would know it.`);
  } else if (request === undefined ? !type.endsWith('_ok') : !hasCalled) {
    hint(`"${type}" is ignored: it has no handler, and answers no call of node.rpc.`);
  }
}

/** Warns of a handler that returns its reply to a client. @param {Message} message @param {unknown} result */
function checkResult(message, result) {
  if (result?.constructor !== Object || message.src === SETUP || answered.has(message)) return;
  hint(`The handler for "${message.body.type}" returned an object, which is not sent. Call node.reply(msg, body).`);
}

/** @param {Message} message */
function dispatch(message) {
  const { type, in_reply_to: request } = message.body;
  const settle = pendingCalls.get(request);
  if (settle) return settle(message.body);
  const handler = handlers.get(type);
  if (!handler) {
    if (!lineListeners.size) unhandled(message);
    return;
  }
  /** @param {any} error */
  const answerError = (error) => {
    if (typeof error?.code !== 'number') throw error;
    reply(message, { type: 'error', code: error.code, text: error.text ?? error.message });
  };
  try {
    const result = handler(message);
    const check = message.src[0] === 'c' ? checkResult.bind(null, message) : undefined;
    if (result instanceof Promise) result.then(check, answerError);
    else check?.(result);
  } catch (error) {
    answerError(error);
  }
}

const library = {
  send,
  reply,
  rpc,
  /** @param {string} type @param {Callback} handler */
  on(type, handler) {
    if (typeof handler !== 'function') throw new TypeError('node.on needs a message type and a function.');
    handlers.set(type, handler);
  },
  /** @param {Body} fields */
  show(fields) {
    if (typeof fields !== 'object' || !fields) throw new TypeError('node.show needs an object.');
    for (const key of Object.keys(fields)) emit(`show\t${stringify(key)}\t${toJson(fields[key])}`);
  },
  disk: {
    /** @param {unknown} key */
    get(key) {
      const text = disk.get(String(key));
      return text === undefined ? undefined : parse(text);
    },
    /** @param {unknown} key @param {unknown} value */
    set(key, value) {
      const text = encode(value);
      emit(`write\t${stringify(String(key))}\t${text}`);
      disk.set(String(key), text);
    },
  },
};

// Standard input

/** @type {Set<(line: string) => void>} */
const lineListeners = new Set();

/** A source of input lines. @param {string} event @param {string} ending */
function lineSource(event, ending) {
  /** @type {Callback[]} */
  const added = [];
  /** @param {boolean} once @param {string} name @param {Callback} callback */
  const listen = (once, name, callback) => {
    /** @param {string} line */
    const listener = (line) => {
      if (once) lineListeners.delete(listener);
      callback(line + ending);
    };
    if (name === event) lineListeners.add(listener);
    added.push(listener);
    return source;
  };
  /** @type {object} */
  const source = {
    on: listen.bind(null, false),
    once: listen.bind(null, true),
    setEncoding: () => source,
    resume: () => source,
    close: () => added.forEach((listener) => lineListeners.delete(listener)),
    async *[Symbol.asyncIterator]() {
      /** @type {string[]} */
      const queue = [];
      /** @type {Callback | undefined} */
      let wake;
      listen(false, event, (line) => {
        queue.push(line);
        wake?.();
      });
      for (;;) {
        if (!queue.length) await new Promise((resolve) => (wake = resolve));
        yield queue.shift();
      }
    },
  };
  return source;
}

/** @param {string} src @param {string} body */
function receive(src, body) {
  if (usesLibrary) dispatch({ src, dest: ownId, body: parse(body) });
  if (!lineListeners.size) return;
  for (const listener of [...lineListeners]) listener(`{"src":"${src}","dest":"${ownId}","body":${body}}`);
}

// CommonJS

/** @type {Map<string, Callback>} */
const factories = new Map();
/** @type {Map<string, {exports: unknown}>} */
const modules = new Map();
const readline = { createInterface: () => lineSource('line', '') };

/** @param {[string, Callback]} file */
function define([name, factory]) {
  factories.set(name, factory);
}

/** @param {string} name */
function requireModule(name) {
  if (name === 'readline' || name === 'node:readline') return readline;
  if (name === 'quorumscope') {
    usesLibrary = true;
    return library;
  }
  const base = name.slice(name.lastIndexOf('/') + 1);
  const file = [base, `${base}.js`, `${base}.json`].find((candidate) => factories.has(candidate));
  if (file === undefined) throw new Error(`Cannot find module '${name}'`);
  return load(file);
}

/** @param {string} file */
function load(file) {
  let module = modules.get(file);
  if (!module) {
    const factory = factories.get(file);
    if (!factory) throw new Error(`Cannot find module '${file}'`);
    module = { exports: {} };
    if (!modules.size) Object.assign(requireModule, { main: module });
    modules.set(file, module);
    factory.call(module.exports, module.exports, requireModule, module, file, '.');
  }
  return module.exports;
}

// Entry points

/** @param {[string, number, number, number, number, [string, string][]]} setup */
function start([main, index, servers, clients, restarts, stored]) {
  /** @param {string} role @param {number} length */
  const names = (role, length) => Array.from({ length }, (_, number) => role + number);
  ownId = `n${index}`;
  serverIds = names('n', servers);
  addresses = new Set([...serverIds, ...names('c', clients)]);
  lastMessageId = restarts * IDS_PER_START;
  disk = new Map(stored);
  Object.assign(library, { id: ownId, ids: [...serverIds], peers: serverIds.filter((id) => id !== ownId) });
  load(main);
}

/** @param {string} text A line of JSON with the moment and the event, then its payload. */
function step(text) {
  const end = text.indexOf('\n');
  const header = parse(text.slice(0, end));
  const payload = text.slice(end + 1);
  monotonicMicros = header[0];
  seedHigh = header[1];
  seedLow = header[2];
  switch (header[3]) {
    case 'message':
      return receive(header[4], payload);
    case 'timer':
      return fire(header[4]);
    case 'start':
      return start(parse(payload));
    case 'init':
      return receive(SETUP, stringify({ type: 'init', msg_id: 1, node_id: ownId, node_ids: serverIds }));
    case 'topology':
      return receive(SETUP, `{"type":"topology","msg_id":2,"topology":${payload}}`);
  }
}

/** The origin, stack and message of what stopped the program. @param {any} error */
function describe(error) {
  const refused = outputError;
  outputError = undefined;
  if (refused) return `output\0${refused.stack}\0${refused.message}`;
  const oversized = Object.values(sending ?? {}).some((field) => field?.length >= MAX_OUTPUT);
  if (oversized) return `output\0${error?.stack}\0${TOO_MUCH_OUTPUT}`;
  return `program\0${error?.stack}\0${error instanceof Error ? '' : 'Uncaught '}${format(error)}`;
}

function backtrace() {
  Error.stackTraceLimit = 20;
  return describe(new Error('The JavaScript engine stopped.'));
}

Error.stackTraceLimit = 20;
Math.random = random;
Object.assign(globalThis, {
  global: globalThis,
  console: { log, info: log, debug: log, warn, error: warn, trace: warn, dir: warn, table: warn },
  performance: { now: () => monotonicMicros / 1000 },
  setTimeout: setTimer.bind(null, false),
  setInterval: setTimer.bind(null, true),
  /** @param {Callback} callback @param {unknown[]} args */
  setImmediate: (callback, ...args) => setTimer(false, callback, 1, ...args),
  clearTimeout: clearTimer,
  clearInterval: clearTimer,
  clearImmediate: clearTimer,
  process: {
    env: {},
    argv: [],
    stdin: lineSource('data', '\n'),
    stdout,
    stderr,
    /** @param {Callback} callback @param {unknown[]} args */
    nextTick: (callback, ...args) => queueMicrotask(() => callback(...args)),
  },
});

export default [define, step, takeOutput, describe, backtrace];
