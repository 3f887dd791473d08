// Lints all JavaScript, tests included, except the files that predate this check.

import js from '@eslint/js';
import { defineConfig, globalIgnores } from 'eslint/config';
import globals from 'globals';

// The files of commit 5255772. These lists never grow; `tsconfig.json` excludes the same source files.
const EXEMPT_SOURCE = ['static/embed.js', 'static/lms.js', 'static/sw.js', 'xtask/src/shrink.mjs'];
const EXEMPT_TESTS = [
  'arrival', 'beside.test', 'charts.test', 'chromium', 'course.test', 'deaths.test', 'determinism.test',
  'docs.test', 'echo.test', 'files.test', 'firefox', 'firefox.test', 'first.test', 'forms.test', 'frames',
  'gallery', 'growth', 'hands.test', 'harness', 'hosts.test', 'languages.test', 'large.test', 'layout.test',
  'links.test', 'lms.test', 'monkey', 'monkey.test', 'native', 'offline.test', 'options.test', 'page.test',
  'pictures', 'release.test', 'seeks', 'share.test', 'site', 'smoke.test', 'speed', 'stage.test',
  'systems.test',
].map((name) => `tests/browser/${name}.mjs`);

export default defineConfig(
  globalIgnores(['target', 'dist', 'release', '.tools', 'tests/wasm/pkg', '**/*.tmp.mjs']),
  globalIgnores([...EXEMPT_SOURCE, ...EXEMPT_TESTS]),
  js.configs.recommended,
  { rules: { eqeqeq: 'error', 'no-var': 'error', 'prefer-const': 'error' } },
  { files: ['**/*.mjs'], languageOptions: { globals: globals.nodeBuiltin } },
  { files: ['tests/tests/it/labs/*.js'], languageOptions: { sourceType: 'commonjs' } },
  { files: ['core/sandbox/quickjs/polyfills/*.cjs'], languageOptions: { globals: globals.node } },
  // Browser tests run in Node and hand functions to the page.
  { files: ['**/*.js', 'tests/browser/**'], languageOptions: { globals: globals.browser } },
  {
    files: ['tests/browser/**'],
    ignores: ['tests/browser/keys.mjs'],
    rules: { 'no-restricted-syntax': ['error', { selector: 'Literal[value=/^Control\\+/]', message: 'On macOS this is another command: use ControlOrMeta, or keys.mjs.' }] },
  },
);
