// The error with which the modules of Node.js end a wait whose signal is aborted.

/** @param {AbortSignal} [signal] */
function abortError(signal) {
  const error = new Error('The operation was aborted', { cause: signal?.reason });
  return Object.assign(error, { name: 'AbortError', code: 'ABORT_ERR' });
}

module.exports = { abortError };
