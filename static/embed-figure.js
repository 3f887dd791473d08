// An element with the attribute `figure`: its children are a still, which a live frame covers while the reader is near.

import { PRESENTATION } from './embed-present.js';
import { advanceQueue, queue } from './embed-queue.js';
import { showStillIn, themeOf, themeProbe } from './embed-theme.js';

/**
 * What the element does for its figure.
 * @typedef {object} Frames
 * @property {() => Promise<unknown>} open makes a frame and passes it to `add`; resolves when it has the run
 * @property {() => void} close forgets the frame, and rejects its open calls
 * @property {() => Promise<unknown>} play does what *Play* does
 */

/**
 * The life of one frame.
 * @typedef {object} Live
 * @property {HTMLIFrameElement} frame
 * @property {number} timer ends its turn in the queue
 * @property {number} calls how many calls of the host page are unanswered
 * @property {boolean} [hasRun] its program has answered, and has the element's scenario
 * @property {boolean} [isDrawn]
 * @property {boolean} [isPressed] the reader has pressed the still, and waits for the figure to play
 * @property {boolean} [isUsed] the reader or the host page has changed it
 * @property {boolean} [isOverdue] it no longer holds up the queue, but may still arrive
 */

/** Margins around the viewport and scrolling boxes. A figure loads within `near`, and is released beyond `kept`. */
const ZONES = { inSight: '0%', near: '50%', kept: '100%' };
/** `scrollMargin` covers the viewport too, where it would add to `rootMargin`. */
const MARGIN_OPTION = 'scrollMargin' in IntersectionObserver.prototype ? 'scrollMargin' : 'rootMargin';
/** Longer than a first visit takes over slow 4G. */
const TURN_MS = 15_000;
/** In a slide deck, and in the scrolling boxes of older browsers, all that is out of sight counts as far. */
const RELEASE_DELAY_MS = 2000;
/** The methods that leave nothing behind in a frame. */
const READS = /^(get|screenshot$|exportTrace$)/;
const LIVE_SLOT = 'live';

/** `visibility` takes the still from the keyboard and from screen readers, and moves nothing. */
const STYLE = [
  ':host { display: block; position: relative; max-width: 640px; height: 400px; overflow: hidden; }',
  ':host { border: 1px solid #8886; border-radius: 8px; break-inside: avoid; }',
  'slot { color-scheme: light; }',
  '@media screen { .dark { color-scheme: dark; } }',
  // The stills of version 0.20.0 ask for the system's scheme.
  '::slotted(*) { color-scheme: inherit !important; }',
  '@media screen { .covered { visibility: hidden; } }',
  '.pressed { cursor: progress; }',
  '.redrawn { display: none; position: absolute; inset: 0; width: 100%; height: 100%; object-fit: contain; }',
  '@media print { .printed + slot, slot:has(~ .redrawn[src]) { visibility: hidden; } .redrawn[src] { display: block; } }',
].join('');
/** Inline, because slide decks and site themes have rules for every iframe. */
const FRAME_STYLE = 'position: absolute; inset: 0; width: 100%; height: 100%; max-width: none; max-height: none; margin: 0; border: 0;';

/**
 * The height of the picture on a phone, in a figure of 400 pixels, as in `picture_heights` of `snippet.rs`.
 * @param {number} settings how many it has
 */
const narrowPicture = (settings) => 340 - ([36, 72][settings] ?? 32 + 24 * settings);

export const Figure = class {
  #element;
  #frames;
  #still = document.createElement('slot');
  /** For print: the still of the run as the reader has changed it. */
  #redrawn = Object.assign(document.createElement('img'), { className: 'redrawn', alt: '' });
  #zones = { inSight: false, near: false, kept: false };
  #observers;
  /** @type {Live | undefined} */
  #live;
  /** A figure that has failed tries again only when the reader comes back to it. */
  #hasFailed = false;
  #releaseTimer = 0;
  /** The style that the attribute `height` last gave. */
  #height = '';

  /**
   * @param {HTMLElement} element
   * @param {Frames} frames
   */
  constructor(element, frames) {
    this.#element = element;
    this.#frames = frames;
    // Slots leave the children as they are, also those that the parser has yet to add.
    const shadow = element.attachShadow({ mode: 'open' });
    const sheet = new CSSStyleSheet();
    sheet.replaceSync(STYLE);
    shadow.adoptedStyleSheets = [sheet];
    shadow.append(this.#still, Object.assign(document.createElement('slot'), { name: LIVE_SLOT }));
    shadow.append(this.#redrawn, themeProbe(() => this.#followTheme()));
    this.#observers = Object.entries(ZONES).map(([zone, margin]) => new IntersectionObserver((entries) => {
      Object.assign(this.#zones, { [zone]: entries[entries.length - 1].isIntersecting });
      // The probe misses a change while the element is hidden.
      this.#followTheme();
      this.#update();
    }, { [MARGIN_OPTION]: margin }));
    this.#still.addEventListener('slotchange', () => this.#update());
    this.#still.addEventListener('click', (event) => this.#hearPress(event));
    // A router may patch the still's picture, and a frame hears nothing before it is ready.
    element.addEventListener('load', () => this.#followTheme(), { capture: true });
    element.addEventListener('ready', () => this.#followTheme());
    // The next element has the focus only after this event.
    this.#still.addEventListener('focusout', () => setTimeout(() => this.#update()));
    element.addEventListener('drawn', () => this.#note(this.#live, { isDrawn: true }));
    element.addEventListener('used', () => this.#note(this.#live, { isUsed: true }));
    element.addEventListener('still', (event) => this.#redraw(/** @type {CustomEvent} */ (event).detail?.picture));
    element.addEventListener('error', (event) => this.#hearError(event));
  }

  connect() {
    this.fit();
    this.#followTheme();
    queue.add(this);
    addEventListener('online', this.#retry);
    for (const observer of this.#observers) observer.observe(this.#element);
  }

  /** Applies the attributes that need no reload. The author's own style outranks `height`. */
  fit() {
    const { style, title } = this.#element;
    const pixels = parseFloat(this.#element.getAttribute('height') ?? '');
    const height = pixels ? `${pixels}px` : '';
    if (style.height !== height && ['', this.#height].includes(style.height)) style.height = height;
    this.#height = height;
    this.#still.textContent = title;
    const settings = this.#element.getAttribute('figure')?.split(',').filter((name) => name !== 'none') ?? [];
    this.#still.style.setProperty('--quorumscope-narrow', `${narrowPicture(settings.length)}px`);
  }

  theme() {
    return themeOf(this.#element);
  }

  disconnect() {
    queue.delete(this);
    removeEventListener('online', this.#retry);
    for (const observer of this.#observers) observer.disconnect();
    this.#zones = { inSight: false, near: false, kept: false };
    this.reset();
  }

  /** Goes back to the still, from which the figure loads again if it is near. */
  reset() {
    this.#hasFailed = false;
    this.#release();
  }

  isLoading() {
    const live = this.#live;
    if (!live || live.isOverdue) return false;
    // Browsers do not paint a frame that is out of sight, so it can get no further than its run.
    return !live.hasRun || (this.#zones.inSight && !live.isDrawn);
  }

  isWaiting() {
    // A presentation covers the page, and loads its own figures.
    return this.#zones.near && !this.#live && !this.#hasFailed && !document.querySelector(`[${PRESENTATION}]`);
  }

  distance() {
    // A deck may stack transparent slides on the present one.
    if (this.#element.checkVisibility?.({ opacityProperty: true, visibilityProperty: true }) === false) return Number.MAX_VALUE;
    const { top, bottom } = this.#element.getBoundingClientRect();
    return Math.abs(top + bottom - innerHeight) / 2;
  }

  load() {
    // A copy of the element's HTML has a dead frame, and a failed attempt may have left its notice.
    for (const stale of this.#element.querySelectorAll(`:scope > [slot=${LIVE_SLOT}], :scope > [role=alert]`)) stale.remove();
    const opened = this.#frames.open();
    const live = this.#live;
    opened.then(() => this.#note(live, { hasRun: true }));
  }

  /** @param {HTMLIFrameElement} frame */
  add(frame) {
    frame.slot = LIVE_SLOT;
    frame.style.cssText = FRAME_STYLE;
    const timer = window.setTimeout(() => this.#note(this.#live, { isOverdue: true }), TURN_MS);
    this.#live = { frame, timer, calls: 0 };
    this.#update();
    this.#element.append(frame);
  }

  /**
   * Makes a call of the host page, which does not wait in the queue.
   * @param {string} method
   * @param {() => Promise<unknown>} send
   */
  async call(method, send) {
    if (!this.#live && queue.has(this)) this.load();
    const live = this.#live;
    if (!live) throw new Error('the element is not in the page');
    this.#note(live, { calls: live.calls + 1, isUsed: live.isUsed || !READS.test(method) });
    try {
      return await send();
    } finally {
      this.#note(live, { calls: live.calls - 1 });
    }
  }

  /**
   * @param {Live | undefined} live
   * @param {Partial<Live>} news
   */
  #note(live, news) {
    if (live) Object.assign(live, news);
    this.#update();
  }

  /**
   * Keeps a press on the still until the figure can play. It loads at once, also after a failure.
   * @param {Event} event
   */
  #hearPress({ target }) {
    const isOnLink = target instanceof Element && target.closest('quorumscope-run a');
    // A click on a picture leaves the selection elsewhere in the page as it is.
    const selection = getSelection();
    const selectsText = selection?.type === 'Range' && this.#element.contains(selection.anchorNode);
    if (isOnLink || selectsText) return;
    this.#hasFailed = false;
    if (!this.#live) this.load();
    this.#note(this.#live, { isPressed: true });
  }

  /** @param {Event} event */
  #hearError(event) {
    // After a mistake in its address the page goes on, with a notice for the author.
    if (!(event instanceof CustomEvent) || event.detail?.code === 'bad-address') return;
    const live = this.#live;
    if (!this.#hasStill() || (live?.hasRun && live.isDrawn)) {
      // The frame is on show, and explains the failure itself.
      this.#note(live, { isOverdue: true });
    } else {
      this.#hasFailed = true;
      this.#release();
    }
  }

  #retry = () => this.#hasFailed && this.reset();

  /** @param {string | undefined} picture as SVG */
  #redraw(picture) {
    if (picture) this.#redrawn.src = `data:image/svg+xml,${encodeURIComponent(picture)}`;
    else this.#redrawn.removeAttribute('src');
  }

  #followTheme() {
    const theme = this.theme();
    showStillIn(theme, this.#still, this.#element);
    this.#live?.frame.contentWindow?.postMessage({ context: 'quorumscope', v: 1, theme }, '*');
  }

  #hasStill() {
    return this.#still.assignedNodes().some((node) => node instanceof Element || node.textContent?.trim());
  }

  /** Whether a release would lose nothing. */
  #isIdle() {
    const live = this.#live;
    return live !== undefined && !live.isUsed && !live.isPressed && live.calls === 0 && document.activeElement !== live.frame;
  }

  #release() {
    clearTimeout(this.#live?.timer);
    this.#live?.frame.remove();
    this.#live = undefined;
    this.#redraw(undefined);
    this.#frames.close();
    this.#update();
  }

  #update() {
    const { near, kept } = this.#zones;
    this.#hasFailed &&= near;
    clearTimeout(this.#releaseTimer);
    // A figure that the reader has scrolled past must not hold up the one in sight.
    const isPassed = !near && this.isLoading();
    if ((isPassed || !kept) && this.#isIdle()) {
      this.#releaseTimer = window.setTimeout(() => this.#isIdle() && this.#release(), isPassed ? 0 : RELEASE_DELAY_MS);
    }
    this.#show();
    advanceQueue();
  }

  /** Shows either the still or the frame. */
  #show() {
    const live = this.#live;
    const hasStill = this.#hasStill();
    const isReady = live !== undefined && (!hasStill || Boolean(live.hasRun && live.isDrawn));
    const focused = this.#element.querySelector(':focus:not(iframe)');
    // The still waits for a reader whose keyboard is on its link. The next Tab leads into the frame.
    const isShown = isReady && !focused?.matches(':focus-visible');
    if (live) {
      live.frame.inert = !isReady;
      // A frame with `visibility: hidden` would never be painted.
      Object.assign(live.frame.style, { opacity: isShown ? '' : '0', pointerEvents: isShown ? '' : 'none' });
      if (isShown && focused) live.frame.focus({ preventScroll: true });
    }
    if (isShown && live.isPressed) {
      live.isPressed = false;
      // A frame that is closed meanwhile has nothing left to play.
      this.#frames.play().catch(() => {});
    }
    this.#still.classList.toggle('pressed', Boolean(live?.isPressed));
    this.#still.classList.toggle('covered', isShown);
    this.#still.classList.toggle('printed', hasStill);
  }
};
