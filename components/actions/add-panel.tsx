import { useState } from 'react';
import { toast } from 'sonner';

import { ForEditors } from '#components/accounts/rights.tsx';
import { Button } from '#components/marks/button.tsx';
import { Choice } from '#components/marks/choice.tsx';
import { TextField } from '#components/marks/text-field.tsx';
import { DialogButton } from '#components/shell/dialog.tsx';
import { Failure, useSubmit } from '#components/shell/failure.tsx';
import { useTranslations } from '#components/translations.tsx';
import { address } from '#lib/view/api.ts';
import type { Panel } from '#lib/dashboards/dashboard.ts';
import { getJson, request } from '#lib/view/client/http.ts';

import { useDashboards } from './use-dashboards.ts';

const NEW = '';

const AddForm = ({
  expressions,
  kind,
  close,
}: {
  expressions: readonly string[];
  kind: Panel['kind'];
  close: () => void;
}) => {
  const t = useTranslations();
  const { data } = useDashboards();
  const dashboards = data?.dashboards ?? [];
  const [picked, pick] = useState<string | null>(null);
  const [name, setName] = useState('');
  const [title, setTitle] = useState(expressions[0] ?? '');
  const id = picked ?? dashboards[0]?.id ?? NEW;
  const { error, submit } = useSubmit(async () => {
    const panel = { kind, title, width: 6, queries: expressions.map((expr) => ({ expr })) };
    if (id === NEW) await request('post /api/dashboards', { body: { name, panels: [panel] } });
    else {
      const {
        version,
        name: same,
        panels,
        variables,
      } = await getJson(address('/api/dashboards/{dashboard}', { dashboard: id }));
      const body = { name: same, variables, panels: [...panels, panel] };
      await request('put /api/dashboards/{dashboard}', { dashboard: id, version, body });
    }
    toast(t('dashboards.added', { name: dashboards.find((each) => each.id === id)?.name ?? name }));
    close();
  });
  return (
    <form className="grid gap-3" onSubmit={submit}>
      <TextField
        label={t('dashboards.panel-title')}
        error={undefined}
        value={title}
        onChange={setTitle}
        isMono={false}
      />
      <Choice
        label={t('dashboards.dashboard')}
        value={id}
        options={[...dashboards.map((each) => [each.id, each.name] as const), [NEW, t('dashboards.new')]]}
        onChange={pick}
      />
      {id === NEW && (
        <TextField
          label={t('dashboards.name')}
          error={undefined}
          value={name}
          onChange={setName}
          isMono={false}
        />
      )}
      <Button
        type="submit"
        className="primary justify-self-start"
        disabled={id === NEW && name.trim() === ''}
      >
        {t('dashboards.add')}
      </Button>
      <Failure message={error} />
    </form>
  );
};

/** Saves expressions as a panel of a dashboard. */
export const AddPanelButton = (panel: { expressions: readonly string[]; kind: Panel['kind'] }) => {
  const t = useTranslations();
  return (
    <ForEditors>
      <DialogButton label={t('dashboards.add')} title={t('dashboards.add')} shape="pop">
        {(close) => <AddForm {...panel} close={close} />}
      </DialogButton>
    </ForEditors>
  );
};
