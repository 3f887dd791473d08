// Installs the service worker, and notices when the site has another build than this page.

import { isFramed } from './address.js';
import { build } from './build.js';
import { offerUpdate } from './notices.js';

const PATIENCE_MS = 4000;
/** After this long without a download, the page counts as quiet. */
const QUIET_MS = 1000;
/** By default a browser lists only 250 downloads, and the page has more files than that. */
const MAX_DOWNLOADS = 1000;

/** Offers a reload if the site's service worker lists another build. Never rejects. */
export async function checkVersion() {
  // A SCORM package has no service worker to ask.
  if (!navigator.onLine || !build.parts || 'quorumscopeLms' in globalThis) return;
  try {
    const response = await fetch('sw.js', { cache: 'no-cache', signal: AbortSignal.timeout(PATIENCE_MS) });
    const worker = await response.text();
    if (worker.includes('const FILES') && !worker.includes(build.parts.replace('./', ''))) offerUpdate();
  } catch {
    // The site is unreachable.
  }
}

/** Whether the host page is this site's primer. */
function isInOwnPage() {
  try {
    return parent.location.href.startsWith(new URL('primer/', location.href).href);
  } catch {
    // Another origin hides its address.
    return false;
  }
}

/** Keeps the page for times without a network. A frame in another site leaves that to the page itself. */
export async function installServiceWorker() {
  if (isFramed && !isInOwnPage()) return;
  performance.setResourceTimingBufferSize(MAX_DOWNLOADS);
  try {
    const registration = await navigator.serviceWorker.register('sw.js');
    const onUpdate = () => {
      if (!registration.active) return;
      checkVersion();
      handOver(registration);
    };
    registration.onupdatefound = onUpdate;
    if (registration.installing || registration.waiting) onUpdate();
    else handOver(registration);
    saveDownloads(registration);
    // A browser may put off its own check until the visitor has left.
    if (registration.active) await registration.update();
  } catch {
    // The browser allows none here, or the site is unreachable.
  }
}

/** @returns {string[]} the addresses that the page has downloaded */
function downloads() {
  return performance.getEntriesByType('resource').map(({ name }) => name);
}

/**
 * Asks the newest service worker to take over if it is of this page's build, with what the page has downloaded.
 * @param {ServiceWorkerRegistration} registration
 */
async function handOver({ installing, waiting, active }) {
  if (!active) return;
  const worker = installing ?? waiting ?? active;
  worker.postMessage({ lesson: [], parts: downloads() });
  // Chromium puts the change off if a request reaches the old worker while it stops.
  let count = 0;
  while (worker !== active && (count < downloads().length || worker.state === 'installing')) {
    count = downloads().length;
    await new Promise((resolve) => { setTimeout(resolve, QUIET_MS); });
  }
  worker.postMessage({ lesson: [], parts: downloads(), folder: build.parts?.replace('./', '') });
}

/**
 * Has the service worker save the downloads that have not passed through it, as on a first visit.
 * @param {ServiceWorkerRegistration} registration
 */
function saveDownloads(registration) {
  new PerformanceObserver((entries) => {
    const direct = /** @type {PerformanceResourceTiming[]} */ (entries.getEntries()).filter(({ workerStart }) => !workerStart);
    const worker = registration.installing ?? registration.waiting ?? registration.active;
    if (direct.length > 0) worker?.postMessage({ lesson: [], parts: direct.map(({ name }) => name) });
  }).observe({ type: 'resource', buffered: true });
}
