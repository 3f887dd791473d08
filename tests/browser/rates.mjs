// Times sweeps, searches, the map of the bound and the table of failure models. It needs a page from `cargo xtask build`, and an idle machine.

import { closeAll, newPage } from './chromium.mjs';
import { command } from './controls.mjs';

/**
 * The seconds from opening a link until its sweep of 20 values and 20 seeds is complete.
 * @param {string} system
 */
async function sweep(system) {
  const began = performance.now();
  const page = await newPage({ path: `?protocol=${system}&vary=workload.gap_ms=20..400:20&seeds=20`, calm: true });
  await page.locator('.sweep-progress[data-state=done]').waitFor();
  const seconds = (performance.now() - began) / 1000;
  await page.context().close();
  return seconds.toFixed(1);
}

/**
 * The runs per second of a search of ten seconds.
 * @param {string} system
 * @param {boolean} hasWorkers
 */
async function search(system, hasWorkers) {
  const page = await newPage({ path: `?protocol=${system}`, calm: true });
  if (!hasWorkers) await page.evaluate('globalThis.Worker = undefined');
  await command(page, 'Break a rule');
  await page.getByRole('tab', { name: 'Search for a failure' }).click();
  await page.getByLabel('Rule to remove').selectOption('none');
  await page.getByRole('button', { name: 'Start the search' }).click();
  const told = await page.locator('.finder-status', { hasText: /none in/i }).innerText();
  await page.context().close();
  return Math.round(Number(told.replace(/\D/g, '')) / 10);
}

/**
 * The seconds from the command until the map of the bound is complete.
 * @param {string} system
 */
async function map(system) {
  const page = await newPage({ path: `?protocol=${system}&autoplay=0`, calm: true });
  await command(page, 'Which n and f work?');
  const began = performance.now();
  await page.locator('.map-progress[data-state=done]').waitFor({ state: 'attached' });
  const seconds = (performance.now() - began) / 1000;
  await page.context().close();
  return seconds.toFixed(1);
}

/**
 * The seconds from choosing the table of failure models until it is complete, and the longest frame.
 * @param {string} query
 */
async function failures(query) {
  const page = await newPage({ path: `?${query}&autoplay=0`, calm: true });
  await page.locator('#bottom-panel').waitFor();
  await page.evaluate(`globalThis.longest = 0;
    requestAnimationFrame(function frame(now) {
      longest = Math.max(longest, now - (globalThis.last ?? now));
      globalThis.last = now;
      requestAnimationFrame(frame);
    })`);
  const began = performance.now();
  await page.locator('#bottom-panel').selectOption({ label: 'Failure models' });
  await page.locator('.failure-table[aria-busy=false] table').waitFor();
  const seconds = (performance.now() - began) / 1000;
  const longest = Number(await page.evaluate('longest'));
  await page.context().close();
  return `${seconds.toFixed(1)} s, longest frame ${Math.round(longest)} ms`;
}

await sweep('pbft');
for (const query of ['n=4', 'n=16', 'protocol=raft&n=4', 'protocol=raft&n=16']) console.log(`${query}: table of failure models ${await failures(query)}`);
for (const system of ['pbft', 'generals']) console.log(`${system}: map of the bound ${await map(system)} s`);
for (const system of ['pbft', 'raft']) {
  console.log(`${system}: sweep ${await sweep(system)} s; runs per second ${await search(system, true)} with workers, ${await search(system, false)} without`);
}
await closeAll();
