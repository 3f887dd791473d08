// Somebody who tries everything: uses the page at random, as a seed says, and holds it to what is always so.
//
// Whatever was done before: nothing fails, the page answers, the run can be sent back to its start
// and made to go on, and what is on the page does not pile up. `monkey.test.mjs` keeps the seeds that
// found something. Search for more after a build: node tests/browser/monkey.mjs [SEEDS] [FROM]

import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { closeAll, newPage } from './chromium.mjs';

/** So many deeds of a seed, with a look at the page after every few of them. */
const DEEDS = 60;
const LOOK = 15;
/** More elements than this are on no page, whatever it shows. */
const MOST_ELEMENTS = 6_000;
/** Nor does the program need more bytes for runs as small as these. */
const MOST_BYTES = 400_000_000;
/** Frames that an answer may take: never so many on a machine that does its work. */
const PATIENCE = 900;

const KEYS = [
  'Space', 'ArrowRight', 'ArrowLeft', 'Period', 'Comma', 'BracketRight', 'BracketLeft', 'KeyL', 'KeyJ', 'KeyE', 'KeyR', 'KeyS', 'KeyD',
  'KeyZ', 'KeyY', 'KeyM', 'KeyI', 'KeyO', 'KeyX', 'Home', 'End', 'Escape', 'Enter', 'Tab', 'Delete', 'ArrowUp', 'ArrowDown', 'Digit3', 'Digit9',
];
const TEXTS = ['', '0', '-1', '5', '7', '13', '3.5', '1e9', '20..60', 'seven', '<b>x</b>', '∞🦀', ' 4 ', '999999999999999999999'];
const SIZES = [[1280, 800], [390, 844], [320, 568], [640, 400], [1920, 1080], [320, 256]];
const LINKS = readFileSync(new URL('../corpus/links.txt', import.meta.url), 'utf8').trim().split('\n').map((line) => line.split('\t')[1]);
const ADDRESSES = [...LINKS, '', '#', '#s=', '#s=1.%%%', '#s=9.abc', '#elsewhere'];
const FILES = [
  '{ "nodes": 7 }', '{ "nodes": 0 }', '{', '', 'a,b\n1,2\n', '{ "version": 1, "script": [{ "do": "crash", "node": 0, "at_ms": 100 }] }',
];

/** What can be done, and how often it is. */
const WAYS = [[click, 40], [press, 20], [type, 15], [drag, 10], [prepared, 5], [drop, 4], [address, 3], [size, 3]];

/** Chance from 0 to 1, the same for the same seed. */
function dice(seed) {
  let state = seed;
  return () => {
    state = (state + 0x6d2b79f5) | 0;
    let mixed = Math.imul(state ^ (state >>> 15), 1 | state);
    mixed = (mixed + Math.imul(mixed ^ (mixed >>> 7), 61 | mixed)) ^ mixed;
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 2 ** 32;
  };
}

const one = (list, chance) => list[Math.floor(chance() * list.length)];

/**
 * Uses a page as a seed says. What is wrong is an error that tells what was done before.
 *
 * The page may be one of either driver, since both have hands, keys and `evaluate`; `resize` gives
 * it another size.
 */
export async function use(page, seed, { deeds = DEEDS, resize }) {
  const chance = dice(seed);
  const done = [];
  try {
    for (let count = 1; count <= deeds; count += 1) {
      let left = chance() * WAYS.reduce((sum, [, weight]) => sum + weight, 0);
      const [way] = WAYS.find(([, weight]) => (left -= weight) < 0);
      done.push(`${way.name} …`);
      await watchFocus(page);
      done[done.length - 1] = `${way.name} ${await way(page, chance, resize)}`;
      if (page.problems.length > 0) throw new Error(page.problems.join('\n'));
      await keepsFocus(page);
      if (count % LOOK === 0) await alive(page);
    }
  } catch (error) {
    throw new Error(`seed ${seed}: ${error.message}\nafter:\n  ${done.slice(-LOOK).join('\n  ')}`, { cause: error });
  }
}

/**
 * Remembers the control that has the focus, until a pointer takes the focus away.
 * @param {{ evaluate: Function }} page
 */
function watchFocus(page) {
  return page.evaluate(() => {
    if (!('lastFocused' in globalThis)) {
      addEventListener('focusin', (event) => (globalThis.lastFocused = event.target), true);
      addEventListener('pointerdown', () => (globalThis.lastFocused = null), true);
    }
    globalThis.lastFocused = document.activeElement;
  });
}

/**
 * Fails if the focused control has gone, and nothing takes the focus.
 * @param {{ evaluate: Function }} page
 */
async function keepsFocus(page) {
  const lost = await page.evaluate(async (patience) => {
    for (let frame = 0; frame < patience; frame += 1) {
      await new Promise(requestAnimationFrame);
      const control = globalThis.lastFocused;
      const hasGone = control && (control.getClientRects().length === 0 || control.disabled);
      if (!hasGone || !document.hasFocus() || ![document.body, control].includes(document.activeElement)) return null;
    }
    return globalThis.lastFocused.outerHTML.slice(0, 200);
  }, PATIENCE);
  if (lost) throw new Error(`the focus was lost with ${lost}`);
}

/** Whatever was done: the page says no fault, holds no heap of things, and its run can be played. */
async function alive(page) {
  const wrong = await page.evaluate(async ([most, bytes, patience]) => {
    // What was asked for before may still be on its way, and then the deed is to be done again.
    const soon = async (fits, deed) => {
      for (let frame = 0; frame < patience; frame += 1) {
        if (frame % 60 === 0) await deed?.();
        if (fits()) return true;
        await new Promise(requestAnimationFrame);
      }
      return false;
    };
    if (document.querySelector('.fatal')) return document.querySelector('.fatal').textContent;
    const elements = document.querySelectorAll('*').length;
    if (elements > most) return `${elements} elements are on the page`;
    const held = globalThis.hasStarted?.memory?.buffer.byteLength ?? 0;
    if (held > bytes) return `the program holds ${held} bytes`;
    for (const dialog of document.querySelectorAll('dialog[open]')) dialog.close();
    const main = document.querySelector('main');
    const button = (name) => document.querySelector(`.transport button[aria-label^="${name}"]`);
    if (!(await soon(() => button('Play'), () => button('Pause')?.click()))) return 'Pause does not pause';
    const atStart = () => document.querySelector('.clock b').textContent === '0.0 ms';
    const restart = async () => {
      document.querySelector('.playback-options > [aria-expanded=false]')?.click();
      await new Promise(requestAnimationFrame);
      [...document.querySelectorAll('.playback-options .item')].find((item) => item.textContent === 'Back to the start')?.click();
    };
    if (!(await soon(atStart, restart))) return 'the run does not go back to its start';
    const { events } = main.dataset;
    document.querySelector('.transport button[aria-label$=" forward"]').click();
    if (!(await soon(() => main.dataset.events !== events || main.dataset.ended === 'true'))) return 'the run does not go on';
    return null;
  }, [MOST_ELEMENTS, MOST_BYTES, PATIENCE]);
  if (wrong) throw new Error(wrong);
}

/** A place on something that can be seen and used, and what it is called. */
function find(page, selector, chance) {
  return page.evaluate(([wanted, part]) => {
    const seen = [...document.querySelectorAll(wanted)].flatMap((element) => {
      const { x, y, width, height } = element.getBoundingClientRect();
      const [left, top] = [x + width / 2, y + height / 2];
      const there = width > 0 && document.elementFromPoint(left, top);
      return there && (element === there || element.contains(there)) ? [{ element, left, top }] : [];
    });
    const found = seen[Math.floor(part * seen.length)];
    if (!found) return null;
    const { element, left, top } = found;
    const name = (element.getAttribute('aria-label') ?? element.title) || element.textContent || element.id;
    return { left, top, name: `${element.localName} "${name.trim().slice(0, 40)}"`, kind: element.localName };
  }, [selector, chance()]);
}

async function click(page, chance) {
  const found = await find(page, 'button:not(:disabled), summary, label, [role=tab], [role=option], input[type=checkbox]', chance);
  if (!found) return 'nothing';
  const button = chance() < 0.1 ? 'right' : 'left';
  await page.mouse.click(found.left, found.top, { button });
  return `${found.name} ${button}`;
}

async function press(page, chance) {
  const [key, shift] = [one(KEYS, chance), chance() < 0.15];
  if (shift) await page.keyboard.down('Shift');
  await page.keyboard.press(key);
  if (shift) await page.keyboard.up('Shift');
  return shift ? `Shift+${key}` : key;
}

async function type(page, chance) {
  const found = await find(page, 'input:not([type=checkbox], [type=file]), select:not(#language), textarea', chance);
  if (!found) return 'nowhere';
  const text = one(TEXTS, chance);
  await page.evaluate(([left, top, value]) => {
    const field = document.elementFromPoint(left, top);
    field.focus();
    if (field.localName === 'select') field.selectedIndex = value.length % field.options.length;
    else field.value = value;
    for (const name of ['input', 'change']) field.dispatchEvent(new Event(name, { bubbles: true }));
  }, [found.left, found.top, text]);
  return `"${text}" into ${found.name}`;
}

async function drag(page, chance) {
  const found = await find(page, '.stage, .scrub, .deck canvas, [data-fault], .actor', chance);
  if (!found) return 'nothing';
  const [wide, high] = await page.evaluate(() => [innerWidth, innerHeight]);
  const far = (from, most) => Math.min(Math.max(from + Math.round((chance() - 0.5) * 400), 0), most - 1);
  const [left, top] = [far(found.left, wide), far(found.top, high)];
  await page.mouse.move(found.left, found.top);
  await page.mouse.down();
  await page.mouse.move(left, top, { steps: 4 });
  await page.mouse.up();
  return `${found.name} to ${left}, ${top}`;
}

/** Opens a run of the gallery, wherever that is. */
async function prepared(page, chance) {
  return page.evaluate(async (part) => {
    [...document.querySelectorAll('[role=tab], .panel-list button')].find((tab) => tab.textContent.trim() === 'Scenarios')?.click();
    await new Promise((painted) => requestAnimationFrame(() => requestAnimationFrame(painted)));
    document.querySelector('.more-scenarios:not([open]) > summary')?.click();
    await new Promise((painted) => requestAnimationFrame(() => requestAnimationFrame(painted)));
    // Those of a closed dialog are out of reach.
    const cards = [...document.querySelectorAll('button.card')].filter((card) => card.checkVisibility());
    const card = cards[Math.floor(part * cards.length)];
    card?.click();
    return card?.querySelector('b').textContent ?? 'nothing';
  }, chance());
}

async function drop(page, chance) {
  const text = one(FILES, chance);
  await page.evaluate((content) => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([content], 'run.json', { type: 'application/json' }));
    for (const name of ['dragenter', 'dragover', 'drop']) {
      document.querySelector('main').dispatchEvent(new DragEvent(name, { dataTransfer, bubbles: true, cancelable: true }));
    }
  }, text);
  return JSON.stringify(text);
}

async function address(page, chance) {
  const hash = one(ADDRESSES, chance);
  await page.evaluate((there) => void (location.hash = there), hash);
  return hash;
}

async function size(page, chance, resize) {
  const [width, height] = one(SIZES, chance);
  await resize(width, height);
  return `${width} × ${height}`;
}

/** Uses a new page of Chromium as a seed says. */
export async function tries(seed, deeds) {
  const page = await newPage({ path: '?autoplay=1' });
  await page.evaluate(() => (globalThis.print = () => {}));
  const resize = (width, height) => page.setViewportSize({ width, height });
  try {
    await use(page, seed, { deeds, resize });
  } finally {
    await page.context().close();
  }
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const [count = 100, from = 1] = process.argv.slice(2).map(Number);
  try {
    for (let seed = from; seed < from + count; seed += 1) {
      await tries(seed).catch((error) => {
        console.log(error.message);
        process.exitCode = 1;
      });
    }
    console.log(`seeds ${from} to ${from + count - 1} were tried`);
  } finally {
    await closeAll();
  }
}
