// The dialog that reports a failure or offers a new version. It works without the program.

import { addressWith, isFramed } from './address.js';
import { build } from './build.js';
import { element, root } from './dom.js';
import { isCalled, postEvent } from './host.js';

/** The parameters that say how the page looks, and not what it runs. */
const VIEW_PARAMETERS = /^(embed|figure|theme|projector|motion|keyboard|autoresize|origin|instance|hide|view|controls|editable)$/;
const MAX_DETAILS = 400;
/** The key in session storage of the build that a frame has last tried to replace. */
const RENEWED = 'quorumscope-renewed';

/** @type {HTMLDialogElement | undefined} */
let current;
let stopped = false;
let outdated = false;
let touched = false;
let renewing = false;
let offer = { message: 'A new version of Quorumscope is available.', reload: 'Reload', close: 'Close' };

/** Whether the site is known to have another version than this page. */
export const isOutdated = () => outdated;

/** Showing a dialog moves the focus into it, and a frame must not take that from its host page. */
const hasKeyboard = () => !isFramed || document.hasFocus();

/** Whether a notice has been given and not withdrawn. The visitor may have closed it. */
export const hasNotice = () => current?.isConnected === true;

/**
 * Reports an error after which the rest of the page keeps working.
 * @param {string} message
 */
export function showError(message) {
  if (stopped || outdated) return undefined;
  const dialog = replaceDialog(message, [...waysOut(), closeButton('Close')]);
  if (hasKeyboard()) dialog.show();
  else dialog.setAttribute('open', '');
  return dialog;
}

/**
 * Reports that the page cannot be used any more.
 * @param {string} message
 * @param {unknown} [details] what a bug report should quote
 */
export function showFatal(message, details) {
  if (stopped) return;
  stopped = true;
  const quote = details ? [element('code', { textContent: String(details).slice(0, MAX_DETAILS) })] : [];
  const dialog = replaceDialog(message, [...quote, ...waysOut()]);
  dialog.dataset.ended = '';
  // Escape frees the page for reading, and leaves the ways out on it.
  dialog.onclose = () => dialog.show();
  // A browser that is too old for the program may have no dialogs either.
  if (hasKeyboard() && dialog.showModal) dialog.showModal();
  else dialog.setAttribute('open', '');
}

/** Notes whether the visitor has used the page, which a reload would interrupt. */
export function watchTouches() {
  for (const type of ['pointerdown', 'keydown']) addEventListener(type, () => { touched = true; }, true);
}

/** Whether a reload may bring the new version: not if one has brought this same build. */
function mayRenew() {
  const [visit] = /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType('navigation'));
  let hasTried = true;
  try {
    hasTried = sessionStorage.getItem(RENEWED) === build.parts;
    sessionStorage.setItem(RENEWED, build.parts ?? '');
  } catch {
    // A sandboxed frame has no storage.
  }
  return visit !== undefined && (visit.type !== 'reload' || !hasTried);
}

/** Offers the site's new version, or takes it in a frame that nobody has used. The address holds the run. */
export function offerUpdate() {
  if (renewing) return;
  if (isFramed && !outdated && !touched && !isCalled() && mayRenew()) {
    renewing = true;
    outdated = true;
    location.reload();
    return;
  }
  const modal = document.querySelector(':modal');
  // Several files fail at once, and replacing a usable offer could swallow a click.
  if (stopped || document.querySelector(modal ? '.fatal.update:modal' : '.fatal.update[open]')) return;
  outdated = true;
  const dialog = replaceDialog(offer.message, [reloadButton(offer.reload, 'button strong'), closeButton(offer.close)]);
  dialog.classList.add('update');
  // It takes the focus only from a modal dialog, behind which it would be inert.
  if (modal) dialog.showModal();
  else dialog.setAttribute('open', '');
}

/**
 * Explains why a button may have had no effect. The host page is not told.
 * @param {string} message
 * @param {string} [address] what the visitor can copy
 */
export function showHint(message, address) {
  if (stopped) return;
  const quote = address ? [element('code', { textContent: address })] : [];
  const dialog = replaceDialog(message, [...quote, closeButton(offer.close)], false);
  dialog.classList.add('blocked');
  if (document.querySelector(':modal')) dialog.showModal();
  else dialog.show();
}

/**
 * Sets the texts of the offer of a new version.
 * @param {string} message
 * @param {string} reload
 * @param {string} close
 */
export function translateOffer(message, reload, close) {
  offer = { message, reload, close };
}

/**
 * Puts a closed dialog in place of the last one, and tells the host page of an error.
 * @param {string} message
 * @param {HTMLElement[]} rest
 * @param {boolean} [isError]
 */
function replaceDialog(message, rest, isError = true) {
  current?.remove();
  current = element('dialog', { className: 'fatal' });
  current.setAttribute('aria-label', 'Quorumscope');
  const text = element('p', { textContent: message });
  text.setAttribute('role', 'alert');
  current.append(text, ...rest.flatMap((part) => [' ', part]));
  (document.body ?? root).append(current);
  if (isError) postEvent('error', { code: stopped ? 'stopped' : 'not-loaded', message });
  return current;
}

function waysOut() {
  const url = addressWith((name) => VIEW_PARAMETERS.test(name));
  url.hash = '';
  const leave = element('a', { textContent: 'Open the page without this run', className: 'button strong', href: url.href });
  const again = reloadButton('Load it again', 'button');
  return url.href === location.href ? [again] : [leave, again];
}

/**
 * @param {string} textContent
 * @param {string} className
 */
function reloadButton(textContent, className) {
  const onclick = () => {
    // This makes `lms.js` keep its session open.
    dispatchEvent(new Event('QuorumscopeReloading'));
    location.reload();
  };
  return element('button', { textContent, className, onclick });
}

/** @param {string} textContent */
function closeButton(textContent) {
  return element('button', { textContent, className: 'button', onclick: () => current?.close() });
}
