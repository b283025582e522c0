import { useState } from 'react';

import { useRights } from '#components/accounts/rights.tsx';
import { Button } from '#components/marks/button.tsx';
import { Choice } from '#components/marks/choice.tsx';
import { TextField } from '#components/marks/text-field.tsx';
import { Overlay } from '#components/shell/dialog.tsx';
import { Failure, useSubmit } from '#components/shell/failure.tsx';
import { useSnapshot } from '#components/shell/live.ts';
import { useTranslations } from '#components/translations.tsx';
import type { MessageCode } from '#lib/messages/message.ts';
import type { GroupSettingsDto, RuleGroupDto } from '#lib/alerting/rules/api/schema.ts';
import { formatDuration } from '#lib/model/time.ts';
import { parseSpan } from '#lib/model/units/parse-quantity.ts';
import { request } from '#lib/view/client/http.ts';
import type { QuerySource } from '#lib/model/series/query-source.ts';

import { GroupHistory } from './group-history.tsx';
import { fromLines, labelText, toLines } from '#components/marks/label-text.ts';
import type { Group } from './use-group.ts';

/** Summarizes the settings of a group in one line. */
export const useGroupText = (): ((settings: GroupSettingsDto) => string) => {
  const t = useTranslations();
  return ({ intervalMs, limit, queryOffsetMs, querySource, labels }) =>
    [
      t('ui.rules.every', { intervalMs }),
      ...(limit === 0 ? [] : [t('ui.rules.group-most', { most: limit })]),
      ...(queryOffsetMs === 0 ? [] : [t('ui.rules.group-offset', { offsetMs: queryOffsetMs })]),
      ...(querySource === 'remote' ? [t('ui.rules.group-remote')] : []),
      ...(Object.keys(labels).length === 0 ? [] : [labelText(labels)]),
    ].join(' · ');
};

interface Form {
  readonly interval: string;
  readonly limit: string;
  readonly offset: string;
  readonly source: QuerySource;
  readonly labels: string;
}

const MIN_INTERVAL_MS = 1000;
const DAY_MS = 86_400_000;

/** Parses the form. Returns the settings, or the errors by field. */
const readForm = (
  form: Form,
): { settings: GroupSettingsDto } | { errors: Partial<Record<keyof Form, MessageCode>> } => {
  const intervalMs = parseSpan(form.interval);
  const queryOffsetMs = parseSpan(form.offset);
  const limit = /^\d{1,9}$/.test(form.limit.trim()) ? Number(form.limit) : null;
  const labels = fromLines(form.labels);
  const isInterval = intervalMs !== null && intervalMs >= MIN_INTERVAL_MS && intervalMs <= DAY_MS;
  const isOffset = queryOffsetMs !== null && queryOffsetMs <= DAY_MS;
  if (isInterval && isOffset && limit !== null && labels !== null)
    return {
      settings: {
        intervalMs,
        limit,
        queryOffsetMs,
        labels,
        ...(form.source === 'remote' && { querySource: form.source }),
      },
    };
  return {
    errors: {
      ...(isInterval ? {} : { interval: 'ui.rules.interval-wrong' }),
      ...(isOffset ? {} : { offset: 'ui.rules.span-wrong' }),
      ...(limit === null ? { limit: 'ui.rules.count-wrong' } : {}),
      ...(labels === null ? { labels: 'ui.rules.label-wrong' } : {}),
    },
  };
};

const FIELDS = [
  ['interval', 'ui.rules.group-interval', 1],
  ['limit', 'ui.rules.group-limit', 1],
  ['offset', 'ui.rules.group-query-offset', 1],
  ['labels', 'ui.rules.labels', 3],
] as const;

/** Edits the settings of a user-defined group, which apply to all of its rules. */
export const GroupDialog = ({
  group,
  onClose,
  onSaved,
}: {
  group: RuleGroupDto;
  onClose: () => void;
  onSaved: () => void;
}) => {
  const t = useTranslations();
  const [form, setForm] = useState<Form>({
    interval: formatDuration(group.intervalMs),
    limit: String(group.limit),
    offset: formatDuration(group.queryOffsetMs),
    source: group.querySource ?? 'local',
    labels: toLines(group.labels),
  });
  const store = useSnapshot().status?.metricStore ?? null;
  const read = readForm(form);
  const errors = 'errors' in read ? read.errors : {};
  const { error, submit } = useSubmit(async () => {
    if (!('settings' in read)) return;
    const { folder, name, version } = group;
    await request('put /api/rules/groups/{group}', {
      group: name,
      folder: folder === '' ? null : folder,
      body: read.settings,
      version,
    });
    onSaved();
  });
  return (
    <Overlay
      open
      onClose={onClose}
      title={t('ui.rules.group-of', { name: group.name })}
      note={t('ui.rules.group-note')}
      shape="drawer"
    >
      <form className="grid gap-3" onSubmit={submit}>
        {FIELDS.map(([field, code, rows]) => {
          const error = errors[field];
          return (
            <TextField
              key={field}
              label={t(code)}
              error={error && t(error)}
              value={form[field]}
              onChange={(text) => setForm({ ...form, [field]: text })}
              rows={rows}
            />
          );
        })}
        {(store !== null || group.querySource === 'remote') && (
          <Choice<QuerySource>
            label={t('explore.source')}
            value={form.source}
            options={[
              ['local', t('explore.source-local')],
              ['remote', store ?? t('ui.rules.group-no-store')],
            ]}
            onChange={(source) => setForm({ ...form, source })}
          />
        )}
        <Button type="submit" className="primary justify-self-start" disabled={!('settings' in read)}>
          {t('ui.rules.save')}
        </Button>
        <Failure message={error} />
      </form>
      <h3 className="mt-6 mb-2">{t('ui.rules.tab.history')}</h3>
      <GroupHistory group={group} onRestored={onSaved} />
    </Overlay>
  );
};

/** The settings of a rule's group, with a button to edit them. */
export const GroupLine = ({ name, group, onSaved }: { name: string; group: Group; onSaved: () => void }) => {
  const t = useTranslations();
  const groupText = useGroupText();
  const { isEditor } = useRights();
  const [open, setOpen] = useState(false);
  return (
    <p className="mt-3 flex flex-wrap items-center gap-2">
      <span className="note" data-testid="group-settings">
        {t('ui.rules.group-of', { name })}: {group.isLoaded ? groupText(group.settings) : '…'}
      </span>
      {group.own !== null && isEditor && (
        <Button className="ghost" onClick={() => setOpen(true)}>
          {t('ui.rules.group-edit')}
        </Button>
      )}
      {open && group.own !== null && (
        <GroupDialog
          group={group.own}
          onClose={() => setOpen(false)}
          onSaved={() => {
            setOpen(false);
            group.refresh();
            onSaved();
          }}
        />
      )}
    </p>
  );
};
