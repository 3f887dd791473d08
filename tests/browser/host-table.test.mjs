// The journey of the table of hosts, in Chromium.

import { after, test } from 'node:test';
import { closeAll, theBrowser } from './chromium.mjs';
import { HOSTS, driverOf, journey } from './host-table.mjs';

after(closeAll);

for (const [name, host] of Object.entries(HOSTS)) {
  test(name, async (t) => {
    const page = await (await theBrowser()).newPage({ viewport: { width: 1280, height: 800 } });
    t.after(() => page.close());
    await journey(host, driverOf(page));
  });
}
