// pBFT messages a second in Chromium, compiled as for the page, every promise held: rows of one run,
// to be compared with each other and with `cargo xtask bench` on the same machine.

import { readFile } from 'node:fs/promises';
import { closeAll, theBrowser } from './chromium.mjs';

const MODELS = [
  { model: 'constant', ms: 20 },
  { model: 'uniform', min_ms: 20, max_ms: 60 },
];
const SIZES = [[4, 20_000], [16, 2000], [64, 100], [128, 30], [256, 8], [1000, 1]];

const read = (name) => readFile(new URL(`../wasm/pkg/quorumscope_in_wasm${name}`, import.meta.url), 'base64');

async function load([script, wasm]) {
  globalThis.core = await import(`data:text/javascript;base64,${script}`);
  await globalThis.core.default({ module_or_path: `data:application/wasm;base64,${wasm}` });
}

function measure([document, recorded]) {
  const rates = Array.from({ length: 7 }, () => {
    const start = performance.now();
    const sent = globalThis.core.messages(document, recorded);
    return sent / (performance.now() - start) / 1000;
  });
  return rates.sort((a, b) => a - b)[3];
}

try {
  const page = await (await theBrowser()).newPage();
  await page.evaluate(load, [await read('.js'), await read('_bg.wasm')]);
  console.log('million messages a second, median of 7');
  for (const latency of MODELS) {
    for (const recorded of [false, true]) {
      const row = [`${latency.model}${recorded ? ', recorded' : ''}`.padEnd(18)];
      for (const [nodes, requests] of SIZES) {
        const document = JSON.stringify({ nodes, latency, until_ms: 1e9, workload: { requests, gap_ms: 0 } });
        row.push(`n=${nodes} ${(await page.evaluate(measure, [document, recorded])).toFixed(1)}`);
      }
      console.log(row.join('   '));
    }
  }
} finally {
  await closeAll();
}
