// A clock for the page that does not depend on the speed of the machine.

/** Runs in the page: holds back its animation frames, until `step` grants one or `release` all. */
export function holdFrames() {
  const [request, cancel, held] = [requestAnimationFrame, cancelAnimationFrame, new Map()];
  let [id, wall] = [1e9, performance.now()];
  globalThis.requestAnimationFrame = (callback) => held.set(++id, callback) && id;
  globalThis.cancelAnimationFrame = (it) => held.delete(it) || cancel(it);
  // The clock advances as at 60 Hz, so the page shows the same instants however slow it is.
  const grant = () => new Promise((done) => request(() => {
    const callbacks = [...held.values()];
    held.clear();
    if (callbacks.length) wall += 1000 / 60;
    for (const callback of callbacks) callback(wall);
    setTimeout(done, 0, callbacks.length > 0);
  }));
  // After a long render, the page asks for its frame late.
  globalThis.step = async () => {
    for (let tries = 0; tries < 60; tries++) if (await grant()) return;
    throw new Error('the page asks for no frame');
  };
  globalThis.release = () => {
    Object.assign(globalThis, { requestAnimationFrame: request, cancelAnimationFrame: cancel });
    for (const callback of held.values()) request(callback);
  };
}

/**
 * Runs in the page: its frames go on, but their time stands still, so playback does not advance.
 * @returns {() => void} What lets the time run again.
 */
export function holdClock() {
  const request = requestAnimationFrame;
  const wall = performance.now();
  globalThis.requestAnimationFrame = (callback) => request(() => callback(wall));
  return () => { globalThis.requestAnimationFrame = request; };
}
