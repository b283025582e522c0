import { useState } from 'react';
import { useSWRConfig } from 'swr';

import { Choice } from '#components/marks/choice.tsx';
import { CopyButton } from '#components/shell/copy-button.tsx';
import { Failure } from '#components/shell/failure.tsx';
import { useJson } from '#components/shell/read.ts';
import { useLang, useTranslations } from '#components/translations.tsx';
import { address } from '#lib/view/api.ts';
import type { SnippetsDto } from '#lib/embeds/api/schema.ts';
import { withBasePath } from '#lib/model/base-path.ts';
import { messageOf } from '#lib/model/message-of.ts';
import { getJson, request } from '#lib/view/client/http.ts';
import { embedSnippet, SNIPPET_FORMATS } from '#lib/view/format/embed-snippet.ts';
import type { EmbedChoice, SnippetFormat } from '#lib/view/format/embed-snippet.ts';

import { useMayEmbed } from '#components/actions/use-may-embed.ts';

const opens = ({ embeds }: SnippetsDto, id: string | undefined): boolean =>
  embeds.some((snippet) => snippet.id === id && !snippet.isExpired);

/** What to paste. It is created when it is first copied, since a snippet stays valid and listed until it is revoked. */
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
  const [created, setCreated] = useState<{ content: string; id: string; path: string } | null>(null);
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
  const known = useJson(address('/api/embeds')).data;
  const current = created?.content === content ? created : null;
  const html =
    current !== null && (known === undefined || opens(known, current.id))
      ? embedSnippet(format, base + current.path, choice, size)
      : null;
  const create = async (): Promise<string | null> => {
    if (allowSite !== null && !(await allowSite())) return null;
    try {
      // Somebody else may have revoked it a moment ago.
      if (html !== null && opens(await getJson(address('/api/embeds')), current?.id)) return html;
      const { id, path } = await request('post /api/embeds', { lang: reader, body: choice });
      await mutate(address('/api/embeds'));
      setCreated({ content, id, path });
      return embedSnippet(format, base + path, choice, size);
    } catch (cause) {
      setFailure({ content, message: messageOf(cause) });
      return null;
    }
  };
  return (
    <section aria-label={t('embed.snippet')} className="grid grid-cols-1 gap-2">
      {mayCreate && (
        <div className="grid grid-cols-[minmax(0,1fr)_auto] items-end gap-3">
          <Choice
            label={t('embed.format')}
            value={format}
            options={formats.map((each) => [each, t(`embed.format.${each}`)])}
            onChange={setFormat}
          />
          <CopyButton
            text={html}
            prepare={create}
            label={allowSite === null ? undefined : t('embed.allow-copy')}
            className="primary min-w-28 justify-center"
          />
        </div>
      )}
      {html === null ? (
        <p className="note">{t(mayCreate ? 'embed.create-note' : 'embed.create-forbidden')}</p>
      ) : (
        <pre className="well break-all select-all" data-testid="snippet">
          {html}
        </pre>
      )}
      {html !== null && format === 'image' && (
        // oxlint-disable-next-line nextjs/no-img-element -- it shows the very image that other pages get
        <img
          className="max-w-full"
          src={withBasePath(html.slice(base.length))}
          srcSet={`${withBasePath(html.slice(base.length))} 2x`}
          alt={size.title}
        />
      )}
      {html === null && failure?.content === content && <Failure message={failure.message} />}
    </section>
  );
};
