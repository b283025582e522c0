import { notFound } from 'next/navigation';

import { RulePage } from '#components/rules/rule-page.tsx';
import { receiverForms } from '#lib/pages/forms.ts';
import { isKnownRule } from '#lib/pages/page.ts';

export const metadata = { title: 'Rule' };

export default async function RuleRoute({ params, searchParams }: PageProps<'/rules/[rule]'>) {
  const id = decodeURIComponent((await params).rule);
  const { at } = await searchParams;
  if (id !== 'new' && !(await isKnownRule(id, typeof at === 'string' ? at : null))) notFound();
  return <RulePage id={id} receiverForms={await receiverForms()} />;
}
