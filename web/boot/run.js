// Finds the system and the title of the run in the address, without the program.

import { address, isExercise, isLesson, parameter } from './address.js';
import { build } from './build.js';
import { chapter, chapterTitle } from './chapter.js';
import { root } from './dom.js';
import { decodeBase64, inflate } from './inflate.js';

/** @import { LoadFile } from './start.js' */
/** @typedef {{ name: string, title: string, presets: Record<string, string> }} System */

/** The limit of a link's code, and the length of the checksum at its end, as in `core/export/src/link.rs`. */
const MAX_CODE = 65_536;
const CHECKSUM_BYTES = 4;
/** How `embed.js` names a frame to which it will post a scenario; the scenario's outline follows as JSON. */
const FRAME_NAME = 'quorumscope:';

/** @type {Promise<System[]> | undefined} */
let systems;

/**
 * The split points of the run's system. Never rejects.
 * @param {LoadFile} loadFile
 */
export async function systemParts(loadFile) {
  if (isLesson) return chapter.systems.slice(0, 1);
  const { system, isPreset } = await identify(loadFile);
  return system ? [isPreset ? `whole_${system}` : system] : [];
}

/**
 * The titles of the run and of its system, as far as they are known. Never rejects.
 * @param {LoadFile} loadFile
 */
export async function runTitles(loadFile) {
  const lesson = await chapterTitle(loadFile);
  if (lesson) return [lesson];
  const { system, title } = await identify(loadFile);
  if (!system) return [];
  const listed = (await loadSystems(loadFile)).find(({ name }) => name === system);
  // An exercise hides the run's title, which may give away its fault.
  return [...(title && !isExercise ? [title] : []), listed?.title ?? system];
}

/**
 * @param {LoadFile} loadFile
 * @returns {Promise<{ system?: string, title?: string, isPreset?: boolean }>}
 */
async function identify(loadFile) {
  if (isLesson) return {};
  try {
    const text = await scenarioText();
    if (text) {
      const { protocol = build.defaultSystem, title = '' } = JSON.parse(text);
      return { system: String(protocol), title: String(title) };
    }
  } catch {
    // The program says what is wrong with the link.
    return {};
  }
  const preset = parameter('preset');
  if (!preset) return { system: (parameter('protocol') ?? parameter('system') ?? build.defaultSystem).toLowerCase() };
  const owner = (await loadSystems(loadFile)).find(({ presets }) => Object.hasOwn(presets, preset));
  return { system: owner?.name, title: owner?.presets[preset], isPreset: true };
}

/** The scenario document in the address or in the frame's name, if there is one. */
async function scenarioText() {
  const code = /[#?&]s=1\.([\w-]+)/.exec(address.href.replace(/%(20|0A|0D|3E)/gi, ''))?.[1];
  if (!code) return window.name.startsWith(FRAME_NAME) ? window.name.slice(FRAME_NAME.length) : undefined;
  const packed = decodeBase64(code.slice(0, MAX_CODE));
  // The checksum is optional.
  return new TextDecoder().decode(await inflate(packed.slice(0, -CHECKSUM_BYTES)).catch(() => inflate(packed)));
}

/** @param {LoadFile} loadFile */
function loadSystems(loadFile) {
  systems ??= loadFile(`${root.dataset.language}.titles.json`).then((bytes) => JSON.parse(new TextDecoder().decode(bytes))).catch(() => []);
  return systems;
}
