import { useCallback } from 'react';

import { useLang, useTranslations } from '#components/translations.tsx';
import { countStatuses } from '#lib/model/status.ts';
import type { NodeRowDto } from '#lib/status/schema.ts';
import type { Fleet } from '#lib/view/topology/fleet.ts';

const COUNTED = [
  'up',
  'degraded',
  'recovering',
  'suspect',
  'critical',
  'cut-off',
  'down',
  'maintenance',
  'unknown',
] as const;

/** Formats the number of nodes per state: `249 up, 1 suspect`. Omits states without nodes, except `up`. */
export const useCounts = () => {
  const lang = useLang();
  const t = useTranslations();
  return useCallback(
    (ids: readonly string[], members: ReadonlyMap<string, NodeRowDto>): string => {
      const counts = countStatuses(ids.map((id) => members.get(id) ?? { status: 'unknown' }));
      return COUNTED.filter((word) => word === 'up' || word in counts)
        .map((word) => t(`fleet.count.${word}`, { count: counts[word] ?? 0 }))
        .join(lang === 'zh' ? '，' : ', ');
    },
    [lang, t],
  );
};

/** Formats the name of a place for the caption above its nodes. */
export const usePlaceName = (kind: Fleet['kind']) => {
  const t = useTranslations();
  return useCallback(
    (name: string): string =>
      kind === 'run'
        ? t('fleet.from', { name })
        : name === ''
          ? t(kind === 'rack' ? 'fleet.no-rack' : 'fleet.no-host')
          : name,
    [kind, t],
  );
};
