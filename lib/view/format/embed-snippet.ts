import type { EmbedPanelName } from '#lib/embeds/api/schema.ts';
import type { Lang } from '#lib/messages/lang.ts';
import type { Unit } from '#lib/model/series/unit.ts';
import { toMarkup } from '#lib/model/strings/markup.ts';

/** The look of an embedded panel. The author of the page can change it without a new snippet. */
interface EmbedStyle {
  readonly theme: 'light' | 'dark' | 'auto';
  /** Null: the language of the visitor's browser. */
  readonly lang: Lang | null;
  readonly refresh: string;
  /** Of a chart. */
  readonly title?: string | null;
  readonly unit?: Unit | null;
  /** Null: the time zone of the visitor's browser. */
  readonly tz?: string | null;
  readonly background?: 'transparent' | null;
  readonly header?: 'none' | null;
}

/** The content and look of an embedded panel. Null: not in the URL. */
export interface EmbedChoice extends EmbedStyle {
  readonly panel: EmbedPanelName;
  readonly cluster: string | null;
  readonly node: string | null;
  readonly query: string | null;
  readonly dashboard: string | null;
  readonly variables: string | null;
  /** Null: fitted to the history. */
  readonly range: string | null;
  /** A past time in the API's format; null: now. */
  readonly at: string | null;
  /** After how many days the snippet expires; null: never. */
  readonly days: number | null;
}

/** How a snippet can be written, for the page that it goes into. */
export const SNIPPET_FORMATS = ['html', 'element', 'link', 'image', 'badge'] as const;
export type SnippetFormat = (typeof SNIPPET_FORMATS)[number];

/** Splits the URL of a panel's page into Quorate's own URL and the panel's name. */
const PAGE = /^([^?]*)\/embed\/([^/?]+)/;

/** The URL of a panel's page, with its look. */
const styled = (address: string, look: EmbedStyle): URL => {
  const url = new URL(address);
  for (const name of ['theme', 'lang', 'refresh', 'title', 'unit', 'tz', 'background', 'header'] as const) {
    const value = look[name];
    if (value == null) url.searchParams.delete(name);
    else url.searchParams.set(name, value);
  }
  return url;
};

interface Frame {
  readonly width: string;
  readonly height: string;
  readonly title: string;
}

/** The HTML of a frame that shows a URL. */
export const frameHtml = (url: string, { width, height, title }: Frame, style = 'border:0'): string =>
  `<iframe src="${toMarkup(url)}"
  width="${toMarkup(width)}" height="${toMarkup(height)}" style="${style}" loading="lazy"
  title="${toMarkup(title)}"></iframe>`;

/**
 * What to paste into another page: HTML with a frame or with `<quorate-panel>`, a plain link, the URL of a PNG image, or
 * a badge with a link as Markdown.
 * @param address URL of the panel's page, with its token
 */
export const embedSnippet = (
  format: SnippetFormat,
  address: string,
  look: EmbedStyle,
  { width, height, title }: Frame,
): string => {
  const { href, search, searchParams } = styled(address, look);
  const [, base = '', panel = ''] = PAGE.exec(href) ?? [];
  if (format === 'link') return href;
  if (format === 'image') {
    searchParams.delete('refresh');
    if (/^\d+$/.test(width)) searchParams.set('width', width);
    return `${base}/embed/${panel}/image?${searchParams.toString()}`;
  }
  if (format === 'element') {
    const attributes = [['panel', panel], ...searchParams, ['label', title]];
    return `<script src="${toMarkup(base)}/quorate-panel.js" async></script>
<quorate-panel ${attributes.map(([name, value = '']) => `${name}="${toMarkup(value)}"`).join(' ')}></quorate-panel>`;
  }
  if (format === 'badge')
    return `[![${title.replaceAll(/[[\]\\]/g, '\\$&')}](${base}/embed/cluster/badge${search})](${href})`;
  // Browsers paint a frame white if its color scheme isn't that of its content. `normal` leaves the visitor's theme alone.
  return frameHtml(
    href,
    { width, height, title },
    `border:0;color-scheme:${look.theme === 'auto' ? 'normal' : 'light'}`,
  );
};
