'use client';

import { useState } from 'react';

import { NameField } from '#components/accounts/name-field.tsx';
import { useRights } from '#components/accounts/rights.tsx';
import { Button } from '#components/marks/button.tsx';
import { Table } from '#components/marks/table.tsx';
import { Overlay } from '#components/shell/dialog.tsx';
import { Failure, useSubmit } from '#components/shell/failure.tsx';
import { useTranslations } from '#components/translations.tsx';
import type { SiteRowDto, UplinkDto } from '#lib/sites/api/schema.ts';
import { request } from '#lib/view/client/http.ts';

import { Age, SiteLink } from './marks.tsx';
import { SiteSection } from './site-section.tsx';
import { SiteSetup } from './site-setup.tsx';
import { useSites } from './use-sites.ts';

const ACTIONS = ['replace', 'remove'] as const;
interface Question {
  readonly action: (typeof ACTIONS)[number];
  readonly name: string;
}
interface Issued {
  readonly name: string;
  readonly token: string;
}

const Uplink = ({ hub: { url, site, error } }: { hub: UplinkDto }) => {
  const t = useTranslations();
  if (error !== null)
    return <Failure className="mb-4 wrap-anywhere" message={t('sites.uplink.failing', { url, error })} />;
  return (
    <p className="mb-4 wrap-anywhere">
      {site === null ? t('sites.uplink.connecting', { url }) : t('sites.uplink', { url, site })}
    </p>
  );
};

const AddSite = ({ onAdded }: { onAdded: (issued: Issued) => void }) => {
  const t = useTranslations();
  const [name, setName] = useState('');
  const { error, submit } = useSubmit(async () =>
    onAdded(await request('post /api/sites', { body: { name } })),
  );
  return (
    <form className="mb-4 flex flex-wrap items-end gap-3" onSubmit={submit}>
      <NameField label={t('sites.name')} value={name} onChange={setName} />
      <Button type="submit">{t('sites.add')}</Button>
      <Failure message={error} />
    </form>
  );
};

const Confirm = ({ action, name, onDone }: Question & { onDone: (issued: Issued | null) => void }) => {
  const t = useTranslations();
  const { error, submit } = useSubmit(async () => {
    if (action === 'replace') return onDone(await request('post /api/sites/{name}/token', { name }));
    await request('delete /api/sites/{name}', { name });
    return onDone(null);
  });
  return (
    <Overlay open onClose={() => onDone(null)} title={name} note={t(`sites.${action}.note`)} shape="pop">
      <Failure message={error} />
      <div className="mt-4 flex justify-end gap-2">
        <Button onClick={() => onDone(null)}>{t('embed.cancel')}</Button>
        <Button className="danger" onClick={submit}>
          {t(`sites.${action}`)}
        </Button>
      </div>
    </Overlay>
  );
};

const Row = ({ site, onAsk }: { site: SiteRowDto; onAsk: (question: Question) => void }) => {
  const t = useTranslations();
  const { isAdministrator } = useRights();
  const { name, url, state, version, ageMs } = site;
  return (
    <tr data-site={name}>
      <td className="wrap py-1.5!">
        <b className="mr-2 font-strong">
          <SiteLink url={url}>{name}</SiteLink>
        </b>{' '}
        <span className={state === 'current' ? 'text-ink-2' : 'text-suspect-ink'}>
          {t(`sites.state.${state}`)}
        </span>
      </td>
      <td className="wide text-ink-2">{version}</td>
      <td className="num wide text-ink-2">
        <Age ms={ageMs} />
      </td>
      <td className="num">
        {isAdministrator && (
          <span className="inline-flex gap-1">
            {ACTIONS.map((action) => (
              <Button
                key={action}
                aria-label={`${t(`sites.${action}`)} ${name}`}
                onClick={() => onAsk({ action, name })}
              >
                {t(`sites.${action}`)}
              </Button>
            ))}
          </span>
        )}
      </td>
    </tr>
  );
};

/** The sites of this instance, and its own hub. */
export const SiteSettings = () => {
  const t = useTranslations();
  const { isAdministrator } = useRights();
  const list = useSites();
  const { sites = [], hub = null } = list.data ?? {};
  const [question, setQuestion] = useState<Question | null>(null);
  const [issued, setIssued] = useState<Issued | null>(null);
  const done = (next: Issued | null): void => {
    setQuestion(null);
    setIssued(next);
    list.refresh();
  };
  return (
    <SiteSection list={list}>
      <p className="mb-3 text-ink-2">{t('sites.note')}</p>
      {hub !== null && <Uplink hub={hub} />}
      {isAdministrator && <AddSite key={issued?.name} onAdded={done} />}
      {sites.length > 0 && (
        <Table
          label={t('sites.title')}
          columns={['sites.site', ['sites.version', 'wide'], ['sites.reported', 'num wide']]}
          action="sites.remove"
        >
          {sites.map((site) => (
            <Row key={site.name} site={site} onAsk={setQuestion} />
          ))}
        </Table>
      )}
      {question !== null && <Confirm {...question} onDone={done} />}
      <Overlay
        open={issued !== null}
        onClose={() => setIssued(null)}
        title={issued?.name ?? ''}
        shape="drawer"
      >
        {issued !== null && <SiteSetup token={issued.token} />}
      </Overlay>
    </SiteSection>
  );
};
