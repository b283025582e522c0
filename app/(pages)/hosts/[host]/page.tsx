import type { Metadata } from 'next';

import { HostPage } from '#components/hosts/host-page.tsx';
import { isolated } from '#lib/messages/visible.ts';

type Props = PageProps<'/hosts/[host]'>;

export const generateMetadata = async ({ params }: Props): Promise<Metadata> => ({
  title: isolated((await params).host),
});

export default async function HostRoute({ params }: Props) {
  return <HostPage host={decodeURIComponent((await params).host)} />;
}
