import { useMemo } from 'react';

import { useLatest } from '#components/charts/use-latest.ts';
import { useUnits } from '#components/explore/use-units.ts';
import { useInstant } from '#components/shell/instant.tsx';
import { useLang, useTimeZone, useTranslations } from '#components/translations.tsx';
import type { Panel } from '#lib/dashboards/dashboard.ts';
import { isQueried, loadPanel } from '#lib/dashboards/panel-data.ts';
import type { PanelData } from '#lib/dashboards/panel-data.ts';
import { REFRESH_MS } from '#lib/dashboards/questions.ts';
import type { Scope } from '#lib/dashboards/questions.ts';
import { Withheld } from '#lib/dashboards/withheld.ts';
import type { EventDto } from '#lib/events/api/schema.ts';
import type { Reader } from '#lib/messages/unit-text.ts';
import { messageOf } from '#lib/model/message-of.ts';
import { UNIT_IDS } from '#lib/model/units/scales.ts';
import { unitOf } from '#lib/model/units/unit-of.ts';
import type { DeclaredUnits } from '#lib/model/units/unit-of.ts';
import type { QueryAnswer } from '#lib/view/client/prometheus.ts';
import { localInput } from '#lib/view/format/time.ts';
import { serverNow } from '#lib/view/client/server-clock.ts';

import { apiSource } from './api-source.ts';

/** What all panels of a page are shown for. */
export interface PanelView extends Omit<Scope, 'at'> {
  readonly events: readonly EventDto[];
}

/** What the drawing of a panel gets. */
export interface Drawn {
  readonly panel: Panel;
  readonly data: PanelData<QueryAnswer>;
  readonly reader: Reader;
  readonly events: readonly EventDto[];
  /** In pixels. */
  readonly height: number;
}

export const useValueReader = (): Reader => {
  const lang = useLang();
  const timeZone = useTimeZone();
  return useMemo(
    () => ({ lang, time: (at) => localInput(new Date(at), timeZone).replace('T', ' ') }),
    [lang, timeZone],
  );
};

/** Returns a function that says why there is no data. */
export const useReason = (): ((cause: unknown) => string) => {
  const t = useTranslations();
  return (cause) =>
    cause instanceof Withheld
      ? t(`dashboards.withheld.${cause.reason}`, { detail: cause.detail })
      : messageOf(cause);
};

/** The unit that follows from the metrics of an expression; empty: none. */
export const unitIdIn = (expr: string, units: DeclaredUnits): string => {
  const unit = unitOf(expr, units);
  return unit === null ? '' : UNIT_IDS[unit];
};

/** The data of a panel at the page's time. Never that of another choice or range, nor from before a failure. */
export const usePanelData = (panel: Panel, { events: _events, ...scope }: PanelView, isWanted: boolean) => {
  const { at } = useInstant();
  const units = useUnits();
  const guessUnit = (expr: string): string => unitIdIn(expr, units);
  const isAsked = isWanted && isQueried(panel);
  const { data, error, isLoading } = useLatest(
    isAsked
      ? [
          'panel',
          { ...panel, place: null, width: null, title: null },
          scope,
          panel.queries.map(({ expr }) => guessUnit(expr)),
        ]
      : null,
    null,
    () => loadPanel(panel, { ...scope, at: at?.getTime() ?? serverNow() }, apiSource, guessUnit),
    REFRESH_MS,
  );
  return { data: isLoading || error !== undefined ? undefined : data, error };
};
