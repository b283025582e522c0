import { EmbedPanel } from '#components/embed/embed-panel.tsx';
import { HeightReport } from '#components/embed/height-report.tsx';
import { localeOf } from '#lib/messages/lang.ts';
import { readEmbedPage } from '#lib/pages/embed-page.ts';

interface Props {
  readonly params: Promise<{ readonly panel: string }>;
  readonly searchParams: Promise<Readonly<Record<string, string | readonly string[] | undefined>>>;
}

export default async function EmbedRoute({ params, searchParams }: Props) {
  const {
    theme,
    isFitted,
    isTransparent = false,
    hasHeader = true,
    ...panel
  } = await readEmbedPage((await params).panel, await searchParams);
  return (
    <main
      data-theme={theme}
      data-transparent={isTransparent}
      data-header={hasHeader}
      lang={localeOf(panel.lang)}
      className={isFitted ? undefined : 'panel-frame'}
    >
      <EmbedPanel {...panel} />
      {isFitted && <HeightReport />}
    </main>
  );
}
