import type { Metadata } from 'next';

import { TracePage } from '#components/traces/trace-page.tsx';
import { readFirstTrace } from '#lib/pages/page.ts';
import { isolated } from '#lib/messages/visible.ts';

type Props = PageProps<'/traces/[trace]'>;

/** Next passes decoded route params to `generateMetadata`, but encoded ones to the page. */
export const generateMetadata = async ({ params }: Props): Promise<Metadata> => ({
  title: `Trace ${isolated((await params).trace.slice(0, 8))}`,
});

export default async function TraceRoute({ params }: Props) {
  const id = decodeURIComponent((await params).trace);
  return <TracePage id={id} first={await readFirstTrace(id)} />;
}
