// One slide of a presentation: its live figure, or its still for as long as that figure cannot load.

import { stillSource } from './embed-theme.js';

/** @import { Slide } from './embed-slides.js' */
/** @typedef {HTMLElement & { call: (method: string, params?: object) => Promise<unknown> }} RunElement */

/**
 * What a slide tells its presentation.
 * @typedef {object} Listeners
 * @property {() => void} onChange it has become live, has fallen back to its still, or shows another step
 * @property {(key: string) => void} onKey its figure has handed back a key
 */

/** The codes of the errors after which a figure may no longer answer its keys. */
const FAILURES = ['not-loaded', 'stopped'];
/** How long a figure may load before its still stands in, and how often a failed one tries again. */
const PATIENCE_MS = 15_000;
/** A presented frame sends `ready` before it has loaded. One that is silent for this long afterwards holds an error page. */
const SILENCE_MS = 1000;

export const ShownSlide = class {
  #slide;
  #listeners;
  #holder = document.createElement('div');
  #still;
  /** @type {RunElement | undefined} */
  #run;
  /** Whether the frame holds Quorumscope, and so reports its own failures. */
  #hasAnswered = false;
  #isOnShow = false;
  #timer = 0;
  /** @type {'loading' | 'live' | 'still'} */
  state = 'loading';
  /** The author's step or further position, from 1. A reload returns there, because it drops what the class has changed. */
  step;

  /**
   * @param {Slide} slide
   * @param {{ parent: HTMLElement, step: number, notice: string }} options `notice` explains why the still is shown
   * @param {Listeners} listeners
   */
  constructor(slide, { parent, step, notice }, listeners) {
    this.#slide = slide;
    this.#listeners = listeners;
    this.step = step;
    this.#still = stillOf(slide.original, notice);
    this.#holder.className = 'slide';
    this.#holder.append(this.#still);
    parent.append(this.#holder);
    this.#load();
  }

  /** @param {boolean} isOnShow */
  setOnShow(isOnShow) {
    this.#isOnShow = isOnShow;
    if (isOnShow) this.retry();
    this.#render();
  }

  /**
   * Moves the live figure by one step. At either end it hands the key back before it answers.
   * @param {number} direction 1 or -1
   */
  async turn(direction) {
    await this.#run?.call('step', { unit: 'sentence', count: direction });
  }

  /** Loads the figure again if it has failed. */
  retry() {
    if (this.state === 'still' && !(this.#run && this.#hasAnswered)) this.#load();
  }

  remove() {
    this.#dropFrame();
    clearTimeout(this.#timer);
    this.#holder.remove();
  }

  #load() {
    this.#dropFrame();
    const run = /** @type {RunElement} */ (this.#slide.copy());
    this.#run = run;
    this.#hasAnswered = false;
    run.setAttribute('present', String(this.step));
    this.#listen(run);
    this.#holder.append(run);
    this.#render();
    this.#startTimer();
    const drawn = new Promise((resolve) => { run.addEventListener('drawn', resolve); });
    // The answer comes after the frame has got the element's scenario. A failure has its own event.
    Promise.all([drawn, run.call('getState')]).then(() => this.#run === run && this.#become('live'), () => {});
  }

  /** @param {RunElement} run */
  #listen(run) {
    /** @type {(type: string, listener: (detail: Record<string, any>) => void) => void} */
    const on = (type, listener) => run.addEventListener(type, (event) => listener(/** @type {CustomEvent} */ (event).detail ?? {}));
    on('ready', () => { this.#hasAnswered = true; });
    on('key', ({ key }) => this.#listeners.onKey(key));
    on('step', ({ step, changed }) => {
      if (!changed) this.step = step;
      this.#listeners.onChange();
    });
    on('error', ({ code }) => {
      if (!FAILURES.includes(code)) return;
      this.#dropFrame();
      this.#startTimer();
      this.#become('still');
    });
    const checkAnswer = () => this.#run === run && !this.#hasAnswered && this.#become('still');
    run.addEventListener('load', () => setTimeout(checkAnswer, SILENCE_MS), { capture: true });
  }

  /** A network can return without an `online` event, so a failed figure also tries again by itself. */
  #startTimer() {
    clearTimeout(this.#timer);
    this.#timer = window.setTimeout(() => {
      if (this.state === 'live') return;
      this.#become('still');
      this.retry();
    }, PATIENCE_MS);
  }

  #dropFrame() {
    this.#run?.remove();
    this.#run = undefined;
  }

  /** @param {'live' | 'still'} state */
  #become(state) {
    this.state = state;
    this.#render();
    this.#listeners.onChange();
  }

  #render() {
    this.#holder.inert = !this.#isOnShow;
    // Until it is drawn, a frame holds a picture of the default run.
    if (this.#run) this.#run.inert = !this.#isOnShow || this.state !== 'live';
    // The still shows the last step, so it would give the point away while the figure loads.
    this.#still.hidden = this.state !== 'still';
  }
};

/**
 * A copy of a figure's picture and sentence that fills the window. A player has neither.
 * @param {HTMLElement} original
 * @param {string} notice
 */
function stillOf(original, notice) {
  const still = Object.assign(document.createElement('div'), { className: 'still' });
  const image = original.querySelector('img');
  if (image) still.append(Object.assign(document.createElement('img'), { src: stillSource(original, image), alt: image.alt }));
  // A linked picture has its sentence within the image.
  const sentence = image ? image.nextElementSibling?.textContent : original.title;
  if (sentence) still.append(Object.assign(document.createElement('p'), { textContent: sentence }));
  still.append(Object.assign(document.createElement('small'), { textContent: notice }));
  return still;
}
