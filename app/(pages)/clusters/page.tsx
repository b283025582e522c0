import Link from 'next/link';
import { redirect } from 'next/navigation';

import { readFirstClusters, readPreferences } from '#lib/pages/page.ts';
import { server } from '#lib/pages/server.ts';

export const metadata = { title: 'Consensus' };

/** Redirects to the worst cluster, preferably one with a consensus protocol, or shows an empty state. */
export default async function ClustersRoute({ searchParams }: PageProps<'/clusters'>) {
  const { lang } = await readPreferences();
  const clusters = (await readFirstClusters(lang))?.clusters ?? [];
  const first = clusters.find((cluster) => cluster.protocol !== 'none') ?? clusters[0];
  if (first !== undefined) {
    const query = new URLSearchParams();
    for (const [name, value] of Object.entries(await searchParams))
      if (typeof value === 'string') query.set(name, value);
    redirect(`/clusters/${encodeURIComponent(first.id)}${query.size === 0 ? '' : `?${query.toString()}`}`);
  }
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
