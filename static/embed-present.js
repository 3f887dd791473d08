// Shows the figures of a host page one after another, each filling the window under its heading.
//
// The slides are copies in a dialog, so the page's own nodes stay as they are. A figure steps itself,
// and hands a key back only at either end.

import { hasAllFigures } from './embed-links.js';
import { advanceQueue } from './embed-queue.js';
import { slidesOf } from './embed-slides.js';
import { themeOf } from './embed-theme.js';

/** @import { Slide } from './embed-slides.js' */
/** @typedef {HTMLElement & { call: (method: string, params?: object) => Promise<unknown> }} RunElement */

/** The parameter with its value: the figure and the step, from 1. */
const PLACE = /([?&])quorumscope-present(?:=([^&]*))?(&|$)/;
/** Marks the element that holds the dialog. */
export const PRESENTATION = 'data-quorumscope-presentation';
/** More steps than any figure has. */
const LAST_STEP = 999;
const TURNS = new Map([
  ['PageDown', 1], ['ArrowRight', 1], ['ArrowDown', 1], [' ', 1], ['PageUp', -1], ['ArrowLeft', -1], ['ArrowUp', -1],
]);
/** The names of the buttons back, forward and close. */
const BUTTON_NAMES = new Map([
  ['en', ['Previous step', 'Next step', 'Close']],
  ['de', ['Voriger Schritt', 'Nächster Schritt', 'Schließen']],
  ['es', ['Paso anterior', 'Paso siguiente', 'Cerrar']],
]);
const DIALOG_STYLE = [
  'dialog { all: initial; position: fixed; inset: 0; display: grid; grid-template: auto minmax(0, 1fr) / minmax(0, 1fr);',
  'background: #fff; color: #18222e; color-scheme: light; font: max(14px, min(2.6vh, 3.5vw)) system-ui, sans-serif; }',
  'dialog.dark { background: #131b24; color: #e9eef4; color-scheme: dark; }',
  '.bar { display: flex; align-items: center; gap: 0.2em; min-height: 9vh; padding: 0 0.4em 0 1em; }',
  'h2 { flex: 1; margin: 0; max-height: 2.3em; overflow: hidden; font-size: max(16px, min(3.8vh, 3.6vw)); line-height: 1.15; outline: none; }',
  'span { white-space: nowrap; font-variant-numeric: tabular-nums; }',
  'button { min-width: max(36px, 1.8em); min-height: max(44px, 1.8em); padding: 0; border: 0; background: none; color: inherit; font: inherit; cursor: pointer; }',
  'quorumscope-run { grid-area: 2 / 1; max-width: none; height: 100%; border: 0; border-radius: 0; }',
  // A frame that is hidden in any other way would not be painted.
  'quorumscope-run[inert] { opacity: 0; }',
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
    const asked = PLACE.exec(location.search);
    arrivals.disconnect();
    if (!asked) presentation?.close();
    if (!asked || presentation) return;
    const slides = document.readyState === 'loading' || !hasAllFigures(page) ? [] : slidesOf(document, pageOf);
    if (slides.length > 0) presentation = new Presentation(slides, asked[2] ?? '');
    else arrivals.observe(document, { subtree: true, childList: true });
  };
  addEventListener('click', (event) => {
    const link = event.target instanceof Element ? event.target.closest('a') : null;
    const isPlain = !event.ctrlKey && !event.metaKey && !event.shiftKey && !link?.target;
    const asked = link?.origin === location.origin && link.pathname === location.pathname && PLACE.exec(link.search);
    const slides = isPlain && asked && !presentation ? slidesOf(document, pageOf) : [];
    if (!asked || slides.length === 0) return;
    event.preventDefault();
    event.stopPropagation();
    presentation = new Presentation(slides, asked[2] ?? '');
  }, { capture: true });
  addEventListener('popstate', follow);
  addEventListener('DOMContentLoaded', follow);
  // A router announces its new address before it shows the page.
  globalThis.navigation?.addEventListener('currententrychange', () => setTimeout(follow));
  follow();
}

/**
 * Sets or removes the parameter. All else in the history entry belongs to the host page.
 * @param {string} [place]
 */
function writePlace(place) {
  const others = location.search.replace(PLACE, (_, before, __, after) => (after ? before : ''));
  const search = place ? `${others || '?'}${others ? '&' : ''}quorumscope-present=${place}` : others;
  if (search === location.search) return;
  try {
    history.replaceState(history.state, '', location.pathname + search + location.hash);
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
  /** @type {Map<number, { run: RunElement, step: number }>} the slides that have a frame, by their index */
  #loaded = new Map();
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
    this.#dialog.addEventListener('keydown', (event) => this.#hearKey(event));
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
    const language = document.documentElement.lang.slice(0, 2).toLowerCase();
    const names = BUTTON_NAMES.get(language) ?? BUTTON_NAMES.get('en') ?? [];
    const acts = [() => this.#turn(-1), () => this.#turn(1), () => this.#leave()];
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
    const count = TURNS.get(event.key);
    const presses = event.key === ' ' && event.target instanceof HTMLButtonElement;
    if (!count || presses || event.ctrlKey || event.metaKey || event.altKey) return;
    event.preventDefault();
    this.#turn(event.key === ' ' && event.shiftKey ? -1 : count);
  }

  /** @param {number} count */
  #turn(count) {
    const index = this.#index;
    // A figure that has failed to load, or one of an earlier release, is a single step.
    this.#loaded.get(index)?.run.call('step', { unit: 'sentence', count }).catch(() => this.#pass(index, count));
  }

  /**
   * Goes on from a slide to its neighbour, if it is still on show.
   * @param {number} index
   * @param {number} count
   */
  #pass(index, count) {
    if (presentation === this && index === this.#index && this.#slides[index + count]) this.#show(index + count, count > 0 ? 1 : LAST_STEP);
  }

  /**
   * @param {number} index
   * @param {number} step at which it opens, unless it is loaded
   */
  #show(index, step) {
    this.#index = index;
    const slide = this.#slides[index];
    this.#dialog.classList.toggle('dark', themeOf(slide.original) === 'dark');
    this.#heading.textContent = slide.heading;
    this.#counter.textContent = `${index + 1} / ${this.#slides.length}`;
    // A figure that is going away must not keep the keys.
    if (!this.#dialog.querySelector('button:focus')) this.#heading.focus();
    this.#load(index, step);
    for (const [other, { run }] of this.#loaded) {
      run.inert = other !== index;
      if (Math.abs(other - index) <= 1) continue;
      run.remove();
      this.#loaded.delete(other);
    }
    this.#writePlace();
    // The next figure loads once this one has, so that it delays nothing.
    const loadNext = () => presentation === this && this.#index === index && this.#slides[index + 1] && this.#load(index + 1, 1);
    this.#loaded.get(index)?.run.call('getState').then(loadNext, loadNext);
  }

  /**
   * @param {number} index
   * @param {number} step
   */
  #load(index, step) {
    if (this.#loaded.has(index)) return;
    const run = /** @type {RunElement} */ (this.#slides[index].copy());
    const loaded = { run, step };
    run.setAttribute('present', String(step));
    run.inert = index !== this.#index;
    run.addEventListener('step', (event) => {
      loaded.step = /** @type {CustomEvent} */ (event).detail.step;
      this.#writePlace();
    });
    run.addEventListener('key', (event) => {
      const count = TURNS.get(/** @type {CustomEvent} */ (event).detail?.key);
      if (count) this.#pass(index, count);
      else if (index === this.#index) this.#leave();
    });
    this.#loaded.set(index, loaded);
    this.#dialog.append(run);
    run.call('getState').catch(() => {});
  }

  #writePlace() {
    if (this.#holder.isConnected) writePlace(`${this.#index + 1}.${this.#loaded.get(this.#index)?.step}`);
  }
}
