import type { Metadata } from 'next';

import { HostPage } from '#components/hosts/host-page.tsx';
import { readPageTitle } from '#lib/pages/page.ts';

type Props = PageProps<'/hosts/[host]'>;

export const generateMetadata = async ({ params }: Props): Promise<Metadata> => ({
  title: await readPageTitle('host', (await params).host),
});

export default async function HostRoute({ params }: Props) {
  return <HostPage host={decodeURIComponent((await params).host)} />;
}
