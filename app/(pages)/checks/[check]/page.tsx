import type { Metadata } from 'next';
import { notFound, redirect } from 'next/navigation';

import { CheckPage } from '#components/pages/check-page.tsx';
import { clusterHref, withQuery } from '#components/shell/hrefs.ts';
import { checkIn } from '#lib/model/titles.ts';
import { isKnownCluster, readNaming, readPageTitle } from '#lib/pages/page.ts';

type Props = PageProps<'/checks/[check]'>;

export const generateMetadata = async ({ params }: Props): Promise<Metadata> => ({
  title: await readPageTitle('cluster', (await params).check),
});

/** The page of a check stays at its id, whatever address it has, and also while it is paused. */
export default async function CheckRoute({ params, searchParams }: Props) {
  const id = decodeURIComponent((await params).check);
  const query = await searchParams;
  if (checkIn(await readNaming(), id) === undefined) {
    if (!(await isKnownCluster(id, typeof query.at === 'string' ? query.at : null))) notFound();
    // It has several addresses by now, or is gone.
    redirect(withQuery(clusterHref(id), query));
  }
  return <CheckPage id={id} />;
}
