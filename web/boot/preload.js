// Chooses the files to request before the program asks for them: first the run, then the player.

import { importsLessons, isEmbedded, isFigure, isFramed, isLesson, isPlain, list, parameter } from './address.js';
import { build } from './build.js';
import { chapter } from './chapter.js';
import { root } from './dom.js';
import { preloadFiles } from './downloads.js';

export const PROGRAM = { script: 'quorumscope-web.js', wasm: 'quorumscope-web_bg.wasm' };

/** The split point of each value of `view`, for the bottom panel and for the side panel. */
const PANELS = build.views.map((pairs) => new Map(pairs));

/** The present name of each panel that had another. */
const RENAMED = new Map([['ledger', 'table'], ['setup', 'settings'], ['break', 'faults'], ['story', 'log'], ['gallery', 'scenarios']]);

/** @param {Promise<string[]>} systemParts the split points of the run's systems */
export async function preload(systemParts) {
  const scripts = build.needs.reading ? [PROGRAM.script, 'parts.js'] : [PROGRAM.script];
  await Promise.all([
    preloadFiles([...scripts, PROGRAM.wasm, ...filesOf(isPlain ? [] : ['reading']), ...catalogues([''])], 'high'),
    systemParts.then((parts) => preloadFiles(parts.flatMap(systemFiles), 'high')),
  ]);
  const systems = await systemParts;
  const rest = isLesson ? lessonFiles() : [...systems.flatMap(restOfSystem), ...(hasSteps() ? stepFiles(systems) : [])];
  // The tour's style sheet has come with its text.
  await preloadFiles([...filesOf(shownParts()).filter((file) => file !== 'screen.css'), ...rest], 'low');
  // Last, because the primer's figures are live without it.
  if (hasSteps() && !parameter('preset') && !list('view').includes('bound')) await preloadFiles(filesOf(['replays']), 'low');
}

/**
 * The player waits for the whole of any system but the default one.
 * @param {string} part
 */
function restOfSystem(part) {
  return part === build.defaultSystem ? [] : systemFiles(`whole_${part}`);
}

/**
 * The default system's protocol and texts come with the program.
 * @param {string} part
 */
function systemFiles(part) {
  if (part === build.defaultSystem || !Object.hasOwn(build.needs, part)) return [];
  const system = part.replace('whole_', '');
  return [...filesOf([part]), ...catalogues(system === build.defaultSystem ? [] : [`-${system}`])];
}

/** The failure models and the audit bring their own, and only the shipped page has stored any. */
const hasSteps = () => isFigure && !list('view').some((view) => ['failures', 'audit'].includes(view)) && Boolean(build.needs.replays);

/**
 * The build has stored the steps of the presets' and the primer's figures. Any other figure replays its run.
 * @param {string[]} systemParts
 */
function stepFiles(systemParts) {
  return systemParts.map((part) => `${root.dataset.language}-${part.replace('whole_', '')}.figures.json`);
}

const isTour = () => chapter.features.includes('screen');

function lessonFiles() {
  return [
    ...catalogues(isTour() ? [] : ['-glossary', '-course']),
    ...filesOf(importsLessons ? ['importing'] : []),
    ...chapter.files.map((id) => `${root.dataset.language}-${id}.lesson.bin`),
    ...chapter.systems.flatMap((system) => systemFiles(`whole_${system}`)),
  ];
}

function shownParts() {
  const parts = ['player', 'links'];
  if (!isFigure) parts.push('layout', isTour() ? 'screen' : 'captions');
  if (isFramed) parts.push('host');
  if (isTour()) return parts;
  if (isLesson) parts.push('lesson', ...chapter.features, 'diagram');
  if (!isEmbedded) return isLesson ? parts : [...parts, 'overview'];
  const [asked, hidden] = ['view', 'hide'].map((name) => list(name).map((part) => RENAMED.get(part) ?? part));
  const views = asked.filter((view) => !hidden.includes(view));
  if (isFigure) parts.push('figure', ...(list('twin').length > 0 ? ['twin'] : []));
  else if (views.includes('overview')) parts.push('overview');
  for (const panel of PANELS) {
    const tabs = views.flatMap((view) => panel.get(view) ?? []);
    // Among several tabs, the program chooses the one in front.
    if (tabs.length === 1) parts.push(...tabs);
  }
  return parts;
}

/** @param {string[]} parts */
function filesOf(parts) {
  return parts.flatMap((part) => build.needs[part] ?? []);
}

/** @param {string[]} suffixes */
function catalogues(suffixes) {
  return root.dataset.language === 'en' ? [] : suffixes.map((suffix) => `${root.dataset.language}${suffix}.words.bin`);
}
