// The keys that differ on macOS by more than Playwright's `ControlOrMeta`.

const IS_MAC = process.platform === 'darwin';

/** Moves the caret to the start of its line. */
export const LINE_START = IS_MAC ? 'Meta+ArrowLeft' : 'Home';

/** Moves the caret to the start of a text. */
export const TEXT_START = IS_MAC ? 'Meta+ArrowUp' : 'Control+Home';

/**
 * Chooses the next option of a list. On macOS an arrow key opens a native menu, which no driver reaches.
 * @param {import('playwright-core').Locator} list
 */
export async function chooseNext(list) {
  if (!IS_MAC) return list.press('ArrowDown');
  await list.focus();
  await list.selectOption({ index: await list.evaluate((select) => select.selectedIndex + 1) });
}
