// Installs the site generators that `tests/hosts/` pins, and builds the same notes with each.

import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

/**
 * @typedef {object} Generator
 * @property {(script: string, base: string) => Record<string, string>} configure its files, for a site that loads a script
 * @property {string[]} command builds `docs/` into `site/`
 * @property {string} toggle the selector of its switch to the dark theme
 */

const PINNED = fileURLToPath(new URL('../hosts/', import.meta.url));
/** Outside `tests/`, which the lints walk through. */
export const INSTALLED = fileURLToPath(new URL('../../.tools/hosts/', import.meta.url));
const IS_WINDOWS = process.platform === 'win32';
export const PYTHON = join(INSTALLED, 'python', IS_WINDOWS ? 'Scripts/python.exe' : 'bin/python');

/** @type {(path: string) => string[]} */
const nodeProgram = (path) => [process.execPath, join(INSTALLED, 'node_modules', path)];

/** @type {Record<string, Generator>} */
export const GENERATORS = {
  MkDocs: {
    configure: (script, base) => ({
      'mkdocs.yml': JSON.stringify({
        site_name: 'Notes',
        site_url: base,
        extra_javascript: [script],
        theme: {
          name: 'material',
          font: false,
          features: ['navigation.instant'],
          palette: [['default', 'Dark'], ['slate', 'Light']].map(([scheme, name]) => ({ scheme, toggle: { name, icon: 'material/brightness-4' } })),
        },
      }),
    }),
    command: [PYTHON, '-m', 'mkdocs', 'build', '--strict'],
    toggle: 'label[title=Dark]',
  },
  VitePress: {
    configure: (script, base) => ({
      '.vitepress/config.mjs': `export default ${JSON.stringify({
        base: new URL(base).pathname,
        srcDir: 'docs',
        outDir: 'site',
        head: [['script', { src: script }], ['link', { rel: 'icon', href: 'data:,' }]],
      })}`,
    }),
    command: [...nodeProgram('vitepress/bin/vitepress.js'), 'build'],
    toggle: '.VPNavBarAppearance button',
  },
  Docusaurus: {
    configure: (script, base) => ({
      'package.json': '{}',
      'docusaurus.config.mjs': `export default ${JSON.stringify({
        title: 'Notes',
        url: new URL(base).origin,
        baseUrl: new URL(base).pathname,
        scripts: [script],
        headTags: [{ tagName: 'link', attributes: { rel: 'icon', href: 'data:,' } }],
        presets: [['classic', { docs: { routeBasePath: '/' }, blog: false }]],
      })}`,
    }),
    command: [...nodeProgram('@docusaurus/core/bin/docusaurus.mjs'), 'build', '--out-dir', 'site', '--no-minify'],
    toggle: 'button[class*=toggleButton]',
  },
};

/** @type {(command: string[], cwd: string) => void} */
function run([program, ...args], cwd) {
  // Docusaurus would ask the registry for a newer version.
  const env = { ...process.env, NO_UPDATE_NOTIFIER: '1' };
  execFileSync(program, args, { cwd, env, encoding: 'utf8', stdio: 'pipe', shell: IS_WINDOWS && program === 'npm' });
}

/**
 * Runs the commands, unless they have succeeded with the same lock file.
 * @param {string} lock
 * @param {string[][]} commands
 */
function installFrom(lock, commands) {
  const [pinned, stamp] = [readFileSync(join(PINNED, lock), 'utf8'), join(INSTALLED, `${lock}.installed`)];
  if (existsSync(stamp) && readFileSync(stamp, 'utf8') === pinned) return;
  for (const command of commands) run(command, INSTALLED);
  writeFileSync(stamp, pinned);
}

export function installGenerators() {
  cpSync(PINNED, INSTALLED, { recursive: true });
  installFrom('package-lock.json', [['npm', 'ci', '--ignore-scripts']]);
  installFrom('requirements.txt', [
    [IS_WINDOWS ? 'python' : 'python3', '-m', 'venv', '--clear', 'python'],
    [PYTHON, '-m', 'pip', 'install', '--no-deps', '--requirement', 'requirements.txt'],
  ]);
}

/**
 * Builds a site, and returns its folder.
 * @param {string} name that of a generator
 * @param {Record<string, string>} files by their paths
 */
export function buildSite(name, files) {
  // Below the installation, where a site finds its packages.
  const folder = join(INSTALLED, 'sites', name);
  rmSync(folder, { recursive: true, force: true });
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
  run(GENERATORS[name].command, folder);
  return join(folder, 'site');
}
