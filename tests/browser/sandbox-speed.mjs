// Measures the user's code in Chromium, with the page's own module and engine.

import assert from 'node:assert/strict';
import { closeAll, newPage } from './chromium.mjs';

const STEPS = 10_000;
const RELAY = `const node = require("quorumscope");
const pass = (hops) => node.send(node.peers[hops % 2], { type: "token", hops });
node.on("token", ({ body }) => { if (body.hops < ${STEPS}) pass(body.hops + 1); });
node.on("echo", (msg) => node.reply(msg, { echo: msg.body.echo }));
if (node.id === "n0") pass(1);`;

/** Runs in the page: the median milliseconds of seven runs, and the metrics of the last. */
async function measure(scenario) {
  await globalThis.quorumscope.loadEngine();
  const files = await globalThis.quorumscope.loadWorker();
  let writing;
  const times = Array.from({ length: 7 }, (_, run) => {
    const start = performance.now();
    // Each run has its own program, so that none reuses recorded steps.
    const document = JSON.stringify({ protocol: 'own', ...scenario, code: `${scenario.code} // ${run}` });
    writing?.free();
    writing = files.begin(document, 'metrics-json', 0, 1e12);
    while (!writing.go_on(100));
    return performance.now() - start;
  });
  return { ms: times.sort((a, b) => a - b)[3], metrics: JSON.parse(await writing.file().text()) };
}

try {
  const page = await newPage({ path: '?autoplay=0' });
  const relay = await page.evaluate(measure, { code: RELAY, latency: { model: 'constant', ms: 1 }, until_ms: STEPS + 10 });
  assert.equal(relay.metrics.delivered.token, STEPS);
  console.log(`own: ${Math.round(STEPS / relay.ms * 1000)} steps a second (aim: 10,000), median of 7`);
  const loop = await page.evaluate(measure, { code: 'for (;;);', cast: { servers: 1 }, until_ms: 10 });
  console.log(`own: an endless loop ends after ${Math.round(loop.ms)} ms (aim: 200)`);
} finally {
  await closeAll();
}
