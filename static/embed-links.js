// Turns each linked picture, `[![sentence](still.svg)](PAGE?…&figure)` in Markdown, into a figure.
//
// A framework may own the link, so it is never moved or changed. The element stands before it with a
// copy as its still, and a rule hides the link for as long as the element is there.

import { LINKED, adoptStyle } from './embed-style.js';

/** The heights of a figure and of a twin figure. */
const HEIGHTS = { single: 400, twin: 480 };
const HYDRATION_POLL_MS = 50;
/** Inline, because site themes have rules for every link and image. */
const LINK_STYLE = 'display: block; height: 100%; margin: 0; padding: 0; border: 0; background: none; outline-offset: -3px';
const IMAGE_STYLE = 'display: block; width: 100%; height: 100%; max-height: none; margin: 0; padding: 0; border: 0; object-fit: contain';

/**
 * @typedef {object} LinkedPicture
 * @property {HTMLAnchorElement} link
 * @property {HTMLImageElement} image
 * @property {string} source the address of the image
 * @property {Map<string, string>} parameters those of the link, by their names in lower case
 */

/**
 * Keeps the figures in step with the document's links.
 * @param {URL} page the folder of the page that the links must lead to
 */
export function watchLinks(page) {
  // Each snippet loads the script again, and a pinned version has a script of its own.
  const mark = Symbol.for(`quorumscope ${page}`);
  if (Reflect.has(document, mark)) return;
  Reflect.set(document, mark, true);
  let isDue = false;
  // A router patches in several microtasks, and counts the children meanwhile.
  const schedule = () => {
    if (!isDue) requestAnimationFrame(update);
    isDue = true;
  };
  const update = () => {
    isDue = false;
    const pictures = linkedPictures(page);
    if (pictures.length > 0 && isHydrating()) {
      pictures.forEach(reserveHeight);
      setTimeout(schedule, HYDRATION_POLL_MS);
      return;
    }
    const current = new Set(pictures.map((picture) => standInOf(picture) ?? addStandIn(picture, page)));
    for (const element of document.querySelectorAll(`quorumscope-run[${LINKED}]`)) {
      if (element.getAttribute('page') === page.href && !current.has(element)) element.remove();
    }
    adoptStyle(document);
  };
  new MutationObserver(schedule).observe(document, { subtree: true, childList: true, attributeFilter: ['href', 'src', 'alt'] });
  schedule();
}

/**
 * Whether every linked picture has its figure by now.
 * @param {URL} page
 */
export function hasAllFigures(page) {
  return linkedPictures(page).every(standInOf);
}

/** @param {URL} page */
function linkedPictures(page) {
  return [...document.querySelectorAll('a')].flatMap((link) => linkedPicture(link, page) ?? []);
}

/** Whether Docusaurus or VitePress has yet to compare the document with its own rendering. */
function isHydrating() {
  if (document.documentElement.dataset.hasHydrated === 'false') return true;
  return document.querySelector('meta[name=generator][content^=VitePress]') !== null
    && !('__vue_app__' in (document.getElementById('app') ?? {}));
}

/**
 * @param {HTMLAnchorElement | SVGAElement} link
 * @param {URL} page
 * @returns {LinkedPicture | undefined}
 */
function linkedPicture(link, page) {
  if (!(link instanceof HTMLAnchorElement) || !link.search) return undefined;
  const [image, other] = link.querySelectorAll('img');
  if (!image || other || link.textContent?.trim()) return undefined;
  // An editor would save the element with its text.
  if (link.isContentEditable || link.closest('quorumscope-run')) return undefined;
  const folder = link.pathname.replace(/\/(index\.html)?$/, '');
  if (link.origin !== page.origin || `${folder}/` !== page.pathname) return undefined;
  const parameters = new Map([...new URLSearchParams(link.search)].map(([name, value]) => [name.toLowerCase(), value]));
  if (/^(0|false|no|off)$/i.test(parameters.get('figure') ?? 'no')) return undefined;
  // A script that loads images lazily never gets to a hidden one.
  return { link, image, source: image.dataset.src ?? image.src, parameters };
}

/** @param {LinkedPicture} picture */
const heightOf = ({ parameters }) => (parameters.has('twin') ? HEIGHTS.twin : HEIGHTS.single);

/**
 * Gives a picture the height of its figure, by an animation, which changes no attribute.
 * @param {LinkedPicture} picture
 */
function reserveHeight(picture) {
  const { image } = picture;
  if (image.getAnimations().length === 0) image.animate({ height: `${heightOf(picture)}px` }, { fill: 'forwards' });
}

/**
 * The element before a link, if it shows what the link does now.
 * @param {LinkedPicture} picture
 */
function standInOf({ link, image, source }) {
  const element = link.previousElementSibling;
  if (!element?.hasAttribute(LINKED)) return undefined;
  const copy = element.querySelector('img');
  const isSame = copy?.getAttribute('src') === source && copy.alt === image.alt && copy.closest('a')?.href === link.href;
  return isSame ? element : undefined;
}

/**
 * @param {LinkedPicture} picture
 * @param {URL} page
 */
function addStandIn(picture, page) {
  const { link, image, source, parameters } = picture;
  const still = create('a', { href: link.href, target: '_blank', rel: 'noopener' }, LINK_STYLE);
  still.append(create('img', { src: source, alt: image.alt }, IMAGE_STYLE));
  const element = create('quorumscope-run', {
    [LINKED]: '',
    page: page.href,
    scenario: `?${new URLSearchParams(link.search)}${/^#s(=|%3D)/i.test(link.hash) ? link.hash : ''}`,
    figure: parameters.get('figure') ?? '',
    height: String(heightOf(picture)),
    ...(image.alt && { title: image.alt }),
    // Otherwise the sentence would change to the reader's language when the live figure takes over.
    ...(!parameters.has('lang') && { lang: 'en' }),
  });
  element.append(still);
  const hasFocus = document.activeElement === link;
  link.before(element);
  // The image is hidden by now, so a margin of `auto` is read as such.
  const { display, margin, verticalAlign } = getComputedStyle(image);
  Object.assign(element.style, { display: display === 'block' ? display : 'inline-block', margin, verticalAlign });
  if (hasFocus) still.focus({ preventScroll: true });
  return element;
}

/**
 * @param {string} name
 * @param {Record<string, string>} attributes
 * @param {string} style
 */
function create(name, attributes, style = '') {
  const element = document.createElement(name);
  for (const [attribute, value] of Object.entries(attributes)) element.setAttribute(attribute, value);
  element.style.cssText = style;
  return element;
}
