// Finds the figures of a host page that can be presented, and their headings.

/**
 * @typedef {object} Slide
 * @property {HTMLElement} original the element in the text
 * @property {string} heading
 * @property {boolean} hasPositions whether the figure moves its controls after its last step, as the parameter `then` asks
 * @property {() => HTMLElement} copy makes a figure of the same run that belongs to no page yet
 */

/** The slide decks of reveal.js, Marp, Slidev, remark and impress.js, which have their own keys. */
const DECKS = '.reveal, [data-bespoke-view], .slidev-layout, .remark-slide, #impress';
/** The parameters of what is no figure: a lesson, an exercise, and runs side by side. */
const NO_FIGURE = ['lesson', 'chapter', 'course', 'route', 'tour', 'reveal', 'beside'];
/** What says how an element sits in its page, or starts by itself. */
const NOT_COPIED = /^(id|class|style|slot|height|hidden|inert|tabindex|autoplay|loop|runonclick|loading)$|^(data-|aria-|on)/;
/** The text of the link that site generators add to a heading. */
const PERMALINK = /^[\s#¶§\u200b]*$/;
/** What the reader has not been shown, such as a solution that is folded away. */
const CONCEALED = '[hidden], details:not([open]) > :not(summary)';

/**
 * @param {Document} page
 * @param {(element: Element) => string} pageOf the copy of Quorumscope that runs an element
 * @returns {Slide[]}
 */
export function slidesOf(page, pageOf) {
  let heading = page.title;
  const slides = [];
  for (const node of page.querySelectorAll('h1, h2, h3, h4, h5, h6, quorumscope-run')) {
    if (!(node instanceof HTMLElement) || node.closest(`${CONCEALED}, ${DECKS}`)) continue;
    if (node instanceof HTMLHeadingElement) heading = headingText(node);
    else if (isPresentable(node)) slides.push({ original: node, heading, hasPositions: hasParameter(node, 'then'), copy: () => copyOf(node, pageOf(node)) });
  }
  return slides;
}

/** @param {HTMLHeadingElement} heading */
function headingText(heading) {
  const copy = /** @type {HTMLElement} */ (heading.cloneNode(true));
  for (const link of copy.querySelectorAll('a')) if (PERMALINK.test(link.textContent)) link.remove();
  return copy.textContent.trim();
}

/** @param {Element} element */
function isPresentable(element) {
  return element.hasAttribute('figure') || !NO_FIGURE.some((name) => hasParameter(element, name));
}

/**
 * Returns whether an element gives a parameter, as an attribute or in the link of its scenario.
 * @param {Element} element
 * @param {string} name
 */
function hasParameter(element, name) {
  const query = new URLSearchParams(element.getAttribute('scenario')?.replaceAll('&amp;', '&').replace(/^[^?]*\?/, ''));
  return element.hasAttribute(name) || query.has(name);
}

/**
 * The copy has no still. `embed-slide.js` shows that only if the figure cannot load.
 * @param {Element} original
 * @param {string} page
 */
function copyOf(original, page) {
  const copy = document.createElement(original.localName);
  for (const { name, value } of original.attributes) if (!NOT_COPIED.test(name)) copy.setAttribute(name, value);
  // A player becomes a figure, which has one picture.
  if (!original.hasAttribute('figure') && !/[?&;]figure\b|^figure\b/.test(original.getAttribute('scenario') ?? '')) {
    copy.setAttribute('view', 'stage');
  }
  const own = /(?:^|[?&;])figure=([^&#]*)/.exec(original.getAttribute('scenario') ?? '')?.[1] ?? '';
  copy.setAttribute('figure', original.getAttribute('figure') ?? new URLSearchParams(`figure=${own}`).get('figure') ?? '');
  copy.setAttribute('autoplay', '0');
  copy.setAttribute('page', page);
  return copy;
}
