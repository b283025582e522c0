import { useRouter } from 'next/navigation';
import { useRef, useState } from 'react';

import { Button } from '#components/marks/button.tsx';
import { TextField } from '#components/marks/text-field.tsx';
import { Failure, showFailure, useSubmit } from '#components/shell/failure.tsx';
import { Link, useHref } from '#components/shell/link.tsx';
import { useTimes } from '#components/shell/use-times.ts';
import { useTranslations } from '#components/translations.tsx';
import { exportedIn } from '#lib/dashboards/exported.ts';
import { visible } from '#lib/messages/visible.ts';
import { messageOf } from '#lib/model/message-of.ts';
import { decodeText } from '#lib/model/strings/decode-text.ts';
import { address } from '#lib/view/api.ts';
import type { Changes } from '#lib/view/api.ts';
import { getJson, request } from '#lib/view/client/http.ts';

import { useDashboards } from '#components/actions/use-dashboards.ts';

type Imported = Changes['post /api/dashboards/grafana']['answer'];
type Listed = Pick<Imported, 'id' | 'changedAt'>;

const Report = ({ id, panels, missing, differences }: Imported) => {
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
            <b>{visible(panel === null ? t('dashboards.dashboard') : panel || t('dashboards.untitled'))}</b>
            <p className="text-ink-2">{t(`dashboards.gap.${what}`, { detail })}</p>
            {hidesData && what !== 'type' && <p className="text-suspect-ink">{t('dashboards.hidden')}</p>}
          </li>
        ))}
      </ul>
      {differences.length > 0 && (
        <section className="text-12 text-ink-2">
          <h3 className="mb-1 font-head">{t('dashboards.differences')}</h3>
          <ul className="list-disc pl-4">
            {differences.map(({ what }) => (
              <li key={what}>{t(`dashboards.difference.${what}`)}</li>
            ))}
          </ul>
        </section>
      )}
    </div>
  );
};

/** Asks what to do about the dashboards that have the name of the imported one. */
const Namesakes = ({
  name,
  namesakes,
  onChoose,
}: {
  name: string;
  namesakes: readonly Listed[];
  onChoose: (replace: string | null) => Promise<void>;
}) => {
  const t = useTranslations();
  const { clock } = useTimes();
  const chosen = useRef<string | null>(null);
  const { error, submit } = useSubmit(() => onChoose(chosen.current));
  return (
    <form className="grid justify-items-start gap-3" onSubmit={submit}>
      <p role="status" className="wrap-anywhere">
        {t('dashboards.exists', { name: visible(name) })}
      </p>
      {namesakes.map(({ id, changedAt }) => (
        <Button key={id} type="submit" className="primary" onClick={() => (chosen.current = id)}>
          {namesakes.length === 1
            ? t('dashboards.replace')
            : t('dashboards.replace-one', { id, time: clock(changedAt) })}
        </Button>
      ))}
      <Button type="submit" onClick={() => (chosen.current = null)}>
        {t('dashboards.keep-both')}
      </Button>
      <Failure message={error} />
    </form>
  );
};

/** Imports a dashboard. It opens at once if it is complete; otherwise the form says what is missing. */
export const ImportForm = () => {
  const t = useTranslations();
  const router = useRouter();
  const href = useHref();
  const { mutate } = useDashboards();
  const [text, setText] = useState('');
  const [question, setQuestion] = useState<React.ComponentProps<typeof Namesakes> | null>(null);
  const [imported, setImported] = useState<Imported | null>(null);
  const parse = async (): Promise<unknown> => {
    const { parseFile } = await import('#lib/dashboards/parse-file.ts'); // the YAML library is large
    try {
      return parseFile(text);
    } catch (cause) {
      throw new Error(t('dashboards.not-json', { detail: messageOf(cause) }), { cause });
    }
  };
  const { error, submit } = useSubmit(async () => {
    const file = await parse();
    const send = async (replace: string | null): Promise<void> => {
      const body = typeof file === 'object' ? { ...file } : {};
      const answer = await request('post /api/dashboards/grafana', { replace, body });
      void mutate();
      if (answer.missing.length + answer.differences.length === 0)
        router.push(href(`/dashboards/${answer.id}`));
      else setImported(answer);
    };
    const { name } = exportedIn(file);
    const { dashboards } = await getJson(address('/api/dashboards'));
    const namesakes = dashboards.filter((dashboard) => dashboard.name === name);
    if (namesakes.length === 0) await send(null);
    else setQuestion({ name, namesakes, onChoose: send });
  });
  if (imported !== null) return <Report {...imported} />;
  if (question !== null) return <Namesakes {...question} />;
  return (
    <form className="grid gap-3" onSubmit={submit}>
      <p className="text-ink-2">{t('dashboards.import-hint')}</p>
      <input
        type="file"
        accept=".json,.yaml,.yml,application/json"
        aria-label={t('dashboards.file')}
        onChange={({ target }) =>
          void target.files?.[0]
            ?.arrayBuffer()
            .then((bytes) => setText(decodeText(new Uint8Array(bytes))))
            .catch(showFailure)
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
