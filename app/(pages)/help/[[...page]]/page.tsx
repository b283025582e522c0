import type { Metadata } from 'next';
import { notFound } from 'next/navigation';
import { connection } from 'next/server';
import { cache } from 'react';

import { Article } from '#components/help/article.tsx';
import { Manual } from '#components/help/manual.tsx';
import { server } from '#lib/pages/server.ts';
import { chaptersOf } from '#lib/view/manual.ts';
import type { ManualPage } from '#lib/view/manual.ts';

type Props = PageProps<'/help/[[...page]]'>;

const read = cache(async (...segments: string[]): Promise<ManualPage> => {
  await connection();
  return (await server().readManualPage(['/help', ...segments].join('/'))) ?? notFound();
});

export const generateMetadata = async ({ params }: Props): Promise<Metadata> => {
  const { page = [] } = await params;
  return { title: (await read(...page)).title };
};

export default async function HelpRoute({ params }: Props) {
  const { page = [] } = await params;
  const [index, shown] = await Promise.all([read(), read(...page)]);
  return (
    <Manual chapters={chaptersOf(index)}>
      <Article page={shown} />
    </Manual>
  );
}
