import type { Metadata } from 'next';
import { notFound } from 'next/navigation';

import { NodePage } from '#components/node/node-page.tsx';
import { isKnownNode, readPageTitle } from '#lib/pages/page.ts';

type Props = PageProps<'/nodes/[node]'>;

/** Next passes decoded route params to `generateMetadata`, but encoded ones to the page. */
export const generateMetadata = async ({ params }: Props): Promise<Metadata> => ({
  title: await readPageTitle('node', (await params).node),
});

export default async function NodeRoute({ params, searchParams }: Props) {
  const id = decodeURIComponent((await params).node);
  const { at } = await searchParams;
  if (!(await isKnownNode(id, typeof at === 'string' ? at : null))) notFound();
  return <NodePage id={id} />;
}
