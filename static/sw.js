// Keeps this build's own files after the first visit, so that the page opens without a network.
//
// The page itself is asked for first, so that a new release arrives; its files lie in
// a folder named after their content, or VERSION tells of it, and come from the cache. A new worker
// takes over when no page of the old release is open, and clears the old files away.
// What is neither on the list nor in such a folder is none of its business: it passes by,
// except for the files of an instructor's lesson that was opened here.

// The build writes these three.
const VERSION = 'none';
const FILES = [];
const LAZY = [];

const OURS = `quorumscope ${registration.scope} `;
const CACHE = OURS + VERSION;
const LASTING = /^[0-9a-f]{16}\//;
/** So many milliseconds a network may keep a visitor waiting who has the page already. */
const PATIENCE = 4000;

const home = registration.scope;
/** Instructors' lessons that were opened here. They outlast a release. */
const LESSONS = `quorumscope-lessons ${home}`;
const LESSON_FILE = /\.(md|markdown|txt|png|jpe?g|gif|webp|svg)$/i;
const KEEP_ALL = `${home}keep-all`;
const kept = new Set(FILES.map((name) => new URL(name, home).href));

addEventListener('install', (event) => event.waitUntil(keep()));
addEventListener('activate', (event) => event.waitUntil(clear()));

addEventListener('message', (event) => event.waitUntil(answer(event.data, event.source)));

addEventListener('fetch', (event) => {
  const { method, mode, url } = event.request;
  if (method !== 'GET') return;
  const place = url.split(/[?#]/)[0];
  if (mode === 'navigate' && (place === home || place === `${home}index.html`)) event.respondWith(page(event.request));
  else if (mode !== 'navigate' && (kept.has(place) || LASTING.test(place.slice(home.length)))) event.respondWith(file(event, place));
  else if (mode !== 'navigate' && isLessonFile(place)) event.respondWith(lessonFile(event.request, place));
});

async function keep() {
  const cache = await caches.open(CACHE);
  // What the page has just loaded under a lasting name is not loaded again.
  const request = (name) => new Request(new URL(name, home), { cache: LASTING.test(name) ? 'default' : 'no-cache' });
  await cache.addAll(FILES.map(request));
  if (await caches.match(KEEP_ALL)) await keepAll(cache, () => {});
}

async function answer(request, client) {
  const cache = await caches.open(CACHE);
  const report = async (state) => {
    const have = new Set((await cache.keys()).map(({ url }) => url));
    const bytes = (files) => files.reduce((sum, [, size]) => sum + size, 0);
    client.postMessage({ state, total: bytes(LAZY), missing: bytes(LAZY.filter(([name]) => !have.has(home + name))) });
  };
  if (request?.lesson) return keepLesson(cache, request);
  if (request !== 'keep-all') return report('idle');
  try {
    await keepAll(cache, () => report('saving'));
    await clients.claim().catch(() => {});
    await report('idle');
  } catch {
    await report('failed');
  }
}

async function keepAll(cache, progress) {
  const filesAtOnce = 24;
  for (let first = 0; first < LAZY.length; first += filesAtOnce) {
    await progress();
    const urls = LAZY.slice(first, first + filesAtOnce).map(([name]) => home + name);
    await Promise.all(urls.map(async (url) => (await cache.match(url)) ?? cache.add(url)));
  }
  await cache.put(KEEP_ALL, new Response());
}

function isLessonFile(url) {
  return url.startsWith(home) && LESSON_FILE.test(url);
}

/** Caches the files of a lesson, and those parts of this release that the page has loaded for it. */
async function keepLesson(cache, { lesson, parts }) {
  const loaded = LAZY.map(([name]) => home + name).filter((url) => parts.includes(url));
  await Promise.allSettled(loaded.map(async (url) => (await cache.match(url)) ?? cache.add(url)));
  const files = lesson.map((name) => new URL(name, home).href).filter(isLessonFile);
  if (files.length === 0) return;
  const lessons = await caches.open(LESSONS);
  await Promise.allSettled(files.map((url) => lessons.add(new Request(url, { cache: 'no-cache' }))));
}

/** An instructor may have edited the file, so its copy is used only when the network fails or is slow. */
async function lessonFile(request, place) {
  const copy = await caches.match(place, { cacheName: LESSONS });
  if (!copy) return fetch(request);
  try {
    const response = await inTime(fetch(request, { cache: 'no-cache' }));
    if (response.status === 404) await (await caches.open(LESSONS)).delete(place);
    return response.status >= 500 ? copy : response;
  } catch {
    return copy;
  }
}

async function clear() {
  const old = (await caches.keys()).filter((name) => name.startsWith(OURS) && name !== CACHE);
  const cache = await caches.open(CACHE);
  const takeOver = async ([name]) => {
    const copy = LASTING.test(name) && await caches.match(home + name);
    if (copy) await cache.put(home + name, copy);
  };
  if (old.length > 0) await Promise.allSettled(LAZY.map(takeOver));
  await Promise.all(old.map((name) => caches.delete(name)));
}

async function page(request) {
  const stored = await caches.match(`${home}index.html`, { cacheName: CACHE });
  if (!stored) return fetch(request);
  const copy = stored.redirected ? new Response(stored.body, stored) : stored;
  try {
    const response = await inTime(fetch(request));
    return response.ok || response.type === 'opaqueredirect' ? response : copy;
  } catch {
    return copy;
  }
}

/** Rejects unless the whole body arrives in time. A late download goes on, into the browser's cache. */
function inTime(download) {
  return new Promise((resolve, reject) => {
    setTimeout(reject, PATIENCE);
    download.then((response) => response.clone().arrayBuffer().then(() => resolve(response))).catch(reject);
  });
}

async function file(event, place) {
  // Opened first: what comes after this release was cleared away does not bring its cache back.
  const cache = await caches.open(CACHE);
  const copy = await cache.match(place);
  if (copy) return copy;
  const response = await fetch(event.request);
  const isHomePage = /html/.test(response.headers.get('content-type'));
  // A system that was asked for once is there without a network from then on.
  if (response.ok && !isHomePage && !kept.has(place)) event.waitUntil(cache.put(place, response.clone()));
  return response;
}
