import { toMarkup } from '#lib/model/strings/markup.ts';

/** How a service wants text and links to be written. */
export interface Markup {
  readonly text: (text: string) => string;
  readonly link: (text: string, url: string) => string;
  /** The summary of an alert with the address of its page; absent: as a link. */
  readonly summary?: (text: string, url: string) => string;
}

/** A URL without the characters that end a link in markup. Other programs choose the URLs of their alerts. */
export const linkTarget = (url: string): string =>
  url.replace(/[\s<>|]/g, encodeURIComponent).replaceAll(')', '%29');

export const PLAIN: Markup = { text: (text) => text, link: (text, url) => `${text} ${url}` };

export const HTML: Markup = {
  text: toMarkup,
  link: (text, url) => `<a href="${toMarkup(url)}">${toMarkup(text)}</a>`,
};

export const MARKDOWN: Markup = {
  text: (text) =>
    text
      // Chats turn a URL into a link as it stands, with any backslash in it.
      .replace(/https?:\/\/[^\s<>[\]`*|\\]+|[\\`*_~|<[\]]|^[#>]/g, (found) =>
        found.length > 1 ? found : `\\${found}`,
      )
      .replace(/@(?=(?:all|channel|everyone|here)\b)/gi, '@\u200B'),
  link: (text, url) => `[${text.replace(/[\\`*_~|<>[\]()#]/g, '\\$&')}](${linkTarget(url)})`,
};
