// Adds the page's typeface to the document. Until it arrives, or if it never does, text has the next font of `--sans`.

/** The package's file, which `xtask/src/typeface.rs` copies into the build. */
const TYPEFACE_FILE = 'source-sans-3.woff2';
/** Its letters are small for their size and its lines are high, so it is scaled to match the system fonts. */
const TYPEFACE_STYLE = { weight: '200 900', sizeAdjust: '108%', ascentOverride: '90%', descentOverride: '25%' };

/**
 * A function that loads the typeface once, and resolves to whether the page has it.
 * @param {(name: string) => Promise<ArrayBuffer>} loadFile
 * @returns {() => Promise<boolean>}
 */
export function typefaceLoader(loadFile) {
  /** @type {Promise<boolean> | undefined} */
  let loading;
  const load = async () => {
    document.fonts.add(await new FontFace('Source Sans 3', await loadFile(TYPEFACE_FILE), TYPEFACE_STYLE).load());
    return true;
  };
  return () => (loading ??= load().catch(() => false));
}
