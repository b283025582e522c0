import { Alerts } from '#components/alerts/alerts.tsx';
import { FirstIncidents } from '#components/incidents/first-incidents.tsx';
import { readFirstIncidents } from '#lib/pages/page.ts';

export const metadata = { title: 'Alerts' };

export default async function AlertsPage({ searchParams }: PageProps<'/alerts'>) {
  return (
    <FirstIncidents value={await readFirstIncidents((await searchParams).at)}>
      <Alerts />
    </FirstIncidents>
  );
}
