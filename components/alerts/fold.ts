import { useCallback } from 'react';

import { useSnapshot } from '#components/shell/live.ts';
import { useNameOf, useTranslations } from '#components/translations.tsx';
import type { AlertDto } from '#lib/alerting/api/schema.ts';
import { sharedPlace } from '#lib/diagnosis/incidents/places.ts';

import { whereOf } from './alert-cells.tsx';

const FOLD_FROM = 3;
const MAX_NAMED = 3;

/** One or more alerts that are displayed as one. */
export type Equal = readonly [AlertDto, ...(readonly AlertDto[])];

/** Alerts of other programs all have the same rule id. */
export const foldKey = ({ ruleId, rule, state, severity }: AlertDto): string =>
  `${ruleId} ${state} ${severity} ${rule}`;

/** Folds three or more alerts with the same rule, state and severity. Keeps the order of the first alerts. */
export const folded = (alerts: readonly AlertDto[]): Equal[] =>
  [...Map.groupBy(alerts, foldKey).values()].flatMap(([first, ...rest]): Equal[] => {
    if (first === undefined) return [];
    return 1 + rest.length < FOLD_FROM
      ? [[first], ...rest.map((alert): Equal => [alert])]
      : [[first, ...rest]];
  });

/** Where equal alerts are: the place that all of their nodes share, or some of their names. */
export const useWhereOfAll = (): ((alerts: readonly AlertDto[]) => string) => {
  const t = useTranslations();
  const { nodes } = useSnapshot();
  const nameOf = useNameOf();
  return useCallback(
    (alerts) => {
      const names = [...new Set(alerts.map(whereOf))];
      const known = names.flatMap((name) => nodes.get(name) ?? []);
      const place = known.length === names.length && names.length > MAX_NAMED ? sharedPlace(known) : null;
      if (place !== null) return t('alerts.place', { place });
      const rest = names.length - MAX_NAMED;
      return (
        names
          .slice(0, MAX_NAMED)
          .map((name) => nameOf('subject', name))
          .join(', ') + (rest > 0 ? `, +${rest}` : '')
      );
    },
    [nodes, nameOf, t],
  );
};
