// Defines <quorate-panel>, which shows a panel of the Quorate that serves this file: see docs/embeds.md.
// The panel runs in a sandboxed frame, so neither its styles nor its scripts reach the page.
(() => {
  if (customElements.get('quorate-panel') !== undefined) return;
  const script = document.currentScript.src;
  /** The attributes that are parameters of the panel's URL. */
  const PARAMETERS = [
    'token',
    'cluster',
    'node',
    'query',
    'range',
    'at',
    'theme',
    'lang',
    'refresh',
    'title',
    'unit',
    'dashboard',
    'variables',
    'tz',
    'background',
    'header',
  ];
  const STYLE = `
    :host { display: block }
    :host([hidden]) { display: none }
    iframe { display: block; width: 100%; height: 120px; border: 0; color-scheme: normal }
    :host([theme='dark']) iframe { color-scheme: light }`;

  class QuoratePanel extends HTMLElement {
    static observedAttributes = ['panel', 'label', ...PARAMETERS];

    #frame = document.createElement('iframe');

    #resize = ({ source, data }) => {
      if (source === this.#frame.contentWindow && Number.isFinite(data?.quoratePanelHeight))
        this.#frame.style.height = `${data.quoratePanelHeight}px`;
    };

    constructor() {
      super();
      const sheet = new CSSStyleSheet(); // unlike <style>, the page's Content-Security-Policy allows it
      sheet.replaceSync(STYLE);
      // Without its origin, the frame wouldn't get past a proxy that asks for a login.
      this.#frame.sandbox = 'allow-scripts allow-same-origin allow-popups allow-popups-to-escape-sandbox';
      const root = this.attachShadow({ mode: 'open' });
      root.adoptedStyleSheets = [sheet];
      root.append(this.#frame);
    }

    connectedCallback() {
      addEventListener('message', this.#resize);
    }

    disconnectedCallback() {
      removeEventListener('message', this.#resize);
    }

    attributeChangedCallback() {
      queueMicrotask(() => this.#show()); // once all attributes that change together are set
    }

    #show() {
      const panel = this.getAttribute('panel');
      if (panel === null) return;
      const url = new URL(`embed/${encodeURIComponent(panel)}?fit=1`, script);
      for (const name of PARAMETERS)
        if (this.hasAttribute(name)) url.searchParams.set(name, this.getAttribute(name));
      this.#frame.title = this.getAttribute('label') ?? `Quorate: ${panel}`;
      if (this.#frame.src !== url.href) this.#frame.src = url.href;
    }
  }

  customElements.define('quorate-panel', QuoratePanel);
})();
