import { useState } from 'react';

import { FleetGrid } from '#components/fleet-grid/fleet-grid.tsx';
import { SectionHead } from '#components/marks/section-head.tsx';
import { MomentProvider } from '#components/shell/instant.tsx';
import { useSnapshot } from '#components/shell/live.ts';
import { useDebounced } from '#components/shell/use-debounced.ts';
import { useTimes } from '#components/shell/use-times.ts';
import { ClusterPicture } from '#components/topology/cluster-picture.tsx';
import { useTranslations } from '#components/translations.tsx';
import type { IncidentPageDto } from '#lib/incidents/api/schema.ts';
import { isFleet } from '#lib/model/clusters/size.ts';
import type { Ms } from '#lib/model/time.ts';
import { sizeOf } from '#lib/status/summaries/clusters.ts';

import { IncidentTimeline } from '#components/incidents/incident-timeline.tsx';
import type { Period } from '#components/incidents/incident-timeline.tsx';

const ROWS = 8;
const DRAG_MS = 200;

/** The incident with a tenth of its length on both sides. */
const periodOf = ({ since, endedAt, at }: IncidentPageDto): Period => {
  const end = Date.parse(endedAt ?? at);
  const aroundMs = Math.max(5000, Math.round((end - Date.parse(since)) / 10));
  return { from: Date.parse(since) - aroundMs, to: Math.min(Date.parse(at), end + aroundMs) };
};

const IncidentMap = ({ incident }: { incident: IncidentPageDto }) => {
  const ids = new Set(incident.clusters.map(({ id }) => id));
  const clusters = useSnapshot().clusters.filter(({ id }) => ids.has(id));
  const [first, second] = clusters;
  if (first === undefined) return null;
  return second === undefined && !isFleet(sizeOf(first)) ? (
    <ClusterPicture clusterId={first.id} compact />
  ) : (
    <FleetGrid clusters={clusters} rows={ROWS} />
  );
};

/** The map at one moment beside the timeline. At first, that is the present, or the worst moment of an ended incident. */
export const Replay = ({ incident }: { incident: IncidentPageDto }) => {
  const t = useTranslations();
  const { clock } = useTimes();
  const [chosen, setChosen] = useState<Ms | null>(null);
  const period = periodOf(incident);
  const isOpen = incident.state === 'open';
  const moment = chosen ?? (isOpen ? null : Date.parse(incident.worstAt));
  const shown = useDebounced(moment === null ? '' : new Date(moment).toISOString(), DRAG_MS);
  const select = (at: Ms): void => setChosen(isOpen && at > period.to - 1000 ? null : Math.round(at));
  const time = shown === '' ? t('ui.now') : clock(shown);
  return (
    <div className="grid gap-x-10 gap-y-4 border-t border-line-2 py-3 lg:grid-cols-2">
      <section className="min-w-0" data-testid="incident-map">
        <SectionHead title={t('ui.map')} note={time}>
          <input
            type="range"
            className="ml-auto w-1/2 accent-(--role-leader)"
            aria-label={t('incidents.moment')}
            aria-valuetext={time}
            min={period.from}
            max={period.to}
            step={1000}
            value={moment ?? period.to}
            onChange={({ target }) => select(Number(target.value))}
          />
        </SectionHead>
        <MomentProvider value={shown || null}>
          <IncidentMap incident={incident} />
        </MomentProvider>
      </section>
      <section className="min-w-0">
        <SectionHead title={t('incidents.timeline')} />
        <IncidentTimeline {...{ incident, period, moment }} onSelect={select} />
      </section>
    </div>
  );
};
