// Waits for the page's idle signal, and makes Playwright's actions wait for it.

/** @import { Frame, Page } from 'playwright-core' */
/** @typedef {'idle' | 'loading' | 'updating'} Activity */

/** The same as Playwright's limit for an action. */
const TIMEOUT_MS = 30_000;

const ELEMENT_ACTIONS = [
  'check', 'click', 'dblclick', 'dispatchEvent', 'fill', 'focus', 'hover', 'press', 'selectOption',
  'setChecked', 'setInputFiles', 'tap', 'type', 'uncheck',
];
const LOCATOR_ACTIONS = [...ELEMENT_ACTIONS, 'blur', 'clear', 'dragTo', 'pressSequentially'];
const PAGE_ACTIONS = [...ELEMENT_ACTIONS, 'emulateMedia', 'goBack', 'goForward', 'goto', 'reload', 'setViewportSize'];

/** @type {WeakMap<Page, Set<unknown>>} The requests that a page's route handlers hold back. */
const held = new WeakMap();
/** @type {WeakSet<Page>} The pages whose actions wait. */
const waiting = new WeakSet();
let locatorsWait = false;

/**
 * Runs in the browser: reads the signal in the next animation frame.
 * @returns {Promise<Activity>}
 */
async function readActivity() {
  await new Promise(requestAnimationFrame);
  if (!globalThis.quorumscopeActivity) {
    // The signal arrives with the player. A host page, a poster or a failed start has none.
    const starts = document.querySelector('.side[aria-busy=true]') && !document.querySelector('html.waits, dialog.fatal');
    return starts || document.readyState === 'loading' ? 'loading' : 'idle';
  }
  // A program that has crashed does not answer.
  const hasCrashed = () => document.querySelector('dialog.fatal[data-ended]');
  if (hasCrashed()) return 'idle';
  let timer;
  const crash = new Promise((resolve) => { timer = setInterval(() => hasCrashed() && resolve('idle'), 100); });
  return Promise.race([globalThis.quorumscopeActivity(), crash]).finally(() => clearInterval(timer));
}

/**
 * Whether a frame is in the viewport. The browser gives the others no animation frames.
 * @param {Frame} frame
 * @returns {Promise<boolean>}
 */
async function isOnScreen(frame) {
  if (!frame.parentFrame()) return true;
  if (!frame.url() || !await isOnScreen(frame.parentFrame())) return false;
  const element = await frame.frameElement();
  return element.evaluate((iframe) => new Promise((resolve) => {
    new IntersectionObserver(([{ intersectionRect }], observer) => {
      observer.disconnect();
      resolve(intersectionRect.width * intersectionRect.height > 0);
    }).observe(iframe);
  })).finally(() => element.dispose());
}

/** @type {(frame: Frame) => Promise<Activity>} */
async function activityOf(frame) {
  try {
    return await isOnScreen(frame) ? await frame.evaluate(readActivity) : 'idle';
  } catch (error) {
    if (frame.isDetached() || frame.page().isClosed()) return 'idle';
    if (/context was destroyed|navigat|detached/.test(error.message)) return 'updating';
    throw error;
  }
}

/**
 * Waits until nothing is loading and the DOM shows the state, in a page and its visible frames.
 * While the test holds back a request, it waits only for the DOM.
 * @param {Page} page
 * @param {number} timeout in milliseconds
 */
export async function idle(page, timeout = TIMEOUT_MS) {
  const error = new Error('the page did not become idle', { cause: 'no answer' });
  let timer;
  const expired = new Promise((_, reject) => { timer = setTimeout(reject, timeout, error); });
  try {
    // Twice in a row: an effect or a resize observer may start more work after one reading.
    for (let streak = 0; streak < 2;) {
      const all = await Promise.race([Promise.all(page.frames().map(activityOf)), expired]);
      const busy = all.find((activity) => activity === 'updating' || (activity === 'loading' && !held.get(page)?.size));
      error.cause = busy ?? 'no answer';
      streak = busy ? 0 : streak + 1;
    }
  } finally {
    clearTimeout(timer);
  }
}

/**
 * Performs actions without waiting after them, to test what happens while the page is busy.
 * @param {Page} page
 * @param {() => Promise<unknown>} actions
 */
export async function withoutWaiting(page, actions) {
  const waited = waiting.delete(page);
  try {
    await actions();
  } finally {
    if (waited) waiting.add(page);
  }
}

/**
 * Makes methods wait for their page before they return.
 * @param {object} target
 * @param {string[]} methods
 * @param {(receiver: any) => Page} pageOf
 */
function waitAfter(target, methods, pageOf) {
  for (const method of methods) {
    const action = target[method];
    target[method] = async function (...args) {
      const result = await action.apply(this, args);
      if (waiting.has(pageOf(this))) await idle(pageOf(this));
      return result;
    };
  }
}

/**
 * Counts a request as held back until its route handler has finished.
 * @param {Page} page
 */
function trackRoutes(page) {
  const [requests, addRoute] = [new Set(), page.route.bind(page)];
  held.set(page, requests);
  page.route = (url, handler, options) => addRoute(url, async (route, request) => {
    requests.add(request);
    try {
      await handler(route, request);
    } finally {
      requests.delete(request);
    }
  }, options);
}

/** @param {Page} page */
function instrument(page) {
  waiting.add(page);
  trackRoutes(page);
  waitAfter(page, PAGE_ACTIONS, () => page);
  waitAfter(page.keyboard, ['down', 'insertText', 'press', 'type', 'up'], () => page);
  waitAfter(page.mouse, ['click', 'dblclick', 'down', 'move', 'up', 'wheel'], () => page);
  waitAfter(page.touchscreen, ['tap'], () => page);
  // Playwright does not export the class of locators.
  if (!locatorsWait) waitAfter(Object.getPrototypeOf(page.locator('html')), LOCATOR_ACTIONS, (locator) => locator.page());
  locatorsWait = true;
}

/**
 * Makes every action in a page, and in later pages of its context, wait until that page is idle.
 * @param {Page} page
 */
export function waitAfterActions(page) {
  instrument(page);
  page.context().on('page', instrument);
}
