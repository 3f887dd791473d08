// Keeps every button useful in a frame, whose sandbox may silently block forms, downloads and new tabs.

import { showHint } from './notices.js';

let hints = { download: '', tab: '' };

/**
 * Sets the texts that explain a blocked download and a blocked tab.
 * @param {string} download
 * @param {string} tab
 */
export function translateHints(download, tab) {
  hints = { download, tab };
}

/** A frame cannot tell whether a download was blocked, unless it can see its own element. */
export function explainDownload() {
  if (globalThis.frameElement?.hasAttribute('sandbox') !== false) showHint(hints.download);
}

export function watchBlockedClicks() {
  addEventListener('click', (event) => {
    const target = !event.defaultPrevented && event.target instanceof Element && event.target.closest('button, a[href]');
    if (target instanceof HTMLButtonElement && target.type === 'submit' && target.form) {
      // Enter in a field also clicks this button.
      event.preventDefault();
      if (target.form.reportValidity()) target.form.dispatchEvent(new SubmitEvent('submit', { bubbles: true, cancelable: true }));
    } else if (target instanceof HTMLAnchorElement && target.download) {
      explainDownload();
    } else if (target instanceof HTMLAnchorElement && target.target === '_blank') {
      // Without an origin, a frame could not take the opener away from the tab. So the browser follows
      // the link, and nobody learns whether it was blocked.
      if (origin === 'null') return showHint(hints.tab, target.href);
      event.preventDefault();
      const tab = openTab(target.href);
      if (tab) tab.opener = null;
      else showHint(hints.tab, target.href);
    }
  });
}

/**
 * The new tab, unless it is blocked.
 * @param {string} address
 */
function openTab(address) {
  try {
    return open(address);
  } catch {
    // Firefox throws in a sandbox.
    return null;
  }
}
