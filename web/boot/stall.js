// Reports that no byte has arrived for a while during start-up, and withdraws the report when one does.

import { domReady } from './dom.js';
import { hasNotice, showError } from './notices.js';

const PATIENCE_MS = 10_000;
const POLL_MS = 500;

let lastProgress = 0;

/** When the last bytes arrived. */
export const receivedAt = () => lastProgress;

export function noteProgress() {
  lastProgress = Date.now();
}

export async function watchForStall() {
  await domReady;
  noteProgress();
  // Scripts and preloads report no progress until they are complete.
  const observer = new PerformanceObserver(noteProgress);
  observer.observe({ type: 'resource' });
  let report;
  while (document.querySelector('.coming, .side[aria-busy=true]')) {
    if (Date.now() - lastProgress <= PATIENCE_MS) report?.remove();
    else if (!hasNotice()) report = showError('Quorumscope is still being loaded, but the site does not answer.');
    await new Promise((resolve) => { setTimeout(resolve, POLL_MS); });
  }
  report?.remove();
  observer.disconnect();
}
