// Small helpers for the document. The loader runs in its head, before the body exists.

export const root = document.documentElement;

/** Resolves once the body is parsed. */
export const domReady = new Promise((resolve) => { addEventListener('DOMContentLoaded', resolve); });

/**
 * Creates an element.
 * @template {keyof HTMLElementTagNameMap} Tag
 * @param {Tag} tag
 * @param {Partial<HTMLElementTagNameMap[Tag]>} [properties]
 * @returns {HTMLElementTagNameMap[Tag]}
 */
export function element(tag, properties) {
  return Object.assign(document.createElement(tag), properties);
}
