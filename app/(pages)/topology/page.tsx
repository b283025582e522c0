import { FirstIncidents } from '#components/incidents/first-incidents.tsx';
import { Topology } from '#components/pages/topology.tsx';
import { readFirstIncidents } from '#lib/pages/page.ts';

export const metadata = { title: 'Topology' };

export default async function TopologyPage({ searchParams }: PageProps<'/topology'>) {
  return (
    <FirstIncidents value={await readFirstIncidents((await searchParams).at)}>
      <Topology />
    </FirstIncidents>
  );
}
