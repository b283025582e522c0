import Link from 'next/link';
import { redirect } from 'next/navigation';

import { clusterHref, withQuery } from '#components/shell/hrefs.ts';
import { checkIn } from '#lib/model/titles.ts';
import { readFirstClusters, readNaming, readPreferences } from '#lib/pages/page.ts';
import { server } from '#lib/pages/server.ts';

export const metadata = { title: 'Consensus' };

/** Redirects to the worst cluster, preferably one with a consensus protocol, or shows an empty state. */
export default async function ClustersRoute({ searchParams }: PageProps<'/clusters'>) {
  const { lang } = await readPreferences();
  const clusters = (await readFirstClusters(lang))?.clusters ?? [];
  const naming = await readNaming();
  const first =
    clusters.find(({ protocol }) => protocol !== 'none') ??
    clusters.find(({ id }) => checkIn(naming, id)?.url == null);
  if (first !== undefined) redirect(withQuery(clusterHref(first.id), await searchParams));
  const say = (code: string): string => server().renderText({ code, params: {} }, lang);
  return (
    <>
      <h1 className="verdict">{say('consensus.nothing')}</h1>
      <p className="lede mt-1 mb-4">{say('consensus.nothing-lede')}</p>
      <Link href="/" className="btn">
        {say('ui.to-overview')}
      </Link>
    </>
  );
}
