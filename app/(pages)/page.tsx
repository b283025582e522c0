import { FirstCritical } from '#components/alerts/first-critical.tsx';
import { FirstIncidents } from '#components/incidents/first-incidents.tsx';
import { Overview } from '#components/pages/overview.tsx';
import { FirstStart } from '#components/start/lazy-first-start.ts';
import { systemNames } from '#lib/pages/forms.ts';
import {
  readFirst,
  readFirstCritical,
  readFirstIncidents,
  readFirstServices,
  readPreferences,
} from '#lib/pages/page.ts';

export const metadata = { title: 'Overview' };

export default async function OverviewPage({ searchParams }: PageProps<'/'>) {
  const { lang } = await readPreferences();
  const first = await readFirst(lang);
  if (first !== null && !first.status.configured && !first.status.isHub)
    return <FirstStart systems={await systemNames()} />;
  const { at } = await searchParams;
  const time = typeof at === 'string' ? at : null;
  const [services, incidents, critical] = await Promise.all([
    readFirstServices(time),
    readFirstIncidents(at),
    readFirstCritical(time),
  ]);
  return (
    <FirstIncidents value={incidents}>
      <FirstCritical value={critical}>
        <Overview firstServices={{ at: time, read: services }} />
      </FirstCritical>
    </FirstIncidents>
  );
}
