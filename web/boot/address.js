// What the loader needs to know of the address. The program reads it again, and reports its errors.

/** The address without the commonest damage from mail and HTML; `core/export/src/link/repair.rs` repairs it. */
export const address = new URL(location.href.replace(/&(amp;|#0?38;)+/g, '&').replace(/(?:#|%23)([slr])(?:=|%3D)/i, '#$1='));

const query = new Map([...address.searchParams].map(([name, value]) => [name.toLowerCase(), value]));

export const isFramed = parent !== self;

/** Whether the address has no fragment, and no parameter other than the language. */
export const isPlain = !location.hash && [...query.keys()].every((name) => name === 'lang');

/** Whether the address names or contains an instructor's own lessons, or a result code. */
export const importsLessons = query.has('lesson') || /^#[lr]=/.test(address.hash);

export const isLesson = query.has('chapter') || ['course', 'route', 'tour'].some((name) => flag(name)) || importsLessons;

/** Whether the address names the front page of the course, its short route or the labs. */
export const isFrontPage = query.has('chapter') ? parameter('chapter') === 'labs' : ['course', 'route'].some((name) => flag(name));

/** A mistyped `reveal` hides too. */
export const isExercise = !/^(|1|true|yes|on)$/i.test(parameter('reveal') ?? '');

/** An exercise or a lesson is no figure. */
export const isFigure = flag('figure') === true && !isExercise && !isLesson;

/** Whether the page shows the run and nothing else. */
export const isEmbedded = flag('embed') === true || flag('figure') === true;

/** @param {string} name in lower case */
export function parameter(name) {
  return query.get(name);
}

/**
 * A yes-or-no parameter; undefined if it is absent.
 * @param {string} name
 */
export function flag(name) {
  const value = parameter(name);
  return value === undefined ? undefined : !/^(0|false|no|off)$/i.test(value);
}

/**
 * The items of a comma-separated parameter.
 * @param {string} name
 */
export function list(name) {
  return (parameter(name) ?? '').toLowerCase().split(',').map((item) => item.trim()).filter(Boolean);
}

/**
 * The current address with only some of its parameters.
 * @param {(name: string) => boolean} keeps gets each name in lower case
 */
export function addressWith(keeps) {
  const url = new URL(location.href);
  for (const name of [...url.searchParams.keys()]) {
    if (!keeps(name.toLowerCase())) url.searchParams.delete(name);
  }
  return url;
}
