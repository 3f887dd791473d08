// Two pinned fonts for the tests of fit. They stand in for the system's font, which the page has until its typeface arrives.

import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';

/** A wide one, and a tall one: its glyphs claim 1.36 times the font's size. */
export const FONTS = ['dejavu-sans', 'noto-sans'];
const WEIGHTS = ['400', '700'];
/** The name after the typeface's in `--sans`. Under another, the page would ignore the faces, and no test would notice. */
const FAMILY = readFileSync(new URL('../../static/page.css', import.meta.url), 'utf8').match(/--sans: "[^"]+", (\w+),/)[1];

/**
 * Gives a font to a page and its frames before they load, in place of the typeface.
 * @param {import('playwright-core').Page} page
 * @param {string} font
 */
export async function useFont(page, font) {
  const { resolve } = createRequire(import.meta.url);
  const read = (weight) => readFileSync(resolve(`@fontsource/${font}/files/${font}-latin-${weight}-normal.woff2`), 'base64');
  await page.addInitScript(addFaces, WEIGHTS.map((weight) => [FAMILY, weight, read(weight)]));
}

/**
 * Runs in the page. As bytes, the faces need no permission from the page's security policy.
 * @param {[string, string, string][]} faces the family, the weight and the file of each, in Base64
 */
function addFaces(faces) {
  for (const [family, weight, file] of faces) {
    const bytes = Uint8Array.from(atob(file), (byte) => byte.charCodeAt(0));
    document.fonts.add(new FontFace(family, bytes, { weight }));
  }
  // From now on the browser refuses further fonts, as one that blocks web fonts does.
  FontFace.prototype.load = () => Promise.reject(new DOMException('Web fonts are blocked', 'NetworkError'));
}
