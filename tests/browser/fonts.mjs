// Two pinned fonts for the tests of fit, so that they do not depend on the fonts of the machine.

import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';

/** A wide one, and a tall one: its glyphs claim 1.36 times the font's size. */
export const FONTS = ['dejavu-sans', 'noto-sans'];
const WEIGHTS = ['400', '700'];

/**
 * Gives a font to a page and its frames, before they load.
 * @param {import('playwright-core').Page} page
 * @param {string} font
 */
export async function useFont(page, font) {
  const { resolve } = createRequire(import.meta.url);
  const read = (weight) => readFileSync(resolve(`@fontsource/${font}/files/${font}-latin-${weight}-normal.woff2`), 'base64');
  await page.addInitScript(addFaces, WEIGHTS.map((weight) => [weight, read(weight)]));
}

/**
 * Runs in the page. The faces take the first name in `--sans`. As bytes, they need no permission
 * from the page's security policy.
 * @param {[string, string][]} faces the weight and the file of each, in Base64
 */
function addFaces(faces) {
  for (const [weight, file] of faces) {
    const bytes = Uint8Array.from(atob(file), (byte) => byte.charCodeAt(0));
    document.fonts.add(new FontFace('Inter', bytes, { weight }));
  }
}
