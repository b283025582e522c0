import type { Metadata } from 'next';
import { notFound, redirect } from 'next/navigation';

import { ClusterPage } from '#components/cluster/cluster-page.tsx';
import { checkHref, withQuery } from '#components/shell/hrefs.ts';
import { checkIn } from '#lib/model/titles.ts';
import { isKnownCluster, readNaming, readPageTitle } from '#lib/pages/page.ts';

type Props = PageProps<'/clusters/[cluster]'>;

/** Next passes decoded route params to `generateMetadata`, but encoded ones to the page. */
export const generateMetadata = async ({ params }: Props): Promise<Metadata> => ({
  title: await readPageTitle('cluster', (await params).cluster),
});

export default async function ClusterRoute({ params, searchParams }: Props) {
  const id = decodeURIComponent((await params).cluster);
  const query = await searchParams;
  const { at } = query;
  if (checkIn(await readNaming(), id)?.url != null) redirect(withQuery(checkHref(id), query));
  if (!(await isKnownCluster(id, typeof at === 'string' ? at : null))) notFound();
  return <ClusterPage id={id} />;
}
