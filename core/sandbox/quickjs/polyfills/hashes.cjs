// The hashes of the module and the global `crypto`.

const { hmac } = require('@noble/hashes/hmac.js');
const { md5, sha1 } = require('@noble/hashes/legacy.js');
const { sha256, sha384, sha512 } = require('@noble/hashes/sha2.js');
const { Buffer } = require('./buffer.cjs');
const nodeCrypto = require('./crypto.cjs');

const ALGORITHMS = new Map(Object.entries({ md5, sha1, sha256, sha384, sha512 }));

/** @param {string} name */
function algorithm(name) {
  const found = ALGORITHMS.get(String(name).toLowerCase().replace('-', ''));
  if (!found) throw new Error(`There is no hash "${name}" here. Use ${[...ALGORITHMS.keys()].join(', ')}.`);
  return found;
}

/** @param {any} data @param {BufferEncoding} [encoding] */
function bytesOf(data, encoding) {
  if (typeof data === 'string') return Buffer.from(data, encoding);
  if (ArrayBuffer.isView(data)) return new Uint8Array(data.buffer, data.byteOffset, data.byteLength);
  if (data instanceof ArrayBuffer) return new Uint8Array(data);
  throw new TypeError('A hash needs a string or bytes. Convert other values with JSON.stringify.');
}

class Hash {
  #state;

  /** @param {any} state */
  constructor(state) {
    this.#state = state;
  }

  /** @param {unknown} data @param {BufferEncoding} [encoding] */
  update(data, encoding) {
    this.#state.update(bytesOf(data, encoding));
    return this;
  }

  copy() {
    return new Hash(this.#state.clone());
  }

  /** @param {BufferEncoding} [encoding] */
  digest(encoding) {
    const bytes = this.#state.digest();
    if (encoding === 'hex') return bytes.toHex();
    return encoding ? Buffer.from(bytes).toString(encoding) : Buffer.from(bytes);
  }
}

const subtle = {
  /** @param {any} name @param {unknown} data */
  digest: async (name, data) => algorithm(name.name ?? name)(bytesOf(data)).buffer,
};

Object.assign(nodeCrypto.webcrypto, { subtle });
Object.assign(nodeCrypto, {
  subtle,
  /** @param {string} name */
  createHash: (name) => new Hash(algorithm(name).create()),
  /** @param {string} name @param {unknown} key */
  createHmac: (name, key) => new Hash(hmac.create(algorithm(name), bytesOf(key))),
  /** @param {Uint8Array} one @param {Uint8Array} other */
  timingSafeEqual: (one, other) => Buffer.compare(one, other) === 0,
});
