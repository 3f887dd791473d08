// Sets the theme, the language and the layout before the first paint, so that nothing flashes or jumps.

import { isEmbedded, isFigure, isFramed, isFrontPage, isPlain, parameter } from './address.js';
import { build } from './build.js';
import { root } from './dom.js';
import { isFromHost } from './host.js';

const LANGUAGES = ['en', 'de', 'es', 'en-xa'];
/** With one of these parameters, the first frame differs from the still picture. */
const CHANGE_THE_PICTURE = ['n', 'nodes', 'replicas', 'clients', 'protocol', 'system', 's', 't', 'projector'];
const prefersDark = matchMedia('(prefers-color-scheme: dark)');

export function applyAppearance() {
  root.dataset.theme = theme();
  root.lang = language();
  // A browser that translates the page overwrites `lang`.
  root.dataset.language = root.lang;
  root.classList.toggle('framed', isFramed);
  root.classList.toggle('embed', isEmbedded);
  root.classList.toggle('as-figure', isFigure);
  root.classList.toggle('presenting', isFigure && parameter('present') !== undefined);
  root.classList.toggle('otherwise', !beginsWithStill());
  root.classList.toggle('no-run', isFrontPage);
  root.classList.toggle('plain', isPlain && !isFramed);
}

/** Follows the system's theme, unless one was chosen, and the theme that `embed.js` finds in the host page. */
export function followTheme() {
  let last = theme();
  prefersDark.addEventListener('change', () => {
    const next = theme();
    // A reader may have switched from the theme of the address.
    if (next !== last) switchTheme(next);
    last = next;
  });
  addEventListener('message', (event) => {
    const { context, theme: told } = event.data ?? {};
    if (context !== 'quorumscope' || !['dark', 'light'].includes(told) || !isFromHost(event)) return;
    // It is no call, so it neither loads the program nor gets an answer.
    event.stopImmediatePropagation();
    root.classList.add('in-element');
    switchTheme(told);
  });
}

/** @param {string} name */
function switchTheme(name) {
  if (root.dataset.theme === name) return;
  root.dataset.theme = name;
  dispatchEvent(new Event('QuorumscopeThemeChanged'));
}

function theme() {
  const asked = parameter('theme')?.toLowerCase() ?? '';
  const chosen = ['dark', 'light', 'auto'].includes(asked) ? asked : stored('quorumscope-theme');
  if (chosen === 'dark' || chosen === 'light') return chosen;
  return prefersDark.matches ? 'dark' : 'light';
}

function language() {
  const wishes = [parameter('lang'), stored('quorumscope-language'), ...navigator.languages];
  const codes = wishes.map((wish) => wish?.toLowerCase() ?? '').flatMap((code) => [code, code.split('-')[0]]);
  return codes.find((code) => LANGUAGES.includes(code)) ?? 'en';
}

function beginsWithStill() {
  const preset = parameter('preset');
  if (location.hash || CHANGE_THE_PICTURE.some((name) => parameter(name) !== undefined)) return false;
  return preset === undefined || build.stillPresets.includes(preset);
}

/** @param {string} key */
export function stored(key) {
  try {
    return localStorage.getItem(key);
  } catch {
    // A sandboxed frame has no storage.
    return null;
  }
}
