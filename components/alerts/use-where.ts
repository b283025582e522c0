import { useSnapshot } from '#components/shell/live.ts';
import { useNameOf, useTranslations } from '#components/translations.tsx';
import type { AlertDto } from '#lib/alerting/api/schema.ts';
import { whereOfAll } from '#lib/status/summaries/alert-rows.ts';

import { whereOf } from './alert-cells.tsx';

/** Where equal alerts are: the place that all of their nodes share, or some of their names. */
export const useWhereOfAll = (): ((alerts: readonly AlertDto[]) => string) => {
  const t = useTranslations();
  const { nodes } = useSnapshot();
  const nameOf = useNameOf();
  return (alerts) => {
    const { place, names, count } = whereOfAll(alerts.map(whereOf), (id) => nodes.get(id));
    if (place !== null) return t('alerts.place', { place });
    const rest = count - names.length;
    return names.map((name) => nameOf('subject', name)).join(', ') + (rest > 0 ? `, +${rest}` : '');
  };
};
