import { partsOfList } from '#lib/messages/named.ts';
import { titleIn, titleKey } from '#lib/model/titles.ts';
import type { AllTitles } from '#lib/model/titles.ts';

import type { EmbedDto } from './schema.ts';

const textsIn = (value: unknown, texts = new Set<string>()): Set<string> => {
  if (typeof value === 'string') texts.add(value);
  else if (typeof value === 'object') for (const each of Object.values(value ?? {})) textsIn(each, texts);
  return texts;
};

/** The titles of what a panel names anyway. Its readers must not learn what else there is. */
export const titlesOfPanel = (data: EmbedDto, all: AllTitles): AllTitles => {
  // The labels of queries are the user's own, and services have no titles.
  const texts = ['chart', 'dashboard', 'tile', 'services'].includes(data.panel) ? [] : textsIn(data);
  const ids = new Set([...texts].flatMap(partsOfList).map((id) => id.replace(/^host /, '')));
  const named = (kind: keyof AllTitles): Record<string, string> =>
    Object.fromEntries(
      [...ids].flatMap((id) => {
        const title = titleIn(all, kind, id);
        return title === undefined ? [] : [[titleKey(kind, id), title]];
      }),
    );
  const exporter = named('exporter');
  return {
    cluster: named('cluster'),
    node: named('node'),
    host: named('host'),
    ...(Object.keys(exporter).length > 0 && { exporter }),
  };
};
