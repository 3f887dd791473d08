// Serves dist/ below a sub-path on a free port: what works here works on any static host.

import { readFileSync, statSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import { extname, join, normalize, resolve, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { gzipSync } from 'node:zlib';

export const DIST = resolve(process.env.QUORUMSCOPE_PAGE ?? fileURLToPath(new URL('../../dist', import.meta.url)));
const BELOW = '/some/where/';

export const TYPES = {
  '.bin': 'application/octet-stream',
  '.css': 'text/css',
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript',
  '.json': 'application/json',
  '.png': 'image/png',
  '.svg': 'image/svg+xml',
  '.txt': 'text/plain',
  '.wasm': 'application/wasm',
  '.webp': 'image/webp',
  '.woff2': 'font/woff2',
  '.webmanifest': 'application/manifest+json',
};

/**
 * Starts the server; `pages` are further documents by name, such as hosts that embed the page.
 * Where the time of a visit is measured, files go `packed`, as from most hosts.
 */
export async function serveSite({ pages = new Map(), packed = false, folder = DIST } = {}) {
  const server = createServer((request, response) => answer(request, response, pages, packed, folder));
  await new Promise((resolve, reject) => {
    server.once('error', reject);
    server.listen(0, '127.0.0.1', resolve);
  });
  const { port } = server.address();
  return {
    origin: `http://127.0.0.1:${port}`,
    /** The same server under another name: to a browser, somebody else's. */
    foreign: `http://localhost:${port}`,
    below: BELOW,
    pages,
    close: () => new Promise((resolve) => server.close(resolve).closeAllConnections()),
  };
}

async function answer(request, response, pages, packed, folder) {
  const { pathname } = new URL(request.url, 'http://site');
  if (typeof pages.get(pathname) === 'function') return pages.get(pathname)(response);
  if (pages.has(pathname)) {
    const isolated = pathname === '/isolated' && { 'cross-origin-opener-policy': 'same-origin', 'cross-origin-embedder-policy': 'require-corp' };
    response.writeHead(200, { 'content-type': TYPES[extname(pathname)] ?? TYPES['.html'], ...isolated }).end(pages.get(pathname));
    return;
  }
  const file = find(pathname, folder);
  if (!file) {
    response.writeHead(404, { 'content-type': 'text/plain' }).end('no such file');
    return;
  }
  const type = TYPES[extname(file)] ?? 'application/octet-stream';
  response.writeHead(200, {
    'content-type': type,
    'cache-control': 'no-store',
    // A sandboxed frame has no origin; like most static hosts, let anyone read.
    'access-control-allow-origin': '*',
    ...(packed && { 'content-encoding': 'gzip' }),
    // Pages that are isolated themselves may frame it.
    'cross-origin-resource-policy': 'cross-origin',
    'cross-origin-embedder-policy': 'require-corp',
  });
  if (packed) response.end(await gzipped(file));
  else response.end(readFileSync(file));
}

const known = new Map();

/** A file as it goes over the line; packing it takes no time of a second visit. */
async function gzipped(file) {
  if (!known.has(file)) known.set(file, gzipSync(await readFile(file), { level: 9 }));
  return known.get(file);
}

function find(pathname, folder) {
  if (!pathname.startsWith(BELOW)) return null;
  const name = decodeURIComponent(pathname.slice(BELOW.length)).replace(/(^|\/)$/, '$1index.html');
  const file = normalize(join(folder, name));
  if (!file.startsWith(folder + sep)) return null;
  const found = statSync(file, { throwIfNoEntry: false });
  return found?.isFile() ? file : null;
}
