// What the build has written into the page; see `xtask/src/boot.rs`.

/**
 * @typedef {object} Build
 * @property {string} version the engine's version
 * @property {string} defaultSystem the system of a scenario that names none
 * @property {string[]} stillPresets the presets whose first frame is the still picture
 * @property {[string, string][][]} views the name and the feature of each view, for the bottom panel and for the side panel
 * @property {string[]} styles the files with the features' style sheets
 * @property {Record<string, string[] | undefined>} needs the files of each split point
 * @property {Record<'course' | 'labs', string[]> | null} [lessons] their identifiers by number, if the build has chapter files
 * @property {string} [parts] the folder of the program's files; the single file has none
 * @property {string} [home] the hosted page to which the single file's links lead
 */

/** @type {Build} */
export const build = JSON.parse(document.getElementById('build')?.textContent ?? '');
