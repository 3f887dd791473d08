// Offers each figure for other sites, plays the first, and marks the reader's place in the contents.
// The primer and the pages of figures/ read without it.
// It runs before `embed.js`, so it sees the figures as they were written.

(() => {
  const template = /** @type {HTMLTemplateElement} */ (document.getElementById('offer'));
  const site = new URL('../', /** @type {HTMLScriptElement} */ (document.currentScript).src).href;

  /** @param {string} address */
  const absolute = (address) => new URL(address, location.href).href;

  /**
   * A figure as HTML for another site.
   * @param {HTMLElement} figure
   */
  function snippet(figure) {
    // In a document without a window, the copy does not become a live figure.
    const copy = document.implementation.createHTMLDocument().importNode(figure, true);
    for (const link of copy.querySelectorAll('a')) link.href = absolute(link.getAttribute('href') ?? '');
    for (const name of Object.keys(copy.dataset)) delete copy.dataset[name];
    // In the gallery it is a linked picture, whose file has the sentence.
    if (!copy.querySelector('quorumscope-run')) {
      const { alt, src } = /** @type {HTMLImageElement} */ (figure.querySelector('img'));
      copy.querySelector('a')?.replaceChildren(Object.assign(copy.ownerDocument.createElement('img'), { alt, src }));
      copy.querySelector('figcaption')?.remove();
    }
    return `<script src="${site}embed.js" async></script>\n${copy.outerHTML}\n`;
  }

  /**
   * The forms that a figure has, by the values of their radio buttons.
   * @param {HTMLElement} figure
   * @returns {Record<string, string | undefined>}
   */
  function forms(figure) {
    /** @param {string | undefined} text */
    const forAnySite = (text) => text?.replace(/(\]\(|src=")((?:\.\.?\/)+)/g, (_, before, folder) => before + absolute(folder));
    return {
      markdown: forAnySite(figure.dataset.markdown),
      obsidian: forAnySite(figure.dataset.obsidian),
      html: figure.querySelector('quorumscope-run, a > img') ? snippet(figure) : undefined,
    };
  }

  /** @type {(figure: HTMLElement, index: number) => void} */
  function offer(figure, index) {
    const details = /** @type {HTMLElement} */ (template.content.children[0].cloneNode(true));
    const field = /** @type {HTMLTextAreaElement} */ (details.querySelector('textarea'));
    const status = /** @type {HTMLElement} */ (details.querySelector('[role=status]'));
    const texts = forms(figure);
    for (const radio of details.querySelectorAll('input')) {
      const text = texts[radio.value];
      if (text === undefined) {
        radio.parentElement?.remove();
        continue;
      }
      radio.name = `form-${index}`;
      radio.checked = !field.value;
      field.value ||= text;
      radio.addEventListener('change', () => {
        field.value = text;
        status.replaceChildren();
      });
    }
    details.addEventListener('toggle', () => status.replaceChildren());
    details.querySelector('button')?.addEventListener('click', async () => {
      // Where the clipboard is refused, the selected text can be copied by hand.
      field.select();
      const isCopied = await navigator.clipboard?.writeText(field.value).then(() => true, () => false);
      if (isCopied) status.textContent = status.dataset.done ?? '';
    });
    figure.after(details);
  }

  /**
   * A figure loads again when the reader comes back to it, and must then stand still.
   * @param {Element} run
   */
  function playOnce(run) {
    run.setAttribute('autoplay', '');
    run.addEventListener('drawn', () => run.removeAttribute('autoplay'));
  }

  /** @param {IntersectionObserverEntry[]} entries */
  function markPlace(entries) {
    for (const { target, isIntersecting } of entries) {
      const link = document.querySelector(`.contents a[href="#${target.id}"]`);
      if (isIntersecting) link?.setAttribute('aria-current', 'location');
      else link?.removeAttribute('aria-current');
    }
  }

  /**
   * A host may have left out the folder that a link leads to, and the offline copy lacks it.
   * @param {HTMLAnchorElement} link
   */
  async function keepIfPresent(link) {
    const isPresent = navigator.onLine && await fetch(link.href, { method: 'HEAD' }).then((response) => response.ok, () => false);
    if (!isPresent) link.remove();
  }

  /** Has the service worker save this page and its files. Each live figure saves its own. */
  async function saveForOffline() {
    const registration = await navigator.serviceWorker.register(`${site}sw.js`);
    const files = performance.getEntriesByType('resource').map(({ name }) => name);
    const worker = registration.installing ?? registration.waiting ?? registration.active;
    worker?.postMessage({ lesson: [], parts: [absolute('index.html'), ...files] });
  }

  // The browser may allow none.
  addEventListener('load', () => saveForOffline().catch(() => {}));
  document.querySelectorAll('figure').forEach(offer);
  document.querySelector('.present')?.removeAttribute('hidden');
  for (const address of document.querySelectorAll('[data-site]')) address.textContent = site;
  for (const link of document.querySelectorAll('a')) if ('optional' in link.dataset) void keepIfPresent(link);
  const first = document.querySelector('quorumscope-run');
  if (first && !matchMedia('(prefers-reduced-motion: reduce)').matches) playOnce(first);
  // Only the section on a line near the top of the window is the current one.
  const observer = new IntersectionObserver(markPlace, { rootMargin: '-25% 0px -75%' });
  for (const section of document.querySelectorAll('section')) observer.observe(section);
})();
