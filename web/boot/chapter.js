// Shows the step of a built-in chapter or lab before the program has loaded. `xtask/course` writes its files.

import { flag, importsLessons, isLesson, list, parameter } from './address.js';
import { stored } from './appearance.js';
import { build } from './build.js';
import { domReady, element, root } from './dom.js';
import { showScreen } from './screen.js';

/** @import { LoadFile } from './start.js' */

/**
 * A page of a lesson, as `xtask/course/src/preview.rs` writes it.
 * @typedef {object} Preview
 * @property {string[]} systems those of its runs, the one on the stage first
 * @property {string} [html] the side panel, or the whole screen of the tour
 * @property {string} [run] the fragment of a link to the run on the stage
 * @property {boolean} [lab] whether the run on the stage has the user's program
 * @property {string[]} [labels] the captions of two runs side by side
 * @property {boolean} [before] whether the second run is on the left
 * @property {boolean} [personal] whether a keyword changes the run's seed
 */

/** What the address's page needs, for the preloads and for `web/src/browser/chapters.rs`. */
export const chapter = {
  /** @type {string[]} The identifiers of its outline and its lesson. */
  files: [],
  /** @type {string[]} */
  systems: [],
  /** @type {string | undefined} */
  run: undefined,
  /** @type {string[]} The features for which the layout keeps room. */
  features: [],
  /** @type {number | undefined} The visitor's choice on the tour's early screen. */
  choice: undefined,
  /** Whether they have asked to play it. */
  plays: false,
};

/** @type {Promise<ArrayBuffer> | undefined} */
let previews;

/**
 * Fills in `chapter`, and has the text shown. Never rejects: the program reports what is missing.
 * @param {LoadFile} loadFile
 * @param {(feature: string) => Promise<string>} loadStyle
 */
export async function previewChapter(loadFile, loadStyle) {
  const { outline, id } = findChapter();
  if (!outline) return;
  chapter.files = id && id !== outline ? [outline, id] : [outline];
  if (!id) return;
  root.classList.add('otherwise');
  if (id === 'tour') {
    chapter.features.push('screen');
    const [screen, css] = await Promise.all([loadPreview(loadFile, id), loadStyle('screen')]).catch(() => []);
    domReady.then(() => screen?.html && css && showScreen(screen.html, css, chapter));
    return;
  }
  const page = await loadPreview(loadFile, id).catch(() => undefined);
  chapter.systems = page?.systems ?? [];
  // An assignment first asks for the student's name.
  if (!page || parameter('keyword') !== undefined) return;
  if (!page.personal || !mayHaveKeyword()) chapter.run = page.run;
  if (page.labels) chapter.features.push('compare');
  if (page.lab) chapter.features.push('lab');
  domReady.then(() => show(page));
}

/**
 * The title of the address's built-in chapter or lab, if it has one. Never rejects.
 * @param {LoadFile} loadFile
 */
export async function chapterTitle(loadFile) {
  const { id } = findChapter();
  const page = id ? await loadPreview(loadFile, id).catch(() => undefined) : undefined;
  return element('template', { innerHTML: page?.html ?? '' }).content.querySelector('h1, h2')?.textContent;
}

/** @returns {{ outline?: string, id?: string }} */
function findChapter() {
  // A read-only page opens no lesson.
  if (!build.lessons || !isLesson || importsLessons || flag('editable') === false) return {};
  const name = parameter('chapter') ?? '';
  if (flag('tour') || name === 'tour') return { outline: 'tour', id: 'tour' };
  const outline = ['labs', ...build.lessons.labs].includes(name) ? 'labs' : 'course';
  return { outline, id: build.lessons[outline].find((known, index) => [known, String(index + 1)].includes(name)) };
}

/**
 * @param {LoadFile} loadFile
 * @param {string} id
 * @returns {Promise<Preview | undefined>}
 */
async function loadPreview(loadFile, id) {
  previews ??= loadFile(`${root.dataset.language}-${id}.steps.json`);
  const pages = JSON.parse(new TextDecoder().decode(await previews));
  const step = parameter('step');
  return step === undefined ? pages[0] ?? pages[1] : pages[Number(step)];
}

/** Whether the saved progress may belong to an assignment. */
function mayHaveKeyword() {
  return /"course":"[^"]/.test(stored('quorumscope.progress.v1') ?? '');
}

/** @param {Preview} page */
function show({ html, labels, before }) {
  const side = document.querySelector('.coming > .side');
  if (!side || !html || list('hide').includes('side')) return;
  if (flag('embed')) root.classList.add('with-lesson', 'with-side');
  if (flag('projector')) root.classList.add('projector');
  if (chapter.features.includes('lab')) side.before(element('div', { className: 'lab' }));
  if (labels) divideStage(labels, before);
  // The build has escaped the lesson's text.
  side.innerHTML = html;
  // A screen reader may skip a busy region.
  side.ariaBusy = 'false';
}

/**
 * @param {string[]} labels
 * @param {boolean} [before]
 */
function divideStage(labels, before) {
  document.querySelector('.coming .stages')?.append(element('div', { className: before ? 'stage beside before' : 'stage beside' }));
  document.querySelectorAll('.coming .stage').forEach((stage, index) => {
    stage.append(element('p', { className: 'run-label', textContent: labels[index] }));
  });
}
