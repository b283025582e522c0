import { LoadingChart } from '#components/shell/failure.tsx';
import type { IncidentDto } from '#lib/incidents/api/schema.ts';

import { MapSection } from './map-section.tsx';
import { ServiceCharts } from './service-charts.tsx';
import { useInfrastructure } from './use-infrastructure.ts';

/** For the open incident of a service: how its errors spread, and its charts. */
export const ServiceIncidentSection = ({ id, summary }: { id: string; summary: IncidentDto['summary'] }) => {
  const { data, error } = useInfrastructure();
  if (data === undefined) return <LoadingChart error={error} className="h-48" />;
  const ids = new Set(summary.subjects.map((subject) => subject.id));
  const calls = data.calls.filter(({ from, to }) => to.id === id || (ids.has(from.id) && ids.has(to.id)));
  const incoming = calls.filter(({ to }) => to.id === id);
  return (
    <>
      {calls.length > 0 && <MapSection workloads={data.workloads} calls={calls} />}
      <ServiceCharts id={id} isTcp={incoming.length > 0 && incoming.every(({ isTcp }) => isTcp)} />
    </>
  );
};
