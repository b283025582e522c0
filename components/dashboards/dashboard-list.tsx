'use client';

import { useRouter } from 'next/navigation';
import { useState } from 'react';

import { ForEditors } from '#components/accounts/rights.tsx';
import { Button } from '#components/marks/button.tsx';
import { Table } from '#components/marks/table.tsx';
import { TextField } from '#components/marks/text-field.tsx';
import { DialogButton } from '#components/shell/dialog.tsx';
import { Failure, useSubmit } from '#components/shell/failure.tsx';
import { Link, useHref } from '#components/shell/link.tsx';
import { useTimes } from '#components/shell/use-times.ts';
import { useTranslations } from '#components/translations.tsx';
import { visible } from '#lib/messages/visible.ts';
import { request } from '#lib/view/client/http.ts';

import { ImportForm } from './import-form.tsx';
import { useDashboards } from '#components/actions/use-dashboards.ts';

const dashboardHref = (id: string): string => `/dashboards/${encodeURIComponent(id)}`;

const NewForm = () => {
  const t = useTranslations();
  const router = useRouter();
  const href = useHref();
  const [name, setName] = useState('');
  const { error, submit } = useSubmit(async () => {
    const { id } = await request('post /api/dashboards', { body: { name } });
    router.push(href(dashboardHref(id)));
  });
  return (
    <form className="grid gap-3" onSubmit={submit}>
      <TextField
        label={t('dashboards.name')}
        error={undefined}
        value={name}
        onChange={setName}
        isMono={false}
      />
      <Button type="submit" className="primary justify-self-start" disabled={name.trim() === ''}>
        {t('dashboards.create')}
      </Button>
      <Failure message={error} />
    </form>
  );
};

/** All dashboards, and how to get one. */
export const DashboardList = () => {
  const t = useTranslations();
  const { clock } = useTimes();
  const { data, error } = useDashboards();
  return (
    <>
      <div className="mb-4 flex flex-wrap items-center gap-2">
        <h1 className="verdict mr-auto">{t('dashboards.title')}</h1>
        <ForEditors>
          <DialogButton
            label={t('dashboards.import-grafana')}
            title={t('dashboards.import-grafana')}
            shape="drawer"
          >
            {() => <ImportForm />}
          </DialogButton>
          <DialogButton label={t('dashboards.new')} title={t('dashboards.new')} shape="pop">
            {() => <NewForm />}
          </DialogButton>
        </ForEditors>
      </div>
      <Failure message={error?.message} />
      {data?.dashboards.length === 0 && <p className="text-ink-2">{t('dashboards.none')}</p>}
      {data !== undefined && data.dashboards.length > 0 && (
        <Table
          columns={['dashboards.name', ['dashboards.panels', 'num'], ['dashboards.changed', 'num wide']]}
        >
          {data.dashboards.map(({ id, name, panels, changedAt }) => (
            <tr key={id}>
              <td>
                <Link href={dashboardHref(id)}>{visible(name)}</Link>
              </td>
              <td className="num">{panels}</td>
              <td className="num wide">{clock(changedAt)}</td>
            </tr>
          ))}
        </Table>
      )}
    </>
  );
};
