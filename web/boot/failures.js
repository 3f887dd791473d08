// Explains why the program did not start, or why it has stopped.

import { build } from './build.js';
import { isOutdated, showFatal } from './notices.js';

export function watchForCrashes() {
  addEventListener('error', ({ error }) => (error instanceof SyntaxError ? reportFailedStart(error) : reportCrash(error)), true);
  addEventListener('online', () => /** @type {HTMLElement | null} */ (document.querySelector('.as-figure .retry'))?.click());
  addEventListener('unhandledrejection', ({ reason }) => reportCrash(reason));
}

/** @param {unknown} error */
export function reportFailedStart(error) {
  reportCrash(error);
  if (isOutdated()) return;
  if (location.protocol === 'file:' && build.parts) {
    showFatal('Browsers start no program from a folder on a disk. Open the single file, quorumscope.html, or put this folder on a web server.');
  } else if (location.protocol === 'data:' && build.parts) {
    showFatal('The host page has copied this page into its frame. The frame must keep its address; in Quarto, give it data-external="1".');
  } else if (typeof WebAssembly !== 'object') {
    showFatal('Quorumscope needs WebAssembly, which is switched off in this browser.');
  } else if (/unsafe-eval|Content Security|CSP/i.test(String(error))) {
    showFatal("This site's Content-Security-Policy blocks WebAssembly. Its administrator must allow 'wasm-unsafe-eval' for this folder.");
  } else if (origin === 'null' && build.parts && navigator.onLine) {
    showFatal("The program could not be loaded in this frame's sandbox. If the connection works, the host page must add allow-same-origin to it.", error);
  } else if (!navigator.onLine) {
    showFatal('You are offline, and the program is not saved on this device.');
  } else {
    showFatal('The program could not be loaded. The connection may be down, the site may be changing, or the browser may be older than 2023.', error);
  }
}

/**
 * Reports a trap or a stack overflow of the program, and ignores other errors.
 * @param {unknown} error
 */
function reportCrash(error) {
  if (!(error instanceof Error)) return;
  const trapped = error.name === 'RuntimeError';
  const overflowed = /^(RangeError|InternalError)$/.test(error.name) && error.stack?.includes('wasm');
  // A panic reports itself before it traps, and a failed allocation does not.
  if (trapped && /unreachable/i.test(error.message)) {
    showFatal('This run needs more memory than the page can have, and has stopped.');
  } else if (trapped || overflowed) {
    showFatal('Quorumscope stopped because of an internal error. Please report this:', error);
  }
}
