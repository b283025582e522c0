'use client';

import { useState } from 'react';

import { Button } from '#components/marks/button.tsx';
import { YamlDiff } from '#components/marks/yaml-diff.tsx';
import { Loading } from '#components/shell/failure.tsx';
import { useJson } from '#components/shell/read.ts';
import { useTimes } from '#components/shell/use-times.ts';
import { useTranslations } from '#components/translations.tsx';
import { address } from '#lib/view/api.ts';
import type { AuditDto } from '#lib/accounts/api/schema.ts';
import type { MessageCode } from '#lib/messages/message.ts';

/** What the last part of a path stands for. Others are shown as they are. */
const KINDS: Readonly<Record<string, MessageCode>> = {
  rules: 'audit.rule',
  groups: 'audit.group',
  objectives: 'audit.objective',
  silences: 'audit.silence',
  silence: 'audit.silence',
  receivers: 'audit.receiver',
  watchdogs: 'audit.watchdog',
  targets: 'audit.target',
  nodes: 'audit.node',
  'check-now': 'audit.check-now',
  maintenance: 'audit.maintenance',
  dashboards: 'audit.dashboard',
  embeds: 'audit.snippet',
  'embed-sites': 'audit.site',
  'status-pages': 'audit.status-page',
  'status-notices': 'audit.status-notice',
  incidents: 'audit.incident',
  users: 'audit.account',
  tokens: 'audit.token',
  sites: 'audit.reporting-site',
  observers: 'audit.observer',
  views: 'audit.view',
  senders: 'audit.sender',
  passkeys: 'audit.passkey',
  password: 'audit.password',
  acknowledge: 'audit.acknowledgement',
  reload: 'audit.configuration',
  delete_series: 'audit.samples',
  clean_tombstones: 'audit.samples',
  troubles: 'audit.trouble',
  backup: 'audit.backup',
  restore: 'audit.restore',
  sessions: 'audit.session',
  session: 'audit.session',
};

const Entry = ({ change }: { change: AuditDto['changes'][number] }) => {
  const t = useTranslations();
  const { clock } = useTimes();
  const { at, actor, by, action, kind, subject, before, after } = change;
  const code = KINDS[kind];
  const summary = (
    <>
      <span className="inline-block w-[9.5em] text-ink-2">{clock(at)}</span>
      <b className="font-strong">{by === 'local' ? t('audit.local') : actor}</b>{' '}
      {by === 'token' && <span className="tag">{t('accounts.token')}</span>} {t(`audit.action.${action}`)}{' '}
      {action !== 'logged-in' && (code === undefined ? kind : t(code))}{' '}
      {action !== 'logged-in' && <span className="font-mono text-12 wrap-anywhere">{subject}</span>}
    </>
  );
  if (before === null && after === null)
    return <li className="border-b border-line py-1.5 pl-3.5">{summary}</li>;
  return (
    <li className="border-b border-line py-1.5">
      <details>
        <summary className="cursor-pointer">{summary}</summary>
        <div className="mt-2">
          <YamlDiff before={before ?? ''} after={after ?? ''} />
        </div>
      </details>
    </li>
  );
};

/** A page of changes, and the button that shows the next one below it. */
const Page = ({ cursor }: { cursor: string | null }) => {
  const t = useTranslations();
  const [isOpen, setOpen] = useState(false);
  const { data, error } = useJson(address('/api/audit', { cursor: cursor === null ? null : Number(cursor) }));
  if (data === undefined)
    return (
      <Loading error={error}>
        <div className="skeleton h-96" />
      </Loading>
    );
  if (cursor === null && data.changes.length === 0) return <p className="text-ink-2">{t('audit.none')}</p>;
  return (
    <>
      <ol data-testid="changes">
        {data.changes.map((change) => (
          <Entry key={change.id} change={change} />
        ))}
      </ol>
      {data.next !== null &&
        (isOpen ? (
          <Page cursor={data.next} />
        ) : (
          <Button className="mt-3" onClick={() => setOpen(true)}>
            {t('audit.more')}
          </Button>
        ))}
    </>
  );
};

/** Who changed what. Only administrators can read it. */
export const Changes = () => {
  const t = useTranslations();
  return (
    <>
      <h1 className="verdict">{t('audit.headline')}</h1>
      <p className="lede mt-1 mb-5">{t('audit.lede')}</p>
      <Page cursor={null} />
    </>
  );
};
