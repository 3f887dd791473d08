// Keeps the files of this build that were used, so that they open again without a network.
//
// The page itself and the scripts beside it are asked for first, so that a new release arrives. Its other
// files lie in a folder named after their content, or VERSION tells of it, and come from the cache. A new worker
// takes over when a page of its release asks for that, or when no page of the old release is open.
// The old files are cleared away once no other page can need them.
// What is neither on the list nor in such a folder is none of its business: it passes by,
// except for the files of an instructor's lesson that was opened here.

// The build writes these three.
const VERSION = 'none';
const LAZY = [];
const NEEDS = {};

// Pages read this line as JSON, also those of earlier releases.
const FILES = ["index.html"];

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
const names = LAZY.map(([name]) => name);
const kept = new Set([...FILES, ...names].map((name) => home + name));

addEventListener('install', (event) => event.waitUntil(keep()));
addEventListener('activate', (event) => event.waitUntil(clearIfAlone().then(() => clients.claim())));

addEventListener('message', (event) => event.waitUntil(answer(event.data, event.source)));

addEventListener('fetch', (event) => {
  const { method, mode, url } = event.request;
  if (method !== 'GET') return;
  const place = url.split(/[?#]/)[0];
  const pageFile = place.endsWith('/') ? `${place}index.html` : place;
  if (mode === 'navigate' && isPage(pageFile) && kept.has(pageFile)) event.respondWith(page(event.request, pageFile));
  else if (mode !== 'navigate' && kept.has(place) && isLooseScript(place)) event.respondWith(looseScript(event.request, place));
  else if (mode !== 'navigate' && (kept.has(place) || LASTING.test(place.slice(home.length)))) event.respondWith(file(event, place));
  else if (mode !== 'navigate' && isLessonFile(place)) event.respondWith(lessonFile(event.request, place));
});

/** If a download fails, so does the installation, and the earlier release stays with its files. */
async function keep() {
  // A site that Trunk has built lists no files.
  if (names.length === 0) return;
  const cache = await caches.open(CACHE);
  await cache.addAll(FILES.map((name) => new Request(home + name, { cache: 'no-cache' })));
  if (await caches.match(KEEP_ALL)) await keepAll(cache);
  else await saveEach(cache, ['icon.svg', 'manifest.json', ...await usedEarlier()]);
}

async function earlierCaches() {
  return (await caches.keys()).filter((name) => name.startsWith(OURS) && name !== CACHE);
}

/** This release's files for what earlier ones have saved. Each build numbers its shared files anew. */
async function usedEarlier() {
  const requests = await Promise.all((await earlierCaches()).map(async (name) => (await caches.open(name)).keys()));
  const files = requests.flat().map(({ url }) => url.split('/').pop()).filter((file) => !file.startsWith('shared_') && !isPage(`/${file}`));
  const pages = names.filter((name) => isPage(name) && requests.flat().some(({ url }) => url === home + name));
  return [...pages, ...pathsOf(files.flatMap((file) => NEEDS[partOf(file)] ?? file))];
}

/** @param {string} path */
function partOf(path) {
  return /split_(\w+)\.wasm$/.exec(path)?.[1] ?? '';
}

/** @param {string[]} files names without their folder */
function pathsOf(files) {
  return names.filter((name) => files.includes(name.split('/').pop()));
}

/**
 * A run that was reached by clicks needs two small parts more to open by its address: the parser of
 * addresses, and the first part of its system. Most of their files are shared, and saved already.
 * @param {string} path a file that was used
 */
function startUpFiles(path) {
  const part = partOf(path);
  // A figure that opens without a network must also answer its controls.
  if (part === 'figure' && !navigator.connection?.saveData) return pathsOf(['editing', 'replays', 'conflicts'].flatMap((name) => NEEDS[name] ?? []));
  const files = NEEDS[part === 'links' ? 'reading' : /^whole_(\w+)/.exec(part)?.[1]];
  return files ? pathsOf(files.filter((file) => !NEEDS[part]?.includes(file))) : [];
}

/**
 * The page itself, or the primer in one language.
 * @param {string} path
 */
function isPage(path) {
  return path.endsWith('/index.html');
}

/**
 * Some hosts answer for a missing file with their home page.
 * @param {Response} response
 */
function isFile(response) {
  return response.ok && !/html/.test(response.headers.get('content-type'));
}

/**
 * Saves a file. One with a lasting name is not downloaded again if any cache has it.
 * @param {Cache} cache
 * @param {string} name
 */
async function save(cache, name) {
  const url = home + name;
  if (await cache.match(url)) return;
  const copy = LASTING.test(name) && (await caches.match(url) ?? await fetch(url, { cache: 'force-cache' }));
  const response = copy && isFile(copy) ? copy : await fetch(url, { cache: 'no-cache' });
  if (!(isPage(name) ? response.ok : isFile(response))) throw new Error(`${name} is missing`);
  await cache.put(url, response);
}

/**
 * @param {Cache} cache
 * @param {string[]} files
 * @param {() => Promise<void>} [progress]
 */
async function saveEach(cache, files, progress) {
  const filesAtOnce = 24;
  for (let first = 0; first < files.length; first += filesAtOnce) {
    await progress?.();
    await Promise.all(files.slice(first, first + filesAtOnce).map((name) => save(cache, name)));
  }
}

async function answer(request, client) {
  const cache = await caches.open(CACHE);
  const report = async (state) => {
    const have = new Set((await cache.keys()).map(({ url }) => url));
    const bytes = (files) => files.reduce((sum, [, size]) => sum + size, 0);
    client.postMessage({ state, total: bytes(LAZY), missing: bytes(LAZY.filter(([name]) => !have.has(home + name))) });
  };
  if (request?.folder && names.some((name) => name.startsWith(request.folder))) await takeOver();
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
  await saveEach(cache, names, progress);
  await cache.put(KEEP_ALL, new Response());
}

function isLessonFile(url) {
  return url.startsWith(home) && LESSON_FILE.test(url);
}

/** Caches the files of a lesson, and those parts of this release that the page has loaded for it. */
async function keepLesson(cache, { lesson, parts }) {
  const loaded = names.filter((name) => parts.includes(home + name));
  await Promise.allSettled([...new Set([...loaded, ...loaded.flatMap(startUpFiles)])].map((name) => save(cache, name)));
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

/** A page of this release is open. Until the worker is active, the earlier release keeps its files. */
async function takeOver() {
  if (registration.installing || registration.waiting) void skipWaiting();
  else await clearIfAlone();
}

/** Any further page may be of an earlier release. */
async function clearIfAlone() {
  const pages = await clients.matchAll({ includeUncontrolled: true });
  if (pages.filter(({ url }) => url.startsWith(home)).length <= 1) await clear();
}

async function clear() {
  const old = await earlierCaches();
  const cache = await caches.open(CACHE);
  const inherit = async ([name]) => {
    const copy = LASTING.test(name) && await caches.match(home + name);
    if (copy) await cache.put(home + name, copy);
  };
  if (old.length > 0) await Promise.allSettled(LAZY.map(inherit));
  await Promise.all(old.map((name) => caches.delete(name)));
}

async function page(request, pageFile) {
  const stored = await caches.match(pageFile, { cacheName: CACHE });
  if (!stored) return fetch(request);
  const copy = stored.redirected ? new Response(stored.body, stored) : stored;
  try {
    const response = await inTime(fetch(request));
    return response.ok || response.type === 'opaqueredirect' ? response : copy;
  } catch {
    return copy;
  }
}

/**
 * A script whose address is the same in every release, such as `embed.js`.
 * @param {string} url
 */
function isLooseScript(url) {
  return url.endsWith('.js') && !LASTING.test(url.slice(home.length));
}

/**
 * The page that loads such a script may be of a newer release than this worker, so the saved copy is
 * used only when the network fails or is slow.
 * @param {Request} request
 * @param {string} place
 */
async function looseScript(request, place) {
  const copy = await caches.match(place, { cacheName: CACHE });
  const download = fetch(request, { cache: 'no-cache' });
  if (!copy) return download;
  try {
    const response = await inTime(download);
    return isFile(response) ? response : copy;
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
  // A page of an earlier release may still be open.
  const earlier = !kept.has(place) && await caches.match(place);
  if (earlier) return earlier;
  const response = await fetch(event.request);
  // A system that was asked for once is there without a network from then on.
  if (isFile(response) && LASTING.test(place.slice(home.length))) {
    event.waitUntil(Promise.allSettled([cache.put(place, response.clone()), saveEach(cache, startUpFiles(place))]));
  }
  return response;
}
