import { useMemo } from 'react';

import { shortNames } from '#lib/view/format/short-names.ts';

/** The short forms of a column's names. They are computed again only when the names change. */
export const useShortNames = (names: readonly string[], maxChars: number): ReadonlyMap<string, string> => {
  const joined = names.join('\n');
  return useMemo(() => shortNames(joined.split('\n'), maxChars), [joined, maxChars]);
};

/** A name in a table. Its tooltip and screen readers have it whole. */
export const ShortName = ({ name, among }: { name: string; among: ReadonlyMap<string, string> }) => {
  const short = among.get(name) ?? name;
  if (short === name) return <span data-name={name}>{name}</span>;
  return (
    <span title={name} className="relative">
      <span aria-hidden="true" data-name={name}>
        {short}
      </span>
      <span className="sr-only select-none">{name}</span>
    </span>
  );
};
