// The rules that the script adds to a host page. An adopted sheet needs no permission from its
// Content-Security-Policy, and is no node that a router could remove.

/** Marks an element that stands in for the linked picture after it. */
export const LINKED = 'data-stand-in';

const STAND_IN = `quorumscope-run[${LINKED}]`;
const sheet = new CSSStyleSheet();
sheet.replaceSync([
  `quorumscope-run[hidden], ${STAND_IN} + a { display: none !important; }`,
  // `embed-theme.js` sets the property. Print keeps the light picture.
  '@media screen { quorumscope-run[figure] img { content: var(--quorumscope-still); } }',
  // The still of version 0.20.0 has one height, but on a phone a figure gives each control a row. `embed-figure.js` sets the property.
  '@container (max-width: 480px) { quorumscope-run[figure] img[style*="height:296px"] { height: var(--quorumscope-narrow, 296px) !important; } }',
  // A border would take room that the picture did not.
  `${STAND_IN} { width: 100%; border: 0; }`,
  `${STAND_IN}::after { content: ""; position: absolute; inset: 0; border: 1px solid #8886; border-radius: inherit; pointer-events: none; }`,
  `:is(td, th) ${STAND_IN} { min-width: 320px; }`,
  `@media print { ${STAND_IN} { min-width: 0 !important; } }`,
].join(''));

/**
 * Gives the rules to the document or the shadow tree of a node.
 * @param {Node} node
 */
export function adoptStyle(node) {
  const root = /** @type {Document | ShadowRoot} */ (node.getRootNode());
  const sheets = root.adoptedStyleSheets;
  if (sheets && !sheets.includes(sheet)) root.adoptedStyleSheets = [...sheets, sheet];
}
