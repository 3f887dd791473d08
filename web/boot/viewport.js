// Where a frame is, relative to the viewport of the page around it.

import { flag, isFramed } from './address.js';
import { domReady, element } from './dom.js';

/** Browsers apply this margin only if the frame has the origin of the top page. */
const NEAR = '50%';

/** An element that covers the frame, however its content is scrolled. */
const cover = element('div');
cover.style.cssText = 'position: fixed; inset: 0; visibility: hidden';

let inSight = !isFramed;

export const isInSight = () => inSight;

/**
 * Keeps `isInSight` up to date.
 * @param {() => void} onChange
 */
export async function watchViewport(onChange) {
  await domReady;
  document.body.append(cover);
  new IntersectionObserver((entries) => {
    inSight = entries[entries.length - 1].isIntersecting;
    onChange();
  }).observe(cover);
}

/**
 * Resolves when the frame nears the viewport. It needs `watchViewport`.
 * @returns {Promise<void>}
 */
export function whenNear() {
  return new Promise((resolve) => {
    // A frame without a height is never in sight, and its host may wait to be told one.
    const checkHeight = () => flag('autoresize') && innerHeight === 0 && innerWidth > 0 && resolve();
    addEventListener('load', checkHeight);
    addEventListener('resize', checkHeight);
    new IntersectionObserver((entries, observer) => {
      if (!entries.some((entry) => entry.isIntersecting)) return;
      observer.disconnect();
      resolve();
    }, { rootMargin: NEAR }).observe(cover);
  });
}
