// Leaves scrolling to the page around a frame, unless the visitor means what is under the pointer,
// and keeps the sliders under it.

/** A shorter movement, in pixels, has no direction. */
const SLOP = 8;

/** A canvas gets the wheel only with Ctrl or Command, or from a click on it until the pointer leaves it. */
export function yieldWheel() {
  /** @type {PointerEvent | undefined} */
  let click;
  addEventListener('pointerdown', (event) => { click = event; }, true);
  addEventListener('pointerout', () => { click = undefined; }, true);
  addEventListener('blur', () => { click = undefined; });
  addEventListener('wheel', (event) => {
    // Chromium may send no `pointerout` when the pointer leaves the frame, so also see whether the page has scrolled.
    const isClicked = click?.target === event.target && !hasFrameMoved(click, event);
    if (event.target instanceof HTMLCanvasElement && !(isClicked || event.ctrlKey || event.metaKey)) event.stopPropagation();
  }, { capture: true, passive: true });
}

/** A slider jumps to a finger at once. Its input is held back until the finger taps or moves sideways. */
export function yieldSliders() {
  addEventListener('pointerdown', ({ target: slider, pointerType, clientX, clientY }) => {
    if (pointerType !== 'touch' || !(slider instanceof HTMLInputElement) || slider.type !== 'range') return;
    const undecided = new AbortController();
    const options = { capture: true, signal: undecided.signal };
    const before = slider.value;
    /** @type {string | undefined} */
    let held;
    const accept = () => {
      undecided.abort();
      if (held === undefined) return;
      slider.value = held;
      slider.dispatchEvent(new InputEvent('input', { bubbles: true }));
    };
    addEventListener('input', (event) => {
      event.stopPropagation();
      held = slider.value;
    }, options);
    addEventListener('pointermove', (event) => {
      if (Math.abs(event.clientX - clientX) > Math.max(SLOP, Math.abs(event.clientY - clientY))) accept();
    }, options);
    addEventListener('pointerup', accept, options);
    addEventListener('pointercancel', () => {
      undecided.abort();
      slider.value = before;
    }, options);
  }, true);
}

/** A setting can replace the introduction above it, which keeps its height until the pointer leaves the settings. */
export function holdSliders() {
  addEventListener('pointerdown', ({ target }) => {
    const settings = target instanceof Element ? target.closest('.introduction + .primary-settings') : null;
    const above = settings?.previousElementSibling;
    if (!(above instanceof HTMLElement)) return;
    const { height } = above.getBoundingClientRect();
    // A paragraph that does not fit wraps out of sight as a whole.
    above.style.cssText = 'flex: none; display: flex; flex-flow: column wrap; column-gap: 100vw; overflow: clip';
    above.style.height = `${height}px`;
    settings?.addEventListener('pointerleave', () => { above.style.cssText = ''; }, { once: true });
  }, true);
}

/**
 * Whether the frame has moved up or down on the screen between two events.
 * @param {MouseEvent} first
 * @param {MouseEvent} second
 */
function hasFrameMoved(first, second) {
  const [onScreen, inFrame] = [second.screenY - first.screenY, second.clientY - first.clientY];
  // The browser's zoom scales only one of the two distances.
  return Math.abs(onScreen - inFrame) > SLOP + Math.abs(onScreen) / 2;
}
