import { useMemo } from 'react';

import { useSnapshot } from '#components/shell/live.ts';
import { titleIn } from '#lib/model/titles.ts';
import type { Check } from '#lib/model/titles.ts';

/** The checks that are shown in place of their nodes, by the ids of these. */
export const useChecksByNode = (): ReadonlyMap<string, Check & { readonly id: string }> => {
  const { checks, titles } = useSnapshot().naming;
  return useMemo(
    () =>
      new Map(
        Object.entries(checks).flatMap(([id, check]) =>
          check.node !== null && (check.url !== null || titleIn(titles, 'node', check.node) !== undefined)
            ? [[check.node, { ...check, id }]]
            : [],
        ),
      ),
    [checks, titles],
  );
};
