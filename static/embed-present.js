// Shows the figures of a host page one after another, each filling the window under its heading.
//
// The slides are copies in a dialog, so the page's own nodes stay as they are. A figure steps itself,
// and hands a key back only at either end. Presses wait in a queue while the figure on show loads.

import { hasAllFigures } from './embed-links.js';
import { advanceQueue } from './embed-queue.js';
import { ShownSlide } from './embed-slide.js';
import { slidesOf } from './embed-slides.js';
import { themeOf } from './embed-theme.js';

/** @import { Slide } from './embed-slides.js' */

/** The parameter with its value: the figure and the step, from 1. */
const PLACE = /([?&])quorumscope-present(?:=([^&]*))?(&|$)/;
/** The same as a fragment, which the routers of site generators leave alone in a link. */
const PLACE_FRAGMENT = /^#quorumscope-present(?:=(.*))?$/;
/** Marks the element that holds the dialog. */
export const PRESENTATION = 'data-quorumscope-presentation';
/** More steps than any figure has. */
const LAST_STEP = 999;
const TURNS = new Map([
  ['PageDown', 1], ['ArrowRight', 1], ['ArrowDown', 1], [' ', 1], ['PageUp', -1], ['ArrowLeft', -1], ['ArrowUp', -1],
]);
const ENGLISH = {
  back: 'Previous step', forward: 'Next step', close: 'Close', notLoaded: 'The live figure could not be loaded.',
  notMoved: 'The picture shows the run before the figure changes it.',
};
const TEXTS = new Map([
  ['de', {
    back: 'Voriger Schritt', forward: 'Nächster Schritt', close: 'Schließen', notLoaded: 'Die interaktive Abbildung konnte nicht geladen werden.',
    notMoved: 'Das Bild zeigt den Lauf, bevor die Abbildung ihn ändert.',
  }],
  ['es', {
    back: 'Paso anterior', forward: 'Paso siguiente', close: 'Cerrar', notLoaded: 'No se pudo cargar la figura interactiva.',
    notMoved: 'La imagen muestra la ejecución antes de que la figura la cambie.',
  }],
]);
const DIALOG_STYLE = [
  'dialog { all: initial; position: fixed; inset: 0; display: grid; grid-template: auto minmax(0, 1fr) / minmax(0, 1fr);',
  'background: #fff; color: #18222e; color-scheme: light; font: max(14px, min(2.6vh, 3.5vw)) system-ui, sans-serif; }',
  'dialog.dark { background: #131b24; color: #e9eef4; color-scheme: dark; }',
  '.bar { display: flex; align-items: center; gap: 0.2em; min-height: 9vh; padding: 0 0.4em 0 1em; }',
  'h2 { flex: 1; margin: 0; max-height: 2.3em; overflow: hidden; font-size: max(16px, min(3.8vh, 3.6vw)); line-height: 1.15; outline: none; }',
  'span { white-space: nowrap; font-variant-numeric: tabular-nums; }',
  'button { min-width: max(36px, 1.8em); min-height: max(44px, 1.8em); padding: 0; border: 0; background: none; color: inherit; font: inherit; cursor: pointer; }',
  '.slide { grid-area: 2 / 1; position: relative; }',
  '.slide > * { position: absolute; inset: 0; max-width: none; height: 100%; border: 0; border-radius: 0; }',
  // A frame that is hidden in any other way would not be painted.
  '[inert] { opacity: 0; }',
  '.still:not([hidden]) { display: flex; flex-direction: column; justify-content: center; text-align: center; }',
  '.still img { flex: 1; min-height: 0; width: 100%; object-fit: contain; }',
  '.still p { margin: 0.5em 1em 0; font-size: max(14px, min(4vh, 2.75vw)); text-wrap: balance; }',
  '.still small { padding: 0.6em; }',
].join(' ');

/** @type {Presentation | undefined} */
let presentation;

/**
 * Presents whenever the address asks for it, or a link to this page does.
 * @param {URL} page the folder to which linked pictures lead
 * @param {(element: Element) => string} pageOf the copy of Quorumscope that runs an element
 */
export function watchPresentation(page, pageOf) {
  // A router, or `embed-links.js`, may add the figures later.
  const arrivals = new MutationObserver(() => follow());
  const follow = () => {
    const place = placeIn(location);
    arrivals.disconnect();
    if (place === undefined) presentation?.close();
    if (place === undefined || presentation) return;
    const slides = document.readyState === 'loading' || !hasAllFigures(page) ? [] : slidesOf(document, pageOf);
    if (slides.length > 0) presentation = new Presentation(slides, place);
    else arrivals.observe(document, { subtree: true, childList: true });
  };
  addEventListener('click', (event) => {
    const link = event.target instanceof Element ? event.target.closest('a') : null;
    const isPlain = !event.ctrlKey && !event.metaKey && !event.shiftKey && !link?.target;
    const place = link?.origin === location.origin && link.pathname === location.pathname ? placeIn(link) : undefined;
    const slides = isPlain && place !== undefined && !presentation ? slidesOf(document, pageOf) : [];
    if (place === undefined || slides.length === 0) return;
    event.preventDefault();
    event.stopPropagation();
    presentation = new Presentation(slides, place);
  }, { capture: true });
  addEventListener('popstate', follow);
  addEventListener('DOMContentLoaded', follow);
  // A router announces its new address before it shows the page.
  globalThis.navigation?.addEventListener('currententrychange', () => setTimeout(follow));
  follow();
}

/**
 * The place at which an address asks to present. It is empty if the address names no figure.
 * @param {{ search: string, hash: string }} address
 * @returns {string | undefined}
 */
function placeIn({ search, hash }) {
  const fragment = PLACE_FRAGMENT.exec(hash);
  if (fragment) return fragment[1] ?? '';
  const parameter = PLACE.exec(search);
  return parameter ? parameter[2] ?? '' : undefined;
}

/**
 * Sets or removes the parameter, which replaces the fragment form. All else in the history entry belongs to the host page.
 * @param {string} [place]
 */
function writePlace(place) {
  const others = location.search.replace(PLACE, (_, before, __, after) => (after ? before : ''));
  const search = place ? `${others || '?'}${others ? '&' : ''}quorumscope-present=${place}` : others;
  const hash = location.hash.replace(PLACE_FRAGMENT, '');
  if (search === location.search && hash === location.hash) return;
  try {
    history.replaceState(history.state, '', location.pathname + search + hash);
  } catch {
    // Browsers limit how often the address changes, and a sandbox may forbid it.
  }
}

/**
 * The first slide from the place in the text that the address names.
 * @param {Slide[]} slides
 */
function slideAtAnchor(slides) {
  const anchor = document.querySelector(':target');
  const follows = (/** @type {Slide} */ { original }) => anchor?.compareDocumentPosition(original) ?? Node.DOCUMENT_POSITION_FOLLOWING;
  return Math.max(0, slides.findIndex((slide) => follows(slide) & Node.DOCUMENT_POSITION_FOLLOWING));
}

class Presentation {
  #slides;
  #index = 0;
  /** 1 or -1: the way that the last turn to another slide went. */
  #direction = 1;
  /** @type {Map<number, InstanceType<typeof ShownSlide>>} the slide on show and its neighbours, by their index */
  #loaded = new Map();
  /** @type {number[]} the directions of the presses that no slide has got yet */
  #presses = [];
  #isTurning = false;
  #listeners = new AbortController();
  #texts = TEXTS.get(document.documentElement.lang.slice(0, 2).toLowerCase()) ?? ENGLISH;
  #holder = document.createElement('div');
  #dialog = document.createElement('dialog');
  #heading = Object.assign(document.createElement('h2'), { id: 'heading', tabIndex: -1, ariaLive: 'polite' });
  #counter = document.createElement('span');
  /** It keeps the wheel from moving the text behind. */
  #lock = new CSSStyleSheet();

  /**
   * @param {Slide[]} slides
   * @param {string} place such as `3.2`
   */
  constructor(slides, place) {
    this.#slides = slides;
    const sheet = new CSSStyleSheet();
    sheet.replaceSync(DIALOG_STYLE);
    const shadow = this.#holder.attachShadow({ mode: 'open' });
    shadow.adoptedStyleSheets = [sheet];
    shadow.append(this.#dialog);
    this.#holder.toggleAttribute(PRESENTATION);
    this.#dialog.setAttribute('aria-labelledby', this.#heading.id);
    this.#dialog.append(this.#header());
    this.#dialog.addEventListener('close', () => this.#leave());
    const { signal } = this.#listeners;
    // When a frame with the focus is removed, keys go to the body and no longer through the dialog.
    addEventListener('keydown', (event) => this.#hearKey(event), { capture: true, signal });
    addEventListener('online', () => this.#loaded.forEach((slide) => slide.retry()), { signal });
    this.#lock.replaceSync('html { overflow: hidden !important; scrollbar-gutter: auto !important; }');
    document.adoptedStyleSheets = [...document.adoptedStyleSheets, this.#lock];
    document.body.append(this.#holder);
    this.#dialog.showModal();
    const [figure, step] = place.split('.').map((part) => parseInt(part, 10));
    this.#show(figure > 0 ? Math.min(figure, slides.length) - 1 : slideAtAnchor(slides), step > 0 ? step : 1);
  }

  /** Ends it, and leaves the page where it is. */
  close() {
    presentation = undefined;
    this.#listeners.abort();
    this.#presses = [];
    for (const slide of this.#loaded.values()) slide.remove();
    this.#loaded.clear();
    this.#holder.remove();
    document.adoptedStyleSheets = document.adoptedStyleSheets.filter((sheet) => sheet !== this.#lock);
    advanceQueue();
  }

  /** Returns to the figure's place in the text. */
  #leave() {
    this.close();
    writePlace();
    const { original } = this.#slides[this.#index];
    original.scrollIntoView({ block: 'center', behavior: 'instant' });
    // The next Tab goes on from here.
    if (original.hasAttribute('tabindex')) return;
    original.tabIndex = -1;
    original.focus({ preventScroll: true });
    original.removeAttribute('tabindex');
  }

  #header() {
    const names = [this.#texts.back, this.#texts.forward, this.#texts.close];
    const acts = [() => this.#press(-1), () => this.#press(1), () => this.#leave()];
    const [back, forward, close] = ['‹', '›', '✕'].map((textContent, index) => Object.assign(
      document.createElement('button'),
      { type: 'button', textContent, ariaLabel: names[index], title: names[index], onclick: acts[index] },
    ));
    const header = Object.assign(document.createElement('div'), { className: 'bar' });
    header.append(this.#heading, back, this.#counter, forward, close);
    return header;
  }

  /** @param {KeyboardEvent} event */
  #hearKey(event) {
    // The host page's own shortcuts are about what the dialog covers.
    event.stopPropagation();
    const direction = TURNS.get(event.key);
    const pressesButton = event.key === ' ' && this.#dialog.querySelector('button:focus');
    if (!direction || pressesButton || event.ctrlKey || event.metaKey || event.altKey) return;
    event.preventDefault();
    // A key that is held down would fill the queue, and the slides would run on after its release.
    if (event.repeat && this.#presses.length > 0) return;
    this.#press(event.key === ' ' && event.shiftKey ? -1 : direction);
  }

  /** @param {number} direction */
  #press(direction) {
    this.#presses.push(direction);
    void this.#deliverPresses();
  }

  /** Gives the presses to the slide on show one at a time, because each may lead to another slide. */
  async #deliverPresses() {
    if (this.#isTurning) return;
    this.#isTurning = true;
    while (this.#presses.length > 0 && this.#loaded.get(this.#index)?.state !== 'loading') {
      const index = this.#index;
      const slide = this.#loaded.get(index);
      const direction = /** @type {number} */ (this.#presses.shift());
      // A still is a single step, and so is a figure of an earlier release, which refuses the call.
      const hasTurned = slide?.state === 'live' && await slide.turn(direction).then(() => true, () => false);
      if (!hasTurned && index === this.#index) this.#goToNeighbour(direction);
    }
    this.#isTurning = false;
  }

  /** @param {number} direction */
  #goToNeighbour(direction) {
    if (presentation !== this || !this.#slides[this.#index + direction]) return;
    this.#direction = direction;
    this.#show(this.#index + direction, this.#entryStep());
  }

  #entryStep() {
    return this.#direction > 0 ? 1 : LAST_STEP;
  }

  /**
   * @param {number} index
   * @param {number} step at which it opens, unless it is loaded
   */
  #show(index, step) {
    const previous = this.#index;
    this.#index = index;
    const { original, heading } = this.#slides[index];
    this.#dialog.classList.toggle('dark', themeOf(original) === 'dark');
    this.#heading.textContent = heading;
    this.#counter.textContent = `${index + 1} / ${this.#slides.length}`;
    this.#takeFocus();
    for (const [other, slide] of this.#loaded) {
      // A still that was passed would come alive at the end from which it was entered.
      if (Math.abs(other - index) <= 1 && (other !== previous || slide.state === 'live')) continue;
      slide.remove();
      this.#loaded.delete(other);
    }
    this.#load(index, step);
    for (const [other, slide] of this.#loaded) slide.setOnShow(other === index);
    this.#followSlide();
  }

  /** A figure that is going away must not keep the keys. */
  #takeFocus() {
    if (!this.#dialog.querySelector('button:focus')) this.#heading.focus();
  }

  /** Brings the address, the neighbour and the queue of presses up to date with the slide on show. */
  #followSlide() {
    const slide = this.#loaded.get(this.#index);
    if (!slide) return;
    // A still keeps the step at which its figure failed, so that a reload returns there.
    writePlace(`${this.#index + 1}.${slide.state === 'still' && slide.step === LAST_STEP ? 1 : slide.step}`);
    if (slide.state === 'still') this.#takeFocus();
    // The neighbour loads after this figure, so that it delays nothing.
    const next = this.#index + this.#direction;
    if (slide.state !== 'loading' && this.#slides[next]) this.#load(next, this.#entryStep());
    void this.#deliverPresses();
  }

  /**
   * @param {number} index
   * @param {number} step
   */
  #load(index, step) {
    if (this.#loaded.has(index)) return;
    const { notLoaded, notMoved } = this.#texts;
    // The still shows the author's run, while the heading may state what only a further position shows.
    const notice = this.#slides[index].hasPositions ? `${notLoaded} ${notMoved}` : notLoaded;
    const options = { parent: this.#dialog, step, notice };
    this.#loaded.set(index, new ShownSlide(this.#slides[index], options, {
      onChange: () => index === this.#index && this.#followSlide(),
      onKey: (key) => this.#hearReturnedKey(index, key),
    }));
  }

  /**
   * @param {number} index of the slide whose figure has handed the key back
   * @param {string} key
   */
  #hearReturnedKey(index, key) {
    const direction = TURNS.get(key);
    if (!direction) this.#leave();
    else if (index === this.#index) this.#goToNeighbour(direction);
    // The figure still had the focus for a moment after its last step.
    else this.#press(direction);
  }
}
