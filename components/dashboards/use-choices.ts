import { useRouter } from 'next/navigation';

import { useLatest } from '#components/charts/use-latest.ts';
import { useInstant } from '#components/shell/instant.tsx';
import { useOptions } from '#components/shell/use-options.ts';
import { paramOf, resolveVariables, selectionQuery, withDependents } from '#lib/dashboards/choices.ts';
import type { Variable } from '#lib/dashboards/dashboard.ts';
import { timeGrid } from '#lib/model/time-grid.ts';
import { serverNow } from '#lib/view/client/server-clock.ts';

import { apiSource } from './api-source.ts';

const REREAD_MS = 60_000;

/** What is chosen for each variable of a dashboard, in the URL, and what can be chosen. */
export const useChoices = (variables: readonly Variable[], spanMs: number) => {
  const router = useRouter();
  const { at } = useInstant();
  const { options, withOptions } = useOptions();
  const asked = ({ name }: Variable): string[] => options.getAll(paramOf(name));
  const { data } = useLatest(
    ['variables', variables, variables.map(asked), spanMs],
    null,
    () => {
      const to = at?.getTime() ?? serverNow();
      return resolveVariables(
        variables,
        asked,
        { ...timeGrid(to, spanMs), from: to - spanMs, to },
        apiSource,
      );
    },
    REREAD_MS,
  );
  /** Variables that depend on this one return to their defaults. */
  const choose = (name: string, values: readonly string[]): void => {
    const cleared = withOptions(
      Object.fromEntries([...withDependents(variables, name)].map((each) => [paramOf(each), null])),
    );
    const query = new URLSearchParams(values.map((value) => [paramOf(name), value])).toString();
    router.replace(`${cleared}&${query}`.replace('?&', '?') as typeof cleared, { scroll: false });
  };
  return { resolved: data, choose, variables: selectionQuery(variables, options, data?.menus ?? {}) };
};
