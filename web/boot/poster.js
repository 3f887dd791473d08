// What stands in for a run that has not started: its title, and the button of `runonclick`.

import { addressWith, parameter } from './address.js';
import { domReady, element, root } from './dom.js';

/** @param {string[]} titles the most specific first; without any, the host page's title of the frame is shown */
export async function showTitles(titles) {
  await domReady;
  const lines = titles.length > 0 ? titles : [frameTitle() || 'Quorumscope'];
  document.querySelector('.poster-title')?.replaceChildren(...lines.map((textContent) => element('span', { textContent })));
}

/** Shows the button, and resolves when it has been pressed. */
export async function waitForClick() {
  root.classList.add('waits');
  await domReady;
  await new Promise((resolve) => { document.querySelector('.poster')?.addEventListener('click', resolve); });
  const url = addressWith((name) => name !== 'runonclick');
  if (parameter('autoplay') === undefined) url.searchParams.set('autoplay', '1');
  history.replaceState(null, '', url);
  root.classList.remove('waits');
}

function frameTitle() {
  // Only a host page of the same origin shows its elements, and WebKit logs other attempts.
  return location.ancestorOrigins?.[0] === origin ? frameElement?.getAttribute('title') : undefined;
}
