'use client';

import { useSearchParams } from 'next/navigation';
import { useState } from 'react';

import { useRights } from '#components/accounts/rights.tsx';
import { useInstant } from '#components/shell/instant.tsx';
import { useRead } from '#components/shell/read.ts';
import { useTranslations } from '#components/translations.tsx';
import { address } from '#lib/view/api.ts';
import type { ReceiverFormDto } from '#lib/alerting/receivers/api/schema.ts';
import { ApiError } from '#lib/view/client/http.ts';

import { RuleEditor } from './rule-editor.tsx';
import { formFor } from './suggestions.ts';

const REFRESH_MS = 5000;

const Failed = ({ error }: { error: Error }) => {
  const t = useTranslations();
  const { isPast } = useInstant();
  return isPast && error instanceof ApiError && error.status === 404 ? (
    <h1 className="verdict">{t('ui.rules.not-then')}</h1>
  ) : (
    <p role="alert" className="text-down-ink">
      {t('ui.failed')}: {error.message}
    </p>
  );
};

/** One rule or a new one, at the page's time. Each version resets the editor, so that nobody edits an old one. */
export const RulePage = ({
  id,
  receiverForms,
}: {
  id: string;
  receiverForms: readonly ReceiverFormDto[];
}) => {
  const t = useTranslations();
  const { isPast, text } = useInstant();
  const options = useSearchParams();
  const from = options.get('from');
  const isNew = id === 'new';
  const wanted = isNew ? from : id;
  const [isEdited, setEdited] = useState(false);
  const { data, error, refresh } = useRead(
    wanted === null ? null : address('/api/rules/{rule}', { rule: wanted }),
    // A newer version must not replace what the user is typing. Saving reports the conflict.
    isNew || isEdited ? 0 : REFRESH_MS,
  );
  const { isAnyEditor } = useRights();
  if (isNew && !isAnyEditor) return <h1 className="verdict">{t('accounts.role-note.viewer')}</h1>;
  if (isNew && isPast) return <h1 className="verdict">{t('ui.rules.new-then')}</h1>;
  if (error !== undefined && (isPast || data === undefined)) return <Failed error={error} />;
  if (wanted !== null && data?.id !== wanted) return <div className="skeleton h-64" />;
  const rule = isNew ? null : (data ?? null);
  const first = formFor(options);
  return (
    <RuleEditor
      key={rule === null ? `new ${from ?? first.expr}` : `${rule.id} ${rule.version} ${text ?? ''}`}
      rule={rule}
      template={isNew && from !== null ? (data ?? null) : null}
      first={first}
      onChanged={refresh}
      onEdited={setEdited}
      receiverForms={receiverForms}
    />
  );
};
