// The entry point of the single file, which holds the program as text; see `xtask/release/src/single.rs`.

/* global page_module, worker_module */

import { domReady } from './dom.js';
import { decodeBase64, inflate } from './inflate.js';
import { start } from './start.js';

/** @param {string} name */
async function loadFile(name) {
  await domReady;
  const text = document.getElementById(name)?.textContent;
  if (!text) throw new Error(`${name} is not in this file`);
  return inflate(decodeBase64(text));
}

async function run() {
  const bytes = await loadFile('page-wasm');
  return page_module({ module_or_path: bytes });
}

async function loadWorker() {
  await worker_module({ module_or_path: await loadFile('worker-wasm') });
  return worker_module;
}

start({ run, loadFile, loadWorker });
