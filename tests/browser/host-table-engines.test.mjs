// The journey of the table of hosts, in Firefox and WebKitGTK.

import { test } from 'node:test';
import { By } from 'selenium-webdriver';
import { close, theFirefox } from './firefox.mjs';
import { HOSTS, driverOf, journey } from './host-table.mjs';
import { withWebKit } from './webkit.mjs';

test('Firefox', async (t) => {
  t.after(close);
  let page;
  const driver = {
    // A new service worker waits until the tabs of the old one are closed.
    async goto(url) {
      await page?.close();
      page = await (await theFirefox()).newPage();
      await page.setViewport({ width: 1280, height: 800 });
      await page.goto(url);
    },
    evaluate: (...call) => driverOf(page).evaluate(...call),
    click: (css) => driverOf(page).click(css),
  };
  for (const [name, host] of Object.entries(HOSTS)) await t.test(name, () => journey(host, driver));
});

function webDriverOf(browser) {
  return {
    async goto(url) {
      await browser.switchTo().defaultContent();
      await browser.get(url);
      for (const frame of await browser.findElements(By.css('iframe'))) await browser.switchTo().frame(frame);
    },
    evaluate: (script, argument = null) => browser.executeScript(script, argument),
    click: (css) => browser.findElement(By.css(css)).click(),
  };
}

test('WebKit', { skip: process.platform !== 'linux' && 'WebKitGTK needs Linux' }, async (t) => {
  // WebKit enforces this policy on some visits only, so the page either starts or gives the notice.
  const lenient = 'a policy without WebAssembly';
  const hosts = { ...HOSTS, [lenient]: { ...HOSTS[lenient], notice: /must allow 'wasm-unsafe-eval'|Servers, n/ } };
  for (const [name, host] of Object.entries(hosts)) await t.test(name, () => withWebKit((browser) => journey(host, webDriverOf(browser))));
});
