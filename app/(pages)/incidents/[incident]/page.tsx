import type { Metadata } from 'next';
import { notFound } from 'next/navigation';

import { IncidentPage } from '#components/pages/incident-page.tsx';
import { isKnownIncident, readFirstIncident } from '#lib/pages/page.ts';
import { isolated } from '#lib/messages/visible.ts';

type Props = PageProps<'/incidents/[incident]'>;

export const generateMetadata = async ({ params }: Props): Promise<Metadata> => ({
  title: `Incident ${isolated((await params).incident)}`,
});

export default async function IncidentRoute({ params, searchParams }: Props) {
  const id = decodeURIComponent((await params).incident);
  const { at } = await searchParams;
  const time = typeof at === 'string' ? at : null;
  const read = await readFirstIncident(id, time);
  if (read === null && !(await isKnownIncident(id, time))) notFound();
  return <IncidentPage id={id} first={{ at: time, read }} />;
}
