// The method `localeCompare`, with the order that Node.js has for English. QuickJS compares code points.
//
// This is the Unicode Collation Algorithm with a small table: the base characters decide first, then
// the accents, then the case. The complete table would be larger than the JavaScript engine.

'use strict';

/** These precede all other characters, in this order. The option `ignorePunctuation` skips them. */
const PUNCTUATION = '\t\n\v\f\r\x85 _-‐‒–—―,;:!¡?¿.·\'"«»()[]{}§¶@*/\\&#%†‡•';
const SYMBOLS = '`´^¯¨¸°©®+±÷×<=>¬|¦~';
const CURRENCIES = '¤¢$£¥€';
const ALPHABET = '0123456789abcdefghiıjklmnŋopqĸrstŧuvwxyzþ';
/** The combining accents of Latin letters, in order. The last three stand for small differences, such as that of ß from ss. */
const ACCENTS = '\u0301\u0300\u0306\u0302\u030c\u030a\u0308\u030b\u0303\u0307\u0338\u0327\u0328\u0304\u0335\u0309\u031b\u0323\u0326\u036d\u036e\u036f';
/** The characters that are not sorted as Unicode decomposes them. @type {Record<string, string>} */
const EXPANSIONS = {
  ß: 's\u036fs', æ: 'a\u036fe', œ: 'o\u036fe', ø: 'o\u0338', đ: 'd\u0335', ð: 'd\u036f', ħ: 'h\u0335', ł: 'l\u0335',
  ς: 'σ', й: 'й', '‘': '\'\u036d', '’': '\'\u036e', '‚': '\'\u036f', '“': '"\u036d', '”': '"\u036e', '„': '"\u036f',
};
// eslint-disable-next-line no-control-regex
const IGNORED = /[\0-\x08\x0e-\x1f\x7f-\x84\x86-\x9f\p{Default_Ignorable_Code_Point}]/u;
const MARK = /\p{M}/u;
const LETTER = /[\p{L}\p{N}]/u;

/** The characters outside the table are sorted by code point, at the place of one of these two. */
const OTHER_SYMBOL = '\ufffe';
const OTHER_LETTER = '\uffff';
const ORDER = PUNCTUATION + SYMBOLS + OTHER_SYMBOL + CURRENCIES + ALPHABET + OTHER_LETTER;
/** A cache of sort keys is emptied when its texts have this many characters, with 20 added for each text. */
const MAX_CACHED = 300_000;

/** @typedef {'bases' | 'accents' | 'cases' | 'upperFirst' | 'variants' | 'upperFirstVariants'} Level */
/**
 * What a character adds to the sort key of each level. A key is a string, which the engine compares
 * in far fewer ticks than a loop would.
 * @typedef {Record<Level, string> & {isPunctuation: boolean}} Weights
 */

/** @param {string} character */
function baseWeight(character) {
  const index = ORDER.indexOf(character);
  if (index >= 0) return String.fromCharCode(index);
  return String.fromCharCode(ORDER.indexOf(LETTER.test(character) ? OTHER_LETTER : OTHER_SYMBOL)) + character;
}

/** @param {string} character @returns {Weights} */
function weigh(character) {
  const lower = character.toLowerCase();
  const spelling = ORDER.includes(lower) ? lower : EXPANSIONS[lower] ?? lower.normalize('NFKD');
  let bases = '';
  let accents = '';
  let count = 0;
  for (const part of spelling.replace(IGNORED, '')) {
    if (MARK.test(part)) {
      accents += ACCENTS.includes(part) ? String.fromCharCode(ACCENTS.indexOf(part) + 1) : part;
    } else {
      bases += baseWeight(part);
      accents += '\0';
      count++;
    }
  }
  const isUpper = lower !== character;
  const cases = String(Number(isUpper));
  const upperFirst = String(Number(!isUpper));
  // A variant, such as a ligature or a superscript, follows the plain character of the same case.
  const variant = Number(spelling !== lower && spelling !== lower.normalize('NFD') && !/[\u0335\u0338]/.test(spelling));
  return {
    bases,
    accents,
    cases: cases.repeat(count),
    upperFirst: upperFirst.repeat(count),
    variants: (cases + variant).repeat(count),
    upperFirstVariants: (upperFirst + variant).repeat(count),
    isPunctuation: PUNCTUATION.includes(spelling[0]),
  };
}

/** @type {Record<string, Weights>} Those of ASCII are computed now, when no server pays for the ticks. */
const knownWeights = Object.create(null);
for (let code = 0; code < 128; code++) knownWeights[String.fromCharCode(code)] = weigh(String.fromCharCode(code));

/** A number weighs as one character, and the one with more digits is the greater. @param {string} digits @param {Level} level */
function numberWeight(digits, level) {
  if (level !== 'bases') return knownWeights[0][level];
  const significant = digits[0] === '0' ? digits.replace(/^0+/, '') : digits;
  return knownWeights[0].bases + String.fromCharCode(significant.length) + significant;
}

/** @param {string} text @param {Level} level @param {Intl.CollatorOptions} options */
function sortKey(text, level, { numeric, ignorePunctuation }) {
  const pieces = [];
  let digits = '';
  for (const character of text.normalize()) {
    if (numeric && character <= '9' && character >= '0') {
      digits += character;
      continue;
    }
    if (digits) pieces[pieces.length] = numberWeight(digits, level);
    digits = '';
    const weights = knownWeights[character] ??= weigh(character);
    if (!ignorePunctuation || !weights.isPunctuation) pieces[pieces.length] = weights[level];
  }
  if (digits) pieces.push(numberWeight(digits, level));
  return pieces.join('');
}

/** Sorting compares each text many times, so its key of base characters is kept, for each choice of options. */
const caches = Array.from({ length: 4 }, () => Object.create(null));
let cachedSize = 0;

/** @param {string} text @param {Intl.CollatorOptions} options @param {number} choice An index of `caches`. */
function cacheKey(text, options, choice) {
  cachedSize += text.length + 20;
  if (cachedSize > MAX_CACHED) {
    for (const index of caches.keys()) caches[index] = Object.create(null);
    cachedSize = text.length;
  }
  caches[choice][text] = sortKey(text, 'bases', options);
  return caches[choice][text];
}

/** The levels that decide between texts with equal base characters. @param {Intl.CollatorOptions} options @returns {Level[]} */
function finerLevels({ sensitivity = 'variant', caseFirst }) {
  if (sensitivity === 'base') return [];
  if (sensitivity === 'accent') return ['accents'];
  if (sensitivity === 'case') return [caseFirst === 'upper' ? 'upperFirst' : 'cases'];
  if (sensitivity === 'variant') return ['accents', caseFirst === 'upper' ? 'upperFirstVariants' : 'variants'];
  throw new RangeError('The sensitivity of localeCompare is "base", "accent", "case" or "variant".');
}

/** @param {string} one @param {string} other @param {Intl.CollatorOptions} options */
function breakTie(one, other, options) {
  for (const level of finerLevels(options)) {
    const key = sortKey(one, level, options);
    const otherKey = sortKey(other, level, options);
    if (key !== otherKey) return key < otherKey ? -1 : 1;
  }
  return 0;
}

/** @type {Intl.CollatorOptions} */
const NO_OPTIONS = {};

/** @this {unknown} @param {unknown} that @param {unknown} [locale] @param {Intl.CollatorOptions} [options] */
function localeCompare(that, locale, options) {
  const one = `${this}`;
  const other = `${that}`;
  if (one === other) return 0;
  options ??= NO_OPTIONS;
  // The name of a locale can ask for numeric order too, as `en-u-kn` does.
  if (locale && String(locale).includes('-kn')) options = { numeric: !String(locale).includes('-kn-false'), ...options };
  const choice = (options.numeric ? 1 : 0) + (options.ignorePunctuation ? 2 : 0);
  const key = caches[choice][one] ?? cacheKey(one, options, choice);
  const otherKey = caches[choice][other] ?? cacheKey(other, options, choice);
  if (key === otherKey) return breakTie(one, other, options);
  return key < otherKey ? -1 : 1;
}

Object.defineProperty(String.prototype, 'localeCompare', { value: localeCompare });
