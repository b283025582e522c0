import { createElement } from 'react';
import type { ElementType, ReactNode } from 'react';

/** The attributes that Markdown's own syntax needs. The parser also passes on whatever follows a code fence. */
const ATTRIBUTES: ReadonlyMap<unknown, readonly string[]> = new Map([
  ['a', ['href', 'title', 'className', 'rel']],
  ['input', ['type', 'checked', 'readOnly']],
  ['ol', ['start']],
  ['td', ['style']],
  ['th', ['style']],
]);

/** Creates an element of users' Markdown with only the listed attributes. Components choose their own. */
export const markdownElement = (
  tag: string | ElementType,
  props: object,
  ...children: ReactNode[]
): ReactNode => {
  if (typeof tag !== 'string') return createElement(tag, props, ...children);
  const allowed = ['key', ...(ATTRIBUTES.get(tag) ?? [])];
  const kept = Object.entries({ ...props }).filter(([name]) => allowed.includes(name));
  return createElement(tag, Object.fromEntries(kept), ...children);
};
