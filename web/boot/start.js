// The order of start-up, and the global `quorumscope`, which `web/src/browser/loader.rs` calls.

import { flag, isFramed, isLesson, parameter } from './address.js';
import { applyAppearance, followTheme } from './appearance.js';
import { build } from './build.js';
import { chapter, previewChapter } from './chapter.js';
import { domReady } from './dom.js';
import { reportFailedStart, watchForCrashes } from './failures.js';
import { announceReady, handOverHost, holdCalls, isFollowed, postEvent, watchCalls } from './host.js';
import { isOutdated, showError, showFatal, translateOffer, watchTouches } from './notices.js';
import { showTitles, waitForClick } from './poster.js';
import { runTitles, systemParts } from './run.js';
import { explainDownload, translateHints, watchBlockedClicks } from './sandbox.js';
import { holdSliders, yieldSliders, yieldWheel } from './scrolling.js';
import { receivedAt, watchForStall } from './stall.js';
import { styleLoader } from './styles.js';
import { typefaceLoader } from './typeface.js';
import { isInSight, watchViewport, whenNear } from './viewport.js';

/** @typedef {(name: string) => Promise<ArrayBuffer>} LoadFile */

/**
 * Where the program and its files come from: a site, or the single file.
 * @typedef {object} Source
 * @property {(systemParts: Promise<string[]>) => Promise<unknown>} run starts the program, and gives its exports
 * @property {LoadFile} loadFile reads one of the build's files
 * @property {() => Promise<unknown>} loadWorker gives the module for jobs and exports, ready for calls
 * @property {() => Promise<boolean>} [loadEngine] sets `quorumscope.engine`; false if the build has none
 * @property {() => Promise<void>} [loadPolyfills] sets `quorumscope.polyfills`
 * @property {() => Promise<unknown>} [loadEditor] gives the code editor's module
 */

/** A frame that waits announces `ready` after about the time of a start, so that the host's scripts listen by then. */
const READY_DELAY_MS = 1000;

export const quorumscope = {
  ...build,
  chapter,
  /** @type {WebAssembly.Module | undefined} The JavaScript engine of the system `own`. */
  engine: undefined,
  /** @type {string | undefined} The modules of Node.js for its programs. */
  polyfills: undefined,
  explainDownload,
  handOverHost,
  initialAddress: location.href,
  isOutdated,
  isSuspended: () => !isInSight() && !isFollowed(),
  postEvent,
  receivedAt,
  showError,
  showFatal,
  translateHints,
  translateOffer,
};

/** @param {Source} source */
export async function start({ run, ...files }) {
  const loadStyle = styleLoader(files.loadFile);
  const loadTypeface = typefaceLoader(files.loadFile);
  Object.assign(globalThis, { quorumscope: Object.assign(quorumscope, files, { loadStyle, loadTypeface }) });
  try {
    watchForCrashes();
    applyAppearance();
    followTheme();
    holdSliders();
    if (isFramed) {
      watchViewport(() => dispatchEvent(new Event('QuorumscopeSightChanged')));
      watchCalls();
      watchTouches();
      watchBlockedClicks();
      yieldWheel();
      yieldSliders();
    }
    if (isFramed || flag('runonclick')) runTitles(files.loadFile).then(showTitles);
    await whenWanted();
    watchForStall();
    // The text has the line before the program.
    await previewChapter(files.loadFile, loadStyle);
    // A lesson is read while the program loads, so its lines should find their places early.
    if (isLesson) loadTypeface();
    const wasm = await run(systemParts(files.loadFile));
    // Any earlier, the typeface would take bandwidth from the first picture.
    loadTypeface();
    dispatchEvent(new CustomEvent('QuorumscopeStarted', { detail: { wasm } }));
  } catch (error) {
    await domReady;
    reportFailedStart(error);
  }
}

/** Resolves when the program should load. A page may hold dozens of frames. */
async function whenWanted() {
  if (flag('runonclick')) {
    await waitForClick();
  } else if (isFramed) {
    // A presentation needs `ready` at once, to tell this page from the browser's error page.
    const isPresented = parameter('present') !== undefined;
    if (isPresented) announceReady();
    // A host page may wait for `ready` before it shows or calls the frame.
    const timer = isPresented ? 0 : setTimeout(announceReady, READY_DELAY_MS);
    await Promise.race([whenNear(), holdCalls()]);
    clearTimeout(timer);
  }
}
