import { useMemo } from 'react';

import { useNameOf } from '#components/translations.tsx';
import { shortNames } from '#lib/model/strings/short-names.ts';
import type { NamedKind } from '#lib/model/titles.ts';

/**
 * The short forms of a column's names. They are computed again only when the names change.
 * @param kind what the names are ids of; those with a title get a form of that. Absent: they are shown as they are
 */
export const useShortNames = (
  names: readonly string[],
  maxChars: number,
  kind?: NamedKind,
): ReadonlyMap<string, string> => {
  const nameOf = useNameOf();
  const joined = names.join('\n');
  return useMemo(() => {
    const shown = joined.split('\n').map((id) => [id, kind === undefined ? id : nameOf(kind, id)] as const);
    const forms = shortNames(
      shown.map(([, name]) => name),
      maxChars,
    );
    return new Map(shown.map(([id, name]) => [id, forms.get(name) ?? name]));
  }, [joined, maxChars, kind, nameOf]);
};

/** A name in a table. Its tooltip and screen readers have it whole. @param kind as for `useShortNames` */
export const ShortName = ({
  name,
  among,
  kind,
}: {
  name: string;
  among: ReadonlyMap<string, string>;
  kind?: NamedKind | undefined;
}) => {
  const nameOf = useNameOf();
  const whole = kind === undefined ? name : nameOf(kind, name);
  const short = among.get(name) ?? whole;
  if (short === whole) return <Titled id={name}>{whole}</Titled>;
  return (
    <span title={whole} className="relative">
      <span aria-hidden="true" data-name={name}>
        {short}
      </span>
      <span className="sr-only select-none">{whole}</span>
    </span>
  );
};

const Titled = ({ id, children }: { id: string; children: string }) => (
  <bdi data-name={id} title={children === id ? undefined : id}>
    {children}
  </bdi>
);

/** What people call a cluster, check, node or host. Its id is the tooltip. */
export const Name = ({ kind, id }: { kind: NamedKind; id: string }) => (
  <Titled id={id}>{useNameOf()(kind, id)}</Titled>
);
