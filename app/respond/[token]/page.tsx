import { Respond } from '#components/respond/respond.tsx';
import { readPreferences } from '#lib/pages/page.ts';

export default async function RespondPage({ params }: { params: Promise<{ readonly token: string }> }) {
  const { lang } = await readPreferences();
  return <Respond lang={lang} token={(await params).token} />;
}
