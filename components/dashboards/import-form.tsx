import { useRouter } from 'next/navigation';
import { useState } from 'react';

import { Button } from '#components/marks/button.tsx';
import { TextField } from '#components/marks/text-field.tsx';
import { Failure, showFailure, useSubmit } from '#components/shell/failure.tsx';
import { Link, useHref } from '#components/shell/link.tsx';
import { useTranslations } from '#components/translations.tsx';
import { visible } from '#lib/messages/visible.ts';
import { messageOf } from '#lib/model/message-of.ts';
import { decodeText } from '#lib/model/strings/decode-text.ts';
import type { Changes } from '#lib/view/api.ts';
import { request } from '#lib/view/client/http.ts';

import { useDashboards } from './use-dashboards.ts';

type Imported = Changes['post /api/dashboards/grafana']['answer'];

const Report = ({ id, panels, missing }: Imported) => {
  const t = useTranslations();
  const all = panels.filter(({ kind }) => kind !== 'section');
  return (
    <div className="grid gap-3">
      <p role="status">
        {t('dashboards.imported', {
          count: all.filter(({ gaps = [] }) => gaps.length === 0).length,
          total: all.length,
        })}
      </p>
      <Link className="btn primary justify-self-start" href={`/dashboards/${id}`}>
        {t('dashboards.open')}
      </Link>
      <ul>
        {missing.map(({ panel, what, detail, hidesData }, i) => (
          <li key={i} className="border-t border-line py-2 wrap-anywhere">
            <b>{visible(panel ?? t('dashboards.dashboard'))}</b>
            <p className="text-ink-2">{t(`dashboards.gap.${what}`, { detail })}</p>
            {hidesData && what !== 'type' && <p className="text-suspect-ink">{t('dashboards.hidden')}</p>}
          </li>
        ))}
      </ul>
    </div>
  );
};

/** Imports a dashboard. It opens at once if it is complete; otherwise the form says what is missing. */
export const ImportForm = () => {
  const t = useTranslations();
  const router = useRouter();
  const href = useHref();
  const { mutate } = useDashboards();
  const [text, setText] = useState('');
  const [imported, setImported] = useState<Imported | null>(null);
  const parse = (): unknown => {
    try {
      return JSON.parse(text.trim());
    } catch (cause) {
      throw new Error(t('dashboards.not-json', { detail: messageOf(cause) }), { cause });
    }
  };
  const { error, submit } = useSubmit(async () => {
    const answer = await request('post /api/dashboards/grafana', { body: { ...Object(parse()) } });
    void mutate();
    if (answer.missing.length === 0) router.push(href(`/dashboards/${answer.id}`));
    else setImported(answer);
  });
  if (imported !== null) return <Report {...imported} />;
  return (
    <form className="grid gap-3" onSubmit={submit}>
      <p className="text-ink-2">{t('dashboards.import-hint')}</p>
      <input
        type="file"
        accept=".json,application/json"
        aria-label={t('dashboards.file')}
        onChange={({ target }) =>
          void target.files?.[0]
            ?.arrayBuffer()
            .then((bytes) => setText(decodeText(new Uint8Array(bytes))), showFailure)
        }
      />
      <TextField label={t('dashboards.json')} error={undefined} rows={12} value={text} onChange={setText} />
      <Button type="submit" className="primary justify-self-start" disabled={text.trim() === ''}>
        {t('dashboards.import')}
      </Button>
      <Failure message={error} />
    </form>
  );
};
