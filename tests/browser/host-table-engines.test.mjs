// The journey of the table of hosts, in Firefox and WebKitGTK.

import { test } from 'node:test';
import { By } from 'selenium-webdriver';
import { close, theFirefox } from './firefox.mjs';
import { HOSTS, driverOf, journey } from './host-table.mjs';
import { withWebKit } from './webkit.mjs';

test('Firefox', async (t) => {
  t.after(close);
  const page = await (await theFirefox()).newPage();
  await page.setViewport({ width: 1280, height: 800 });
  for (const [name, host] of Object.entries(HOSTS)) await t.test(name, () => journey(host, driverOf(page)));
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
  // WebKit compiles a streamed module despite this policy, so there the whole journey must work.
  const lenient = 'a policy without WebAssembly';
  const hosts = { ...HOSTS, [lenient]: { policy: HOSTS[lenient].policy } };
  for (const [name, host] of Object.entries(hosts)) await t.test(name, () => withWebKit((browser) => journey(host, webDriverOf(browser))));
});
