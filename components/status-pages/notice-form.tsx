import { useState } from 'react';

import { Choice } from '#components/marks/choice.tsx';
import { Field } from '#components/marks/field.tsx';
import { LocalTimeInput } from '#components/marks/local-time-input.tsx';
import { useSnapshot } from '#components/shell/live.ts';
import { useTranslations } from '#components/translations.tsx';
import type { IncidentDto } from '#lib/incidents/api/schema.ts';
import { withPublicNames } from '#lib/model/clusters/public-name.ts';
import { INCIDENT_STATES, MAINTENANCE_STATES } from '#lib/status-pages/api/schema.ts';
import type { Notice, StatusPage, UpdateDraft } from '#lib/status-pages/api/schema.ts';
import { request } from '#lib/view/client/http.ts';
import { localInput } from '#lib/view/format/time.ts';
import { serverNow } from '#lib/view/client/server-clock.ts';

import { ChangeForm, PublicText } from './change-form.tsx';

const HOUR_MS = 3_600_000;

const UpdateFields = ({
  update,
  isMaintenance,
  onChange,
}: {
  update: UpdateDraft;
  isMaintenance: boolean;
  onChange: (update: UpdateDraft) => void;
}) => {
  const t = useTranslations();
  return (
    <>
      <Choice
        label={t('status.stage')}
        value={update.state}
        options={(isMaintenance ? MAINTENANCE_STATES : INCIDENT_STATES).map((state) => [
          state,
          t(`status.update.${state}`),
        ])}
        onChange={(state) => onChange({ ...update, state })}
      />
      <PublicText
        label={t('status.message')}
        rows={4}
        value={update.text}
        onChange={(text) => onChange({ ...update, text })}
      />
    </>
  );
};

/** Adds an update to a notice. */
export const UpdateForm = ({ notice, onDone }: { notice: Notice; onDone: () => void }) => {
  const t = useTranslations();
  const [body, setBody] = useState<UpdateDraft>({
    state: notice.updates.at(-1)?.state ?? 'investigating',
    text: '',
  });
  return (
    <ChangeForm
      action={t('status.post')}
      onDone={onDone}
      send={() => request('post /api/status-notices/{notice}/updates', { notice: notice.id, body })}
    >
      <p className="font-head wrap-anywhere">{notice.title}</p>
      <UpdateFields update={body} isMaintenance={notice.window !== null} onChange={setBody} />
    </ChangeForm>
  );
};

/** The start of a later hour. */
const inHours = (hours: number): number => (Math.floor(serverNow() / HOUR_MS) + hours) * HOUR_MS;
const minuteInput = (at: string | number): string => localInput(new Date(at)).slice(0, -3);

/** Announces an incident or a maintenance, or corrects a notice. No text of Quorate's own incident is copied. */
export const NoticeForm = ({
  page,
  notice,
  incident,
  isMaintenance = false,
  onDone,
}: {
  page: StatusPage;
  notice?: Notice;
  incident?: Pick<IncidentDto, 'id' | 'clusters'>;
  isMaintenance?: boolean;
  onDone: () => void;
}) => {
  const t = useTranslations();
  const [before] = useState(notice);
  const [title, setTitle] = useState(notice?.title ?? '');
  const { titles } = useSnapshot().naming;
  const [clusters, setClusters] = useState(
    notice?.clusters ??
      page.components.flatMap(({ cluster }) =>
        incident?.clusters.some(({ id }) => id === cluster) === true ? cluster : [],
      ),
  );
  const [updates, setUpdates] = useState<UpdateDraft[]>(
    notice?.updates ?? [{ state: isMaintenance ? 'scheduled' : 'investigating', text: '' }],
  );
  const [times, setTimes] = useState(() => ({
    startsAt: minuteInput(notice?.window?.startsAt ?? inHours(24)),
    endsAt: minuteInput(notice?.window?.endsAt ?? inHours(25)),
  }));
  const send = (): Promise<unknown> => {
    const window = isMaintenance
      ? { startsAt: new Date(times.startsAt).toISOString(), endsAt: new Date(times.endsAt).toISOString() }
      : null;
    const body = {
      page: page.id,
      title,
      clusters,
      window,
      updates,
      incident: before?.incident ?? incident?.id ?? null,
    };
    return before === undefined
      ? request('post /api/status-notices', { body })
      : request('put /api/status-notices/{notice}', { notice: before.id, version: before.version, body });
  };
  return (
    <ChangeForm
      action={t(before === undefined ? 'status.post' : 'ui.rules.save')}
      send={send}
      onDone={onDone}
    >
      <PublicText label={t('dashboards.panel-title')} value={title} onChange={setTitle} />
      <fieldset className="flex flex-wrap gap-x-4 gap-y-1">
        <legend className="note">{t('status.affects')}</legend>
        {withPublicNames(page.components, titles).map(({ cluster, name }) => (
          <label key={cluster} className="flex min-h-6 items-center gap-2 wrap-anywhere">
            <input
              type="checkbox"
              checked={clusters.includes(cluster)}
              onChange={({ target }) =>
                setClusters(
                  target.checked ? [...clusters, cluster] : clusters.filter((each) => each !== cluster),
                )
              }
            />
            {name}
          </label>
        ))}
      </fieldset>
      {isMaintenance &&
        (['startsAt', 'endsAt'] as const).map((end) => (
          <Field key={end} label={t(end === 'startsAt' ? 'status.starts' : 'status.ends')}>
            <LocalTimeInput
              className="field"
              required
              value={times[end]}
              onChange={({ target }) => setTimes({ ...times, [end]: target.value })}
            />
          </Field>
        ))}
      {updates.map((update, i) => (
        <UpdateFields
          key={i}
          update={update}
          isMaintenance={isMaintenance}
          onChange={(next) => setUpdates(updates.with(i, next))}
        />
      ))}
    </ChangeForm>
  );
};
