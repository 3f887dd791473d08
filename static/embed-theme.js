// Finds the theme of the site around a figure, and gives it to the still.
//
// Sites switch themes by classes, attributes, style sheets or media queries, and many declare no
// `color-scheme`. The colour of their text shows the result of all of these.

/** @typedef {'dark' | 'light'} Theme */

/** A lightness this near to the middle, as of a grey quotation, says nothing about the theme. */
const UNCERTAIN = 0.2;
const SVG = /^data:image\/svg|\.svg(\?|$)/;

/**
 * The theme that a figure's attribute or link sets, or else that of its site.
 * @param {Element} element
 * @returns {Theme}
 */
export function themeOf(element) {
  const own = element.getAttribute('theme') ?? /(?:^|[?&;])theme=(\w+)/i.exec(element.getAttribute('scenario') ?? '')?.[1];
  const name = own?.toLowerCase();
  return name === 'dark' || name === 'light' ? name : themeAround(element);
}

/**
 * @param {Element} element
 * @returns {Theme}
 */
function themeAround(element) {
  const text = lightness(getComputedStyle(element).color);
  const parent = element === document.body ? null : element.parentElement;
  if (parent && Math.abs(text - 0.5) < UNCERTAIN) return themeAround(parent);
  return text > 0.5 ? 'dark' : 'light';
}

/**
 * From 0 to 1.
 * @param {string} colour a computed value
 */
function lightness(colour) {
  const [first = 0, second = 0, third = 0] = colour.match(/(?<=[( ])-?[\d.]+/g)?.map(Number) ?? [];
  if (colour.startsWith('ok')) return first;
  if (colour.startsWith('l')) return first / 100;
  return (0.3 * first + 0.6 * second + 0.1 * third) / (colour.startsWith('rgb') ? 255 : 1);
}

/**
 * An empty element that reports each change of the colour that it inherits.
 * @param {() => void} onChange
 */
export function themeProbe(onChange) {
  const probe = document.createElement('span');
  probe.style.cssText = 'position: absolute; transition: color 1ms';
  probe.addEventListener('transitionend', onChange);
  return probe;
}

/**
 * Styles the slot of a still, and so leaves the host page's nodes as they are.
 * @param {Theme} theme
 * @param {HTMLSlotElement} slot
 * @param {Element} element
 */
export function showStillIn(theme, slot, element) {
  slot.classList.toggle('dark', theme === 'dark');
  const [image, other] = element.querySelectorAll('img');
  const isReplaced = theme === 'dark' && image && !other && SVG.test(image.src);
  slot.style.setProperty('--quorumscope-still', isReplaced ? `url(${JSON.stringify(darkened(image.src))})` : 'normal');
}

/**
 * The address of a figure's picture in that figure's theme.
 * @param {Element} element
 * @param {HTMLImageElement} image
 */
export const stillSource = (element, image) => (themeOf(element) === 'dark' && SVG.test(image.src) ? darkened(image.src) : image.src);

/**
 * WebKit ignores the media query in an SVG image, so a still is also dark as the target `#dark`.
 * The stills of version 0.20.0 have only the query.
 * @param {string} url
 */
const darkened = (url) => `${url.replace('@media(prefers-color-scheme:dark)', '@media all')}#dark`;
