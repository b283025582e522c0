import { useState } from 'react';
import { useSWRConfig } from 'swr';

import { Button } from '#components/marks/button.tsx';
import { Segments } from '#components/marks/segments.tsx';
import { CopyButton } from '#components/shell/copy-button.tsx';
import { Failure } from '#components/shell/failure.tsx';
import { useLang, useTranslations } from '#components/translations.tsx';
import { address } from '#lib/view/api.ts';
import { withBasePath } from '#lib/model/base-path.ts';
import { messageOf } from '#lib/model/message-of.ts';
import { request } from '#lib/view/client/http.ts';
import { embedSnippet, SNIPPET_FORMATS } from '#lib/view/format/embed-snippet.ts';
import type { EmbedChoice, SnippetFormat } from '#lib/view/format/embed-snippet.ts';

import { useMayEmbed } from './use-may-embed.ts';

/** What to paste. It is created on request, since a snippet stays valid and listed until it is revoked. */
export const SnippetHtml = ({
  base,
  choice,
  size,
  allowSite,
}: {
  /** The base URL of Quorate, without a trailing slash. */
  base: string;
  choice: EmbedChoice;
  size: Parameters<typeof embedSnippet>[3];
  /** Allows the site that the user has typed, and says whether that worked; null: there is none. */
  allowSite: (() => Promise<boolean>) | null;
}) => {
  const t = useTranslations();
  const reader = useLang();
  const { mutate } = useSWRConfig();
  const [created, setCreated] = useState<{ content: string; path: string } | null>(null);
  const [failure, setFailure] = useState<{ content: string; message: string } | null>(null);
  const [wanted, setFormat] = useState<SnippetFormat>('html');
  const formats = SNIPPET_FORMATS.filter(
    (each) =>
      (each !== 'badge' || choice.panel === 'cluster') && (each !== 'image' || choice.panel !== 'dashboard'),
  );
  const format = formats.includes(wanted) ? wanted : 'html';
  const mayCreate = useMayEmbed()(choice);
  const { panel, cluster, node, query, dashboard, variables, range, at, days } = choice;
  const content = JSON.stringify([panel, cluster, node, query, dashboard, variables, range, at, days]);
  const html = created?.content === content ? embedSnippet(format, base + created.path, choice, size) : null;
  const create = async (): Promise<void> => {
    if (allowSite !== null && !(await allowSite())) return;
    try {
      const { path } = await request('post /api/embeds', { lang: reader, body: choice });
      setCreated({ content, path });
      await mutate(address('/api/embeds'));
    } catch (cause) {
      setFailure({ content, message: messageOf(cause) });
    }
  };
  return (
    <section aria-label={t('embed.snippet')}>
      <div className="mb-2 flex flex-wrap items-center gap-3 [&>.seg]:flex-wrap">
        <h3 className="font-head">{t('embed.snippet')}</h3>
        <Segments
          label={t('embed.snippet')}
          values={formats}
          chosen={format}
          choose={setFormat}
          textOf={(each) => t(`embed.format.${each}`)}
        />
        {html === null ? (
          <Button className="primary ml-auto" disabled={!mayCreate} onClick={() => void create()}>
            {t(allowSite === null ? 'embed.create' : 'embed.create-allow')}
          </Button>
        ) : (
          <CopyButton text={html} className="primary ml-auto" />
        )}
      </div>
      {html === null ? (
        <p className="text-ink-2">{t(mayCreate ? 'embed.create-note' : 'embed.create-forbidden')}</p>
      ) : (
        <pre className="well" data-testid="snippet">
          {html}
        </pre>
      )}
      {html !== null && format === 'image' && (
        // oxlint-disable-next-line nextjs/no-img-element -- it shows the very image that other pages get
        <img
          className="mt-3 max-w-full"
          src={withBasePath(html.slice(base.length))}
          srcSet={`${withBasePath(html.slice(base.length))} 2x`}
          alt={size.title}
        />
      )}
      {html === null && failure?.content === content && (
        <Failure message={failure.message} className="mt-1" />
      )}
    </section>
  );
};
