// ES modules. QuickJS links and evaluates them; this file tells it what each import means.

import { exportedNames } from './export-names.js';
import { fileUrlOf, findFile, folderOf, isFilePath, moduleNotFound, programFiles, resolveName, sourceOf } from './files.js';
import { holdMessagesDuring } from './held.js';
import { libraryNames } from './library.js';
import { MODULE_HEADER, loadCommonJs, providedModule } from './modules.js';
import { quickjs } from './native.js';
import { stringify } from './output.js';

/** @import { ProgramFile } from './files.js' */
/** @import { NativeModule } from './native.js' */

/**
 * @typedef {object} EsModule
 * @property {string} name
 * @property {NativeModule} native
 * @property {EsModule[]} imports
 * @property {boolean} isCompiling
 * @property {Error} [syntaxError]
 * @property {unknown} [importError] It is thrown only if the module is needed.
 */

/** Begins a specifier that is the name of a compiled module. No file's name has a colon. */
const BY_NAME = 'compiled:';

/** @type {Map<string, EsModule>} */
const esModules = new Map();

/** The module with this name, which is compiled on first use. @param {string} name @param {() => string} text @param {object} [meta] */
function esModule(name, text, meta) {
  let module = esModules.get(name);
  if (module) return module;
  const source = text();
  module = /** @type {EsModule} */ ({ name, imports: /** @type {EsModule[]} */ ([]), isCompiling: true });
  esModules.set(name, module);
  try {
    module.native = quickjs.compile(name, source);
    Object.assign(quickjs.importMeta(module.native), meta);
  } catch (error) {
    module.syntaxError = /** @type {Error} */ (error);
  }
  module.isCompiling = false;
  return module;
}

/** @param {ProgramFile} file */
export function compileEsFile({ name, text }) {
  // The spaces give the first line the same columns as in a CommonJS module.
  return esModule(name, () => ' '.repeat(MODULE_HEADER.length) + text, {
    url: fileUrlOf(name),
    filename: `/${name}`,
    dirname: folderOf(name),
    main: false,
    /** @param {string} specifier */
    resolve: (specifier) => (isFilePath(specifier) ? fileUrlOf(resolveName(specifier, name) ?? '') : moduleFor(specifier, name).name),
  });
}

/** An ES module that exports a CommonJS value and its properties. @param {string} name @param {() => Iterable<string>} names @param {() => unknown} load */
function facade(name, names, load) {
  /** @param {string} key @param {number} index */
  const binding = (key, index) => `const $${index} = all?.[${stringify(key)}]; export { $${index} as ${stringify(key)} };`;
  const bindings = () => [...new Set(names())].filter((key) => key !== 'default').map(binding);
  return esModule(name, () => `const all = import.meta.load(); export default all; ${bindings().join('')}`, { load });
}

/** @param {string} specifier @param {string} from @returns {EsModule} */
function moduleFor(specifier, from) {
  const load = () => providedModule(specifier);
  if (specifier === 'quorumscope') return facade('library:quorumscope', libraryNames, load);
  if (isFilePath(specifier)) {
    const file = findFile(specifier, from);
    if (file?.factory) return facade(`/${file.name}`, () => exportedNames(file), () => loadCommonJs(file));
    if (file) return compileEsFile(file);
  } else if (load()) {
    return facade(specifier.startsWith('node:') ? specifier : `node:${specifier}`, () => Object.keys(load()), load);
  }
  throw moduleNotFound(specifier, 'ERR_MODULE_NOT_FOUND');
}

/** Gives an error the first line of a file that has this pattern. @param {any} error @param {string} name @param {(line: string) => boolean} matches */
function placeError(error, name, matches) {
  const file = programFiles.get(name);
  const lines = file ? sourceOf(file).split('\n') : [];
  const index = lines.findIndex((line) => !/^\s*(\/[/*]|\*)/.test(line) && matches(line));
  if (file) error.stack = `    at ${name}:${Math.max(index, 0) + 1}:1\n`;
  return error;
}

/** A module and all that it imports. Throws if one of them is missing. @param {EsModule} root */
function checkedGraph(root) {
  const graph = new Set([root]);
  for (const module of graph) {
    if (module.syntaxError ?? module.importError) throw module.syntaxError ?? module.importError;
    for (const imported of module.imports) graph.add(imported);
  }
  return [...graph];
}

/**
 * With a specifier, the name of the compiled module that it means in the module `name`. Without,
 * the text of a module that is imported with attributes, which QuickJS keeps apart.
 * @param {string} name @param {string} [specifier]
 */
export function importHook(name, specifier) {
  if (specifier === undefined) {
    if (name.endsWith('.json')) return `export { default } from ${stringify(BY_NAME + name)};`;
    return `export default 0; throw new TypeError(${stringify(`${name} is not JSON, so its import takes no attributes.`)});`;
  }
  if (specifier.startsWith(BY_NAME)) return specifier.slice(BY_NAME.length);
  const importer = esModules.get(name);
  let module;
  try {
    module = moduleFor(specifier, name);
  } catch (error) {
    placeError(error, name, (line) => ["'", '"', '`'].some((quote) => line.includes(quote + specifier + quote)));
    if (!importer?.isCompiling) throw error;
    importer.importError ??= error;
  }
  if (module && importer?.isCompiling) importer.imports.push(module);
  else if (module) holdMessagesDuring(evaluateEsModule(module, checkedGraph(module)));
  // A static import must succeed: QuickJS would free its importer, which a cycle still refers to.
  return (module && !module.syntaxError ? module : esModule('missing:', () => '')).name;
}

/** Adds the place to an error of linking, which names only the exporting module. @param {any} error @param {EsModule[]} graph */
function explainLinking(error, graph) {
  const [, key, exporter] = /'(.*)' .*in module '(.*)'/.exec(error?.message) ?? [];
  if (!exporter) return error;
  if (exporter[0] === '/') error.message += ', which is not an ES module. Import its default export, and read the property from that.';
  /** @param {string} line */
  const mentions = (line) => (key === 'default' ? /\bimport\s+[\w$]/.test(line) : line.split(/[^\w$]/).includes(key));
  const importers = graph.filter((module) => module.imports.some((imported) => imported.name === exporter));
  const importer = importers.find((module) => programFiles.get(module.name)?.text.split('\n').some(mentions)) ?? importers[0];
  return placeError(error, importer?.name, mentions);
}

/** Runs a module as far as it gets without waiting. @param {EsModule} module @param {EsModule[]} graph */
function evaluateEsModule(module, graph) {
  let evaluation;
  try {
    evaluation = quickjs.evaluate(module.native);
  } catch (error) {
    throw explainLinking(error, graph);
  }
  if (quickjs.stateOf(evaluation) !== 'rejected') return evaluation;
  evaluation.catch(() => {});
  throw quickjs.resultOf(evaluation);
}

/** @param {ProgramFile} file */
export function markEsMain(file) {
  quickjs.importMeta(compileEsFile(file).native).main = true;
}

/** @param {ProgramFile} file */
export function evaluateEsMain(file) {
  const module = compileEsFile(file);
  markEsMain(file);
  const evaluation = evaluateEsModule(module, checkedGraph(module));
  holdMessagesDuring(evaluation);
  return evaluation;
}

/** What `require` returns for an ES module. @param {ProgramFile} file */
export function requireEsFile(file) {
  /** @param {string} code @param {string} reason */
  const refusal = (code, reason) => Object.assign(new Error(`${file.name} cannot be required, because ${reason}. Use import().`), { code });
  const module = compileEsFile(file);
  const graph = checkedGraph(module);
  if (graph.some((it) => quickjs.isEvaluating(it.native))) throw refusal('ERR_REQUIRE_CYCLE_MODULE', 'it is part of a cycle');
  if (quickjs.stateOf(evaluateEsModule(module, graph)) === 'pending') {
    throw refusal('ERR_REQUIRE_ASYNC_MODULE', 'it or one of its imports has a top-level await');
  }
  const namespace = quickjs.namespace(module.native);
  if ('module.exports' in namespace) return namespace['module.exports'];
  if (!('default' in namespace) || '__esModule' in namespace) return namespace;
  // Compiled CommonJS looks for this mark before it uses the default export.
  const from = `from ${stringify(BY_NAME + file.name)};`;
  const marked = esModule(`required:${file.name}`, () => `export * ${from} export { default } ${from} export const __esModule = true;`);
  evaluateEsModule(marked, graph);
  return quickjs.namespace(marked.native);
}
