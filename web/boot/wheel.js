// Leaves the wheel to the page around a frame, unless the visitor means the picture under the pointer.

/** A canvas gets the wheel only with Ctrl or Command, or from a click on it until the pointer leaves it. */
export function yieldWheel() {
  /** @type {EventTarget | null} */
  let clicked = null;
  addEventListener('pointerdown', ({ target }) => { clicked = target; }, true);
  addEventListener('pointerout', () => { clicked = null; }, true);
  addEventListener('wheel', (event) => {
    const isMeant = event.ctrlKey || event.metaKey || event.target === clicked;
    if (event.target instanceof HTMLCanvasElement && !isMeant) event.stopPropagation();
  }, { capture: true, passive: true });
}
