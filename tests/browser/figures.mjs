// What the tests of figures in a host page share: stills, a mock of the page, and what a reader sees.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { theSite } from './chromium.mjs';
import { becomes, openHost } from './harness.mjs';
import { DIST } from './site.mjs';

/** @import { Frame, Locator, Page } from 'playwright-core' */

export const MOCK = readFileSync(new URL('hosts/figure-mock.html', import.meta.url), 'utf8');

/** @type {(height?: number) => string} A still that is white, or black in the dark theme. */
export const still = (height = 400) => [
  `<svg xmlns="http://www.w3.org/2000/svg" id="dark" width="640" height="${height}" viewBox="0 0 640 ${height}">`,
  '<style>:root{fill:#fff}@media(prefers-color-scheme:dark){:root{fill:#000}}:root:target{fill:#000}</style>',
  `<rect width="640" height="${height}"/></svg>`,
].join('');

/** @type {(href: string, attributes?: string) => string} What Markdown makes of a figure's line. */
export const linked = (href, attributes = 'src="/still.svg"') => `<a href="${href}"><img ${attributes} alt="One server fails"></a>`;

/**
 * Opens a host page. It can load `/mock/embed.js`, whose page is a mock, and `/still.svg` and `/twin.svg`.
 * @param {string} body
 * @param {object} [options] those of `openPage`
 */
export async function openWithStills(body, options) {
  const { pages } = await theSite();
  pages.set('/mock/', MOCK).set('/mock/embed.js', readFileSync(join(DIST, 'embed.js')));
  pages.set('/still.svg', still()).set('/twin.svg', still(480));
  return openHost(body, options);
}

/** @type {(host: Page, selector: string) => Promise<Frame>} */
export async function frameOf(host, selector) {
  const frame = await (await host.waitForSelector(`${selector} iframe`, { state: 'attached' })).contentFrame();
  await frame.waitForURL(/figure/);
  return frame;
}

/** @type {(page: Page, selector: string) => Promise<import('playwright-core').FrameLocator>} Scrolls to a figure, and waits until it is live. */
export async function liveFigure(page, selector) {
  const element = page.locator(`${selector} quorumscope-run`);
  await element.evaluate((figure) => figure.scrollIntoView({ block: 'center' }));
  const isShown = (figure) => figure.querySelector('iframe')?.checkVisibility({ opacityProperty: true }) ?? false;
  await becomes(() => element.evaluate(isShown), true, `${selector} is live`);
  return element.frameLocator('iframe');
}

/** @type {(host: Page, selector: string) => Promise<string>} What a reader sees of a figure. */
export const shown = (host, selector) => host.locator(selector).evaluate((figure) => {
  const isSeen = (part) => part.checkVisibility({ opacityProperty: true, visibilityProperty: true });
  return [...figure.querySelectorAll('a, iframe')].filter(isSeen).map((part) => (part.matches('a') ? 'still' : 'live')).join();
});

/** @type {(host: Page, selector: string, wanted: string) => Promise<void>} */
export const shows = (host, selector, wanted) => becomes(() => shown(host, selector), wanted, selector);

/**
 * Runs in a page: whether a screenshot is mostly dark or mostly light.
 * @param {string} png in Base64
 */
export async function themeOfScreenshot(png) {
  const image = Object.assign(new Image(), { src: `data:image/png;base64,${png}` });
  await image.decode();
  const context = new OffscreenCanvas(image.width, image.height).getContext('2d');
  context.drawImage(image, 0, 0);
  const greens = context.getImageData(0, 0, image.width, image.height).data.filter((_, index) => index % 4 === 1);
  const share = greens.filter((green) => green < 128).length / greens.length;
  if (share > 0.8) return 'dark';
  return share < 0.2 ? 'light' : 'mixed';
}

/** @type {(part: Locator, theme: string, what?: string) => Promise<void>} Fails unless a part is painted in a theme. */
export const looks = (part, theme, what) => becomes(async () => (
  part.page().evaluate(themeOfScreenshot, (await part.screenshot()).toString('base64'))
), theme, what);
