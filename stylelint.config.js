// Holds every style sheet against the oldest browsers of docs/guides/compatibility.md.

import stylelint from 'stylelint';

const BROWSERS = ['chrome 117', 'edge 117', 'firefox 121', 'safari 16.4', 'ios_saf 16.4'];

/** A browser without one of these still shows every control. */
const DISPENSABLE = [
  'css-content-visibility', 'css-overflow-anchor', 'css-paged-media', 'css-resize', 'css-scrollbar', 'css-touch-action',
  'css-zoom', 'css3-cursors-grab', 'extended-system-fonts', 'text-size-adjust',
];
/** Some browser lacks a part of these, which is either unused or forbidden below. */
const PARTLY_USED = ['css-clip-path', 'css-display-contents', 'css-masks', 'intrinsic-width', 'multicolumn', 'text-decoration'];

/** Safari 16.4 knows these only with `-webkit-`. */
const PREFIXED = /^(backdrop-filter|box-decoration-break|hyphens|user-select)$/;
/** Chrome 117 knows these only with `-webkit-`. */
const PREFIXED_IN_CHROME = /^(mask(-.+)?|print-color-adjust)$/;
/** Alternative text, as in `content: "→" / ""`, needs Safari 17.4 or Firefox 128. */
const ALTERNATIVE_TEXT = /["')]\s*\/\s*(["']|attr\()/;
const NEEDS_FALLBACK = 'quorumscope/needs-fallback';

/** @type {import('stylelint').RuleBase} */
const findMissingFallbacks = () => (root, result) => {
  root.walkDecls((node) => {
    const { prop, value } = node;
    const needsPrefix = PREFIXED.test(prop) || PREFIXED_IN_CHROME.test(prop);
    if (!needsPrefix && !(prop === 'content' && ALTERNATIVE_TEXT.test(value))) return;
    const fallback = needsPrefix ? `-webkit-${prop}: ${value}` : `content: ${value.slice(0, value.search(ALTERNATIVE_TEXT) + 1)}`;
    if (String(node.prev()) === fallback) return;
    stylelint.utils.report({ ruleName: NEEDS_FALLBACK, result, node, message: `Older browsers drop this. Put \`${fallback}\` before it` });
  });
};

/** @type {import('stylelint').Config} */
export default {
  plugins: [
    'stylelint-no-unsupported-browser-features',
    stylelint.createPlugin(NEEDS_FALLBACK, Object.assign(findMissingFallbacks, { ruleName: NEEDS_FALLBACK, messages: {} })),
  ],
  rules: {
    'plugin/no-unsupported-browser-features': [true, { browsers: BROWSERS, ignore: [...DISPENSABLE, ...PARTLY_USED] }],
    // The plugin's data is too coarse for the rest.
    [NEEDS_FALLBACK]: true,
    'declaration-property-value-disallowed-list': [{
      // Before Safari 26.2, the shorthand takes only a line.
      'text-decoration': [/\s/],
      // Safari 16.4 lacks `safe`. Automatic margins do the same.
      '/^(align|justify|place)-/': [/\bsafe\b/],
      // Phones may draw these characters as emoji, unless U+FE0E follows.
      content: [/\p{Extended_Pictographic}(?!\\fe0e)/u],
    }],
  },
};
