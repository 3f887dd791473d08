// Compiles the program's files, and runs its CommonJS modules.

import { builtin } from './builtins.js';
import { compileEsFile, evaluateEsMain, importHook, markEsMain, requireEsFile } from './es-modules.js';
import { baseNameOf, declaredKind, fileUrlOf, findByBaseName, findFile, folderOf, hasFolders } from './files.js';
import { isFilePath, moduleNotFound, programFiles, resolveName, sourceOf } from './files.js';
import { useLibrary } from './library.js';
import { quickjs } from './native.js';
import { runNextTicks } from './next-tick.js';
import { hint } from './output.js';

/** @import { Callback } from './cluster.js' */
/** @import { ProgramFile } from './files.js' */

/** What precedes the first line of a CommonJS module. `program.rs` knows its length. */
export const MODULE_HEADER = '[function (exports, require, module, __filename, __dirname) {';

/** @type {ProgramFile | undefined} */
let mainFile;
/** @type {ProgramFile | undefined} The file that runs first. A traitor's counts as a main file too. */
let entryFile;

/** The parts of two built-in modules that work with `import.meta.url`. */
const locationModules = new Map(Object.entries({
  module: {
    /** @param {unknown} path */
    createRequire: (path) => requireFor(resolveName(String(path).replace(/\/$/, '/index.js'), '') ?? ''),
  },
  url: {
    /** @param {unknown} url */
    fileURLToPath: (url) => `/${resolveName(String(url), '')}`,
    /** @param {string} path */
    pathToFileURL(path) {
      const href = fileUrlOf(resolveName(path, '') ?? '');
      return { href, toString: () => href };
    },
  },
}));

/** Compiles every file, and throws the first syntax error. @param {Callback} native */
export function compileFiles(native) {
  quickjs.connect(native, importHook);
  const files = [...programFiles.values()];
  const kinds = files.map((file) => declaredKind(file.name));
  // Compiling an ES module compiles its imports, so the kind of each file must be known by then.
  const errors = files.map((file, index) => (kinds[index] === 'module' ? undefined : compileCommonJs(file)));
  files.forEach((file, index) => {
    if (file.factory) return;
    const [asCommonJs, asModule] = [errors[index], compileEsFile(file).syntaxError];
    if (asCommonJs && kinds[index] === 'commonjs') {
      if (!asModule && !file.name.endsWith('.json')) {
        asCommonJs.message = 'This file is an ES module, but its extension or the "type" in package.json makes it CommonJS.';
      }
      throw asCommonJs;
    }
    // A file that is neither kind has the error of the attempt that read further.
    if (asModule) throw asCommonJs && errorOffset(asCommonJs) >= errorOffset(asModule) ? asCommonJs : asModule;
    Object.assign(globalThis, { require: requireInEsModule });
  });
}

/** @param {ProgramFile} file @returns {Error | undefined} */
function compileCommonJs(file) {
  const prefix = file.name.endsWith('.json') ? 'module.exports =' : '';
  try {
    [file.factory] = quickjs.runScript(file.name, `${MODULE_HEADER}${prefix}${file.text}\n}]`);
    file.text = '';
    return undefined;
  } catch (error) {
    return /** @type {Error} */ (error);
  }
}

/** A number that grows with the line and the column of a syntax error. @param {Error} error */
function errorOffset(error) {
  const [, line, column] = /:(\d+):(\d+)\n/.exec(String(error.stack)) ?? [];
  return Number(line) * 1e6 + Number(column);
}

/** A bundle in the ES format calls a global `require` for the built-in modules. @param {string} specifier */
function requireInEsModule(specifier) {
  if (!isFilePath(specifier)) return requireFrom('', specifier);
  throw new ReferenceError(`An ES module loads '${specifier}' with import, or with createRequire from node:module.`);
}

/** The exports of a module that is no file of the program, if there is one. @param {string} specifier @returns {any} */
export function providedModule(specifier) {
  if (specifier === 'quorumscope') return useLibrary();
  const name = specifier.startsWith('node:') ? specifier.slice('node:'.length) : specifier;
  return locationModules.get(name) ?? builtin(name);
}

/**
 * Whether a file takes the place of the built-in module with its name, as in programs that were
 * stored when files went by their base names. Those have no folder, and no path to this file.
 * @param {ProgramFile} file @param {string} specifier
 */
function hidesBuiltin(file, specifier) {
  if (hasFolders || file === mainFile || specifier === 'readline') return false;
  const paths = ["'", '"', '`', '.js'].map((end) => `./${baseNameOf(specifier)}${end}`);
  return ![...programFiles.values()].map(sourceOf).some((text) => paths.some((path) => text.includes(path)));
}

/** @param {string} from @param {string} specifier */
function requireFrom(from, specifier) {
  if (specifier === 'quorumscope') return useLibrary();
  const isPath = isFilePath(specifier);
  let file = isPath ? findFile(specifier, from) : undefined;
  if (!file) {
    file = findByBaseName(specifier, from);
    const provided = isPath || (file && hidesBuiltin(file, specifier)) ? undefined : providedModule(specifier);
    if (provided) return provided;
    if (!file) throw moduleNotFound(specifier, 'MODULE_NOT_FOUND');
    if (hasFolders) hint(`'${specifier}' is no path from ${from} to ${file.name}, which is loaded because of its name.`);
  }
  return file.factory ? loadCommonJs(file, from) : requireEsFile(file);
}

/** @param {string} from */
function requireFor(from) {
  const require = /** @type {Callback & {main?: object}} */ (requireFrom.bind(null, from));
  require.main = (from === entryFile?.name ? entryFile : mainFile)?.module;
  return require;
}

/** @param {ProgramFile} file @param {string} [from] */
export function loadCommonJs(file, from = '') {
  if (!file.module) {
    const [exports, isMain] = [{}, file === mainFile || file === entryFile];
    file.module = { exports, parent: isMain ? undefined : programFiles.get(from)?.module ?? {} };
    file.factory?.call(exports, exports, requireFor(file.name), file.module, `/${file.name}`, folderOf(file.name));
  }
  return file.module.exports;
}

/** Runs the main file, or the other `entry` of a traitor. @param {string} name @param {string} entry */
export function loadMain(name, entry) {
  mainFile = programFiles.get(name);
  entryFile = programFiles.get(entry);
  if (!mainFile || !entryFile) throw moduleNotFound(mainFile ? entry : name, 'MODULE_NOT_FOUND');
  globalThis.process.argv = ['node', `/${name}`];
  if (mainFile !== entryFile && !mainFile.factory) markEsMain(mainFile);
  if (entryFile.factory) loadCommonJs(entryFile);
  // Node.js evaluates modules with a top-level `await` within a promise job, so the jobs come first.
  else if (quickjs.stateOf(evaluateEsMain(entryFile)) === 'pending') return;
  runNextTicks();
}
