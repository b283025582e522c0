import type { Markup } from './markup.ts';
import { markup } from './markup.ts';

/** Chinese text has no spaces, so its characters and punctuation end an address, too. */
const ADDRESS = /\bhttps?:\/\/[^\s<>"\u2018-\u201f\u2e80-\ud7af\uff00-\uffef]+/giu;

const countOf = (text: string, character: string): number => text.split(character).length - 1;

/** An address without the punctuation of its sentence. Its own brackets stay. */
const trimmed = (found: string): string => {
  let unopened = countOf(found, ')') - countOf(found, '(');
  let end = found.length;
  for (; end > 0; end -= 1) {
    const last = found[end - 1] ?? '';
    if (!(".,;:!?'*]".includes(last) || (last === ')' && unopened-- > 0))) break;
  }
  return found.slice(0, end);
};

/** A link that also works from within a frame. */
export const link = (url: string, text: string): Markup =>
  markup`<a href="${url}" target="_blank" rel="noopener noreferrer">${text}</a>`;

/** Plain text in which web addresses are links. */
export const withLinks = (text: string): Markup => {
  const parts: Markup[] = [];
  let end = 0;
  for (const { 0: found, index } of text.matchAll(ADDRESS)) {
    const url = trimmed(found);
    if (!URL.canParse(url)) continue;
    parts.push(markup`${text.slice(end, index)}${link(url, url)}`);
    end = index + url.length;
  }
  return markup`${parts}${text.slice(end)}`;
};
