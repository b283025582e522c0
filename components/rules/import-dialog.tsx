import { useState } from 'react';
import { toast } from 'sonner';
import useSWR from 'swr';

import { Button } from '#components/marks/button.tsx';
import { Field } from '#components/marks/field.tsx';
import { Segments } from '#components/marks/segments.tsx';
import { TextField } from '#components/marks/text-field.tsx';
import { Overlay } from '#components/shell/dialog.tsx';
import { Failure, useSubmit } from '#components/shell/failure.tsx';
import { useDebounced } from '#components/shell/use-debounced.ts';
import { useTranslations } from '#components/translations.tsx';
import type { RuleImportPreviewDto } from '#lib/alerting/rules/api/schema.ts';
import { messageOf } from '#lib/model/message-of.ts';
import { request } from '#lib/view/client/http.ts';

import { ImportPreview } from './import-preview.tsx';

const SERVERS = ['Prometheus', 'Grafana'] as const;

/** Reads the rules of a running server. */
const ServerForm = ({ onRead }: { onRead: (yaml: string) => void }) => {
  const t = useTranslations();
  const [server, setServer] = useState<(typeof SERVERS)[number]>('Prometheus');
  const [url, setUrl] = useState('');
  const [token, setToken] = useState('');
  const [isReading, setReading] = useState(false);
  const [failure, setFailure] = useState<string | null>(null);
  const read = (event: React.SyntheticEvent): void => {
    event.preventDefault();
    if (isReading) return;
    setFailure(null);
    setReading(true);
    (server === 'Grafana'
      ? request('post /api/rules/grafana', { body: { url, token: token.trim() } })
      : request('post /api/rules/prometheus', { body: { url } })
    )
      .then(({ yaml }) => onRead(yaml))
      .catch((cause: unknown) => setFailure(messageOf(cause)))
      .finally(() => setReading(false));
  };
  return (
    <form className="mb-4 grid gap-3 border-b border-line-2 pb-4" onSubmit={read}>
      <div className="justify-self-start">
        <Segments
          label={t('ui.rules.import-server')}
          values={SERVERS}
          chosen={server}
          choose={setServer}
          textOf={(name) => name}
        />
      </div>
      <Field label={t('ui.rules.import-from', { server })}>
        <input
          className="field"
          required
          placeholder={server === 'Grafana' ? 'http://grafana:3000' : 'http://prometheus:9090'}
          value={url}
          onChange={(event) => setUrl(event.target.value)}
        />
      </Field>
      {server === 'Grafana' && (
        <Field label={t('ui.rules.import-token')}>
          <input
            className="field"
            type="password"
            autoComplete="off"
            value={token}
            onChange={(event) => setToken(event.target.value)}
          />
        </Field>
      )}
      <Button type="submit" className="justify-self-start" aria-disabled={isReading}>
        {t(isReading ? 'ui.loading' : 'ui.rules.import-read')}
      </Button>
      <Failure message={failure} />
    </form>
  );
};

/** Imports a rule file or an export of Grafana, after a preview. Errors are shown with their line. */
export const ImportDialog = ({ onClose, onImported }: { onClose: () => void; onImported: () => void }) => {
  const t = useTranslations();
  const [yaml, setYaml] = useState('');
  const [folder, setFolder] = useState('');
  const typed = { yaml, folder: folder.trim() };
  const body = useDebounced(typed);
  const { data: preview, error: invalid } = useSWR<RuleImportPreviewDto, Error>(
    body.yaml.trim() === '' ? null : ['/api/rules/yaml/preview', body],
    () => request('post /api/rules/yaml/preview', { body }),
    { shouldRetryOnError: false, revalidateOnFocus: false, dedupingInterval: 0 },
  );
  const isReady =
    body.yaml === typed.yaml && body.folder === typed.folder && (preview?.rules.length ?? 0) > 0;
  const { error, submit } = useSubmit(async () => {
    const { rules } = await request('post /api/rules/yaml', { body });
    toast(t('ui.rules.bulk.done', { action: 'import', count: rules.length }));
    onImported();
  });
  const problem = error ?? invalid?.message;
  return (
    <Overlay
      open
      onClose={onClose}
      title={t('ui.rules.import')}
      note={t('ui.rules.import-note')}
      shape="drawer"
    >
      <ServerForm onRead={setYaml} />
      <form className="grid gap-3" onSubmit={submit}>
        <textarea
          className="field font-mono"
          rows={8}
          aria-label="YAML"
          spellCheck={false}
          placeholder={'groups:\n  - name: own\n    rules:\n      - alert: …'}
          value={yaml}
          onChange={(event) => setYaml(event.target.value)}
        />
        <TextField
          label={t('ui.rules.folder-optional')}
          error={undefined}
          value={folder}
          onChange={setFolder}
          isMono={false}
        />
        <Button type="submit" className="primary justify-self-start" disabled={!isReady}>
          {t('ui.rules.import-do')}
        </Button>
        {problem !== undefined && (
          <pre role="alert" className="well text-down-ink">
            {problem}
          </pre>
        )}
        {preview !== undefined && <ImportPreview preview={preview} />}
      </form>
    </Overlay>
  );
};
