// A first visit on a slow phone, for the benchmarks of arrival.

import { newPage } from './chromium.mjs';

const SLOW_4G = { offline: false, latency: 150, downloadThroughput: 1.6e6 / 8, uploadThroughput: 0.75e6 / 8 };
const SLOWER = 4;

/**
 * Opens a blank page with an empty cache, a slow 4G line, and a processor that is four times slower.
 * @returns {Promise<import('playwright-core').Page>}
 */
export async function slowPhone() {
  const page = await newPage({ width: 390, height: 844, touch: true, url: 'about:blank', started: false });
  const client = await page.context().newCDPSession(page);
  await client.send('Network.enable');
  await client.send('Network.emulateNetworkConditions', SLOW_4G);
  await client.send('Emulation.setCPUThrottlingRate', { rate: SLOWER });
  return page;
}
