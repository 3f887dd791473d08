// Reaches the page's panels and menus as a user does.

/**
 * Opens a side panel by the title of its tab, from the overview or from another panel.
 * @param {import('playwright-core').Page | import('playwright-core').Frame} page
 * @param {string} name
 */
export async function openPanel(page, name) {
  const list = page.locator('.panel-list');
  if (await list.count()) {
    const link = list.getByRole('button', { name, exact: true });
    if (await link.count()) return link.click();
    await list.getByRole('button').first().click();
  }
  return page.locator('.side').getByRole('tab', { name, exact: true }).click();
}

/**
 * Opens a menu unless it is open, and returns its list.
 * @param {import('playwright-core').Page | import('playwright-core').Frame} page
 * @param {'main-menu' | 'playback-options' | 'zoom'} menu
 */
export async function openMenu(page, menu = 'main-menu') {
  const list = page.locator(`.${menu} .popup`);
  if (!await list.count()) await page.locator(`.${menu} > .button`).click();
  return list;
}

/**
 * Runs a command of a menu.
 * @param {import('playwright-core').Page | import('playwright-core').Frame} page
 * @param {string} name
 * @param {'main-menu' | 'playback-options' | 'zoom'} [menu]
 */
export async function command(page, name, menu) {
  await (await openMenu(page, menu)).getByRole('button', { name, exact: true }).click();
}

/**
 * Chooses the diagram, table or chart below the stage.
 * @param {import('playwright-core').Page | import('playwright-core').Frame} page
 * @param {string} label
 */
export const showBelow = (page, label) => page.locator('#bottom-panel').selectOption({ label });

/**
 * Unfolds a collapsed section, unless the page remembers it as open.
 * @param {import('playwright-core').Locator} section
 */
async function unfold(section) {
  if (await section.getAttribute('open') === null) await section.locator('> summary').click();
}

/**
 * Lists all presets of the system in the open panel *Scenarios*, which at first has only twelve.
 * @param {import('playwright-core').Page | import('playwright-core').Frame} page
 */
export const showAllScenarios = (page) => unfold(page.locator('.more-scenarios'));

/**
 * Lists all formats in the open dialog *Files*, which at first has only six.
 * @param {import('playwright-core').Page | import('playwright-core').Frame} page
 */
export const showAllFormats = (page) => unfold(page.locator('.more-formats'));

/**
 * Opens a file. The input exists once the dialog *Files* has been opened.
 * @param {import('playwright-core').Page} page
 * @param {{ name: string, mimeType: string, buffer: Buffer }} file
 */
export async function pickFile(page, file) {
  if (await page.locator('#file-in').count() === 0) {
    await page.keyboard.press('d');
    await page.keyboard.press('Escape');
  }
  await page.setInputFiles('#file-in', file);
}
