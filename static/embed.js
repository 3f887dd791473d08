// Puts runs of Quorumscope into a page:
//
//   <script src="https://…/embed.js" async></script>
//   <quorumscope-run scenario="normal-case" autoplay></quorumscope-run>
//
// `scenario` is a link or its code, a document as JSON, the name of a preset, or
// a query such as "n=7&f=2&behaviour=silent". `height` fixes the height, which
// else follows the content; `page` names another Quorumscope page than the one
// this script came from. `lesson` is a lesson's link, or the path of its file from
// that page. All other attributes are parameters of the page.
// With `figure`, the children are a still: see `embed-figure.js`, which the build joins in.
import { Figure } from './embed-figure.js';
import { watchLinks } from './embed-links.js';
import { needsReload, parametersOf } from './embed-parameters.js';
import { watchPresentation } from './embed-present.js';
import { adoptStyle } from './embed-style.js';

(() => {
  const NAME = 'quorumscope-run';
  const CONTEXT = 'quorumscope';

  const script = document.currentScript?.src ?? document.baseURI;
  watchLinks(new URL('./', script));
  if (customElements.get(NAME)) return;

  /** The copy of the page that an element was written for. Only the first script of a site defines the element. */
  function copyFor(element) {
    const own = (element.closest('figure') ?? element).previousElementSibling;
    if (own?.matches('script[src$="/embed.js"]')) return own.src;
    // A router drops scripts, but a still has a link to its copy.
    return /^[^?#]*\/v\/\d[^/?#]*\//.exec(element.querySelector('a[href]')?.href ?? '')?.[0] ?? script;
  }

  /** What a scenario adds to the address: names and values for the query, or a fragment. */
  function address(scenario) {
    const text = scenario.trim().replaceAll('&amp;', '&');
    // The page repairs a code that was wrapped, and finds its end.
    const code = /[#?&]s(?:=|%3D)([^&#]+)/i.exec(text)?.[1].replace(/\s+/g, '%20') ?? /^\d+\.[\w-]+=*$/.exec(text)?.[0];
    if (code) return { query: /^[^?#]*\?([^#]*)#/.exec(text)?.[1].replace(/\s+/g, '') ?? '', fragment: `#s=${code}` };
    if (text.startsWith('{')) return { query: '', fragment: '', document: text };
    if (text.includes('=')) return { query: text.slice(text.indexOf('?') + 1), fragment: '' };
    return { query: text && `preset=${encodeURIComponent(text)}`, fragment: '' };
  }

  /** The name from which a frame reads the title of a document that it has not been sent yet. */
  function frameName(text) {
    try {
      const { protocol, title } = JSON.parse(text);
      return `${CONTEXT}:${JSON.stringify({ protocol, title })}`;
    } catch {
      return '';
    }
  }

  class QuorumscopeRun extends HTMLElement {
    static observedAttributes = ['scenario', 'lesson'];
    #frame;
    #calls = new Map();
    #last = 0;
    #ready;
    #firstCall;
    /** @type {InstanceType<typeof Figure> | undefined} */
    #figure;
    // A frame of another origin cannot see that it nears the viewport, but it loads when it is called.
    #nearness = new IntersectionObserver((entries) => entries.some((entry) => entry.isIntersecting) && this.#wake(), { rootMargin: '50%' });
    #onMessage = (event) => this.#hear(event);
    /** The attributes as they were when `#repair` last looked. */
    #attributes;
    // A router may patch any attribute, and remove the frame.
    #changes = new MutationObserver(() => this.#repair());

    connectedCallback() {
      addEventListener('message', this.#onMessage);
      adoptStyle(this);
      this.#attributes = this.#readAttributes();
      this.#changes.observe(this, { attributes: true, childList: true });
      this.#start();
    }

    disconnectedCallback() {
      removeEventListener('message', this.#onMessage);
      this.#attributes = undefined;
      this.#changes.disconnect();
      this.#nearness.disconnect();
      this.#forget('the element was removed from the page');
      this.#figure?.disconnect();
    }

    attributeChangedCallback() {
      this.#repair();
    }

    /** Calls a method of the run, such as `call('step', { unit: 'phase' })`; a promise of its result. */
    async call(method, params = {}) {
      this.#repair();
      const send = () => this.#send(method, params);
      return this.#figure ? this.#figure.call(method, send) : send();
    }

    /** Makes the frame of a player, or lets a figure wait for its turn. */
    #start() {
      if (this.hasAttribute('figure') && !this.#figure) {
        this.#frame?.remove();
        this.#figure = new Figure(this, { open: () => this.#open(), close: () => this.#close(), play: () => this.call('play') });
      }
      if (this.#figure) this.#figure.connect();
      else this.#show();
    }

    /** @returns {Map<string, string>} */
    #readAttributes() {
      return new Map([...this.attributes].map(({ name, value }) => [name, value]));
    }

    /** Starts again if the host page has changed what the frame shows, or has removed it. */
    #repair() {
      const before = this.#attributes;
      if (!before) return;
      this.#attributes = this.#readAttributes();
      if (needsReload(before, this.#attributes) || (this.#frame && !this.contains(this.#frame))) {
        this.#figure?.reset();
        this.#start();
      }
      if (this.#frame && this.title) this.#frame.title = this.title;
      this.#figure?.fit();
    }

    /** @type {(method: string, params?: object) => Promise<unknown>} */
    async #send(method, params = {}) {
      this.#wake();
      await this.#ready?.promise;
      const id = ++this.#last;
      const answer = new Promise((resolve, reject) => this.#calls.set(id, { resolve, reject }));
      this.#frame.contentWindow.postMessage({ context: CONTEXT, v: 1, id, method, params }, '*');
      return answer;
    }

    #show() {
      this.#forget('the run was replaced by another');
      const ready = {};
      ready.promise = new Promise((resolve, reject) => Object.assign(ready, { resolve, reject }));
      this.#ready = ready;
      const { query, fragment, document: scenario } = address(this.getAttribute('scenario') ?? '');
      const url = new URL(this.getAttribute('page') ?? './', copyFor(this));
      for (const [name, value] of new URLSearchParams(query)) url.searchParams.set(name, value);
      for (const [name, value] of parametersOf(this.#readAttributes())) url.searchParams.set(name, value);
      if (/^(de|en|es)(-|$)/i.test(this.lang)) url.searchParams.set('lang', this.lang);
      url.searchParams.set('embed', '1');
      if (this.#figure) url.searchParams.set('theme', this.#figure.theme());
      const height = this.getAttribute('height');
      if (!height && !this.#figure) url.searchParams.set('autoresize', '1');
      const lesson = /#l(=|%3D)[^&#]+/i.exec(this.getAttribute('lesson')?.trim() ?? '')?.[0].replace(/\s+/g, '%20');
      if (lesson) url.searchParams.delete('lesson');
      url.hash = lesson ?? fragment;
      const frame = document.createElement('iframe');
      frame.src = url.href;
      frame.title = this.getAttribute('title') ?? 'A run in Quorumscope';
      if (scenario) frame.name = frameName(scenario);
      frame.allow = 'clipboard-write';
      // A page that is isolated takes only such frames from hosts that send no headers for it.
      frame.credentialless = globalThis.crossOriginIsolated === true;
      frame.style.cssText = `display:block;width:100%;border:0;height:${parseFloat(height) || 480}px`;
      if (this.#figure) {
        this.#figure.add(frame);
      } else {
        this.style.display ||= 'block';
        this.replaceChildren(frame);
      }
      this.#frame = frame;
      this.#firstCall = scenario
        ? () => this.#load(scenario).catch((error) => frame.isConnected && this.#fail(error))
        : () => this.#send('getState').catch(() => {});
      this.#nearness.observe(this);
    }

    /**
     * Gives a figure its frame, and loads it at once.
     * @returns {Promise<unknown>}
     */
    #open() {
      this.#show();
      // A frame may be closed before any call waits for it.
      this.#ready.promise.catch(() => {});
      return this.#wake();
    }

    /** Forgets the frame that a figure has removed. */
    #close() {
      const reason = 'the figure went back to its preview image';
      this.#frame = undefined;
      this.#ready?.reject(new Error(reason));
      this.#forget(reason);
    }

    #wake() {
      const firstCall = this.#firstCall;
      this.#firstCall = null;
      this.#nearness.disconnect();
      return firstCall?.();
    }

    async #load(text) {
      await this.#send('loadScenario', { scenario: JSON.parse(text) });
    }

    #hear({ source, data }) {
      if (!this.#frame || source !== this.#frame.contentWindow || data === null || typeof data !== 'object') return;
      if (data.type === 'iframe-resized' && !this.hasAttribute('height') && !this.#figure && data.height > 0) {
        this.#frame.style.height = `${Math.min(data.height, 10_000)}px`;
      }
      if (data.context !== CONTEXT || data.v !== 1) return;
      if (data.event === 'ready') this.#ready.resolve();
      if (data.event) this.dispatchEvent(new CustomEvent(data.event, { detail: data.data }));
      const waiting = this.#calls.get(data.id);
      this.#calls.delete(data.id);
      if (data.error) waiting?.reject(Object.assign(new Error(data.error.message), data.error));
      else waiting?.resolve(data.result);
    }

    /** Says above the frame why its run is not the one that was asked for, and tells whoever listens. */
    #fail(error) {
      const said = document.createElement('p');
      said.setAttribute('role', 'alert');
      said.textContent = `This scenario cannot be run: ${[error.path, error.message].filter(Boolean).join(': ')}`;
      this.prepend(said);
      this.dispatchEvent(new CustomEvent('error', { detail: error }));
    }

    #forget(reason) {
      for (const { reject } of this.#calls.values()) reject(new Error(reason));
      this.#calls.clear();
    }
  }

  const PAGE_KEYS = new Map([['PageUp', 33], ['PageDown', 34]]);

  /** Takes the focus back from a run that gives it up, and repeats its Page Up or Page Down in this page. */
  function hearKey({ source, data }) {
    if (data?.context !== CONTEXT || data.event !== 'key') return;
    const frame = [...document.querySelectorAll('iframe')].find((one) => one.contentWindow === source);
    const ours = frame?.closest(NAME) || (frame?.src && new URL(frame.src).origin === new URL(script).origin);
    if (!ours) return;
    frame.blur();
    window.focus();
    const key = data.data?.key;
    const keyCode = PAGE_KEYS.get(key);
    // The frame has told reveal.js itself.
    if (!keyCode || frame.closest('.reveal')) return;
    for (const type of ['keydown', 'keyup']) {
      document.body.dispatchEvent(new KeyboardEvent(type, { key, code: key, keyCode, which: keyCode, bubbles: true, cancelable: true }));
    }
  }

  addEventListener('message', hearKey);
  customElements.define(NAME, QuorumscopeRun);
  watchPresentation(new URL('./', script), (element) => new URL(element.getAttribute('page') ?? './', copyFor(element)).href);
})();
