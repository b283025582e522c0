import { useRef, useState } from 'react';

import { useRights } from '#components/accounts/rights.tsx';
import { SilenceList } from '#components/alerts/silences.tsx';
import { NameField } from '#components/incidents/name-field.tsx';
import { keepName } from '#components/incidents/reader-name.ts';
import { Button } from '#components/marks/button.tsx';
import { Field } from '#components/marks/field.tsx';
import { Segments } from '#components/marks/segments.tsx';
import { DialogButton } from '#components/shell/dialog.tsx';
import { Failure, showFailure, useSubmit } from '#components/shell/failure.tsx';
import { useSnapshot } from '#components/shell/live.ts';
import { useRead } from '#components/shell/read.ts';
import { useLang, useTranslations } from '#components/translations.tsx';
import type { MaintenanceDto, StopAnswerDto } from '#lib/maintenance/api/schema.ts';
import { SELECTOR_KINDS } from '#lib/model/clusters/selection.ts';
import type { NodeSelection } from '#lib/model/clusters/selection.ts';
import { address } from '#lib/view/api.ts';
import { request } from '#lib/view/client/http.ts';
import { isEmpty } from '#lib/view/selection.ts';

import { StopAnswer } from './answer.tsx';
import { SelectionField } from './selection-field.tsx';
import { useStopAnswer } from './use-current.ts';
import type { Current } from './use-current.ts';

const MINUTES = { '30m': 30, '1h': 60, '2h': 120, '4h': 240, '1d': 1440 } as const;
const SPANS = ['30m', '1h', '2h', '4h', '1d'] as const;
const REFRESH_MS = 5000;

const BeginForm = ({
  selection,
  current: { data: answer, askedAt },
  onBegun,
}: {
  selection: NodeSelection;
  current: Current<StopAnswerDto>;
  onBegun: (begun: MaintenanceDto) => void;
}) => {
  const t = useTranslations();
  const lang = useLang();
  const { mayChange } = useRights();
  const [span, setSpan] = useState<(typeof SPANS)[number]>('30m');
  // Consent is for one selection.
  const [forced, setForced] = useState<NodeSelection | null>(null);
  const isUnsafe = answer !== undefined && answer.answer !== 'yes';
  const force = isUnsafe && forced === selection;
  const isAllowed =
    answer === undefined ||
    mayChange(isEmpty({ ...selection, node: [] }) ? answer.clusters.map(({ id }) => id) : null);
  const form = useRef<HTMLFormElement>(null);
  const { error, isBusy, submit } = useSubmit(async () => {
    const fields = new FormData(form.current ?? undefined);
    const [createdBy, comment] = [String(fields.get('name')).trim(), String(fields.get('comment'))];
    const names = Object.fromEntries(SELECTOR_KINDS.map((kind) => [kind, selection[kind]]));
    const askedAgoMs = askedAt === undefined ? 0 : Math.floor(performance.now() - askedAt);
    // The language is that of a refusal.
    const sent = {
      lang,
      body: { ...names, forMs: MINUTES[span] * 60_000, comment, createdBy, force, askedAgoMs },
    };
    onBegun(await request('post /api/maintenance', sent));
    keepName(createdBy);
  });
  return (
    <form className="grid gap-4" ref={form} onSubmit={submit}>
      <div className="grid justify-items-start gap-1.5">
        <span className="note">{t('silences.for')}</span>
        <Segments
          label={t('silences.for')}
          values={SPANS}
          chosen={span}
          choose={setSpan}
          textOf={(each) => t(`silences.for.${each}`)}
        />
      </div>
      <Field label={t('silences.comment')}>
        <input className="field" name="comment" maxLength={4000} />
      </Field>
      <NameField isRequired={false} />
      {isUnsafe && isAllowed && (
        <label className="flex items-center gap-2">
          <input type="checkbox" checked={force} onChange={() => setForced(force ? null : selection)} />
          {t('maintenance.force')}
        </label>
      )}
      <Failure message={isAllowed ? error : t('maintenance.not-allowed')} />
      <Button
        type="submit"
        className="primary justify-self-start"
        disabled={isBusy || !isAllowed || !(force || answer?.answer === 'yes')}
      >
        {t(force ? 'maintenance.begin-forced' : 'maintenance.begin')}
      </Button>
    </form>
  );
};

interface Subject {
  /** The nodes that the page is about. */
  readonly among: readonly string[];
  readonly initial: NodeSelection;
}

const Content = ({ among, initial, onClose }: Subject & { onClose: () => void }) => {
  const [selection, setSelection] = useState(initial);
  const current = useStopAnswer(selection);
  const newest = useSnapshot().events.find(({ kind }) => kind === 'silence.changed')?.id;
  const { data, error, refresh } = useRead(address('/api/silences'), REFRESH_MS, newest);
  const listed = useRead(address('/api/maintenance'), 0, data);
  const shown = new Set(among);
  const own = listed.data?.maintenances.filter(({ nodes }) => nodes.some((node) => shown.has(node))) ?? [];
  const silences = data?.silences.filter(({ id }) => own.some((each) => each.id === id)) ?? [];
  const replaceOverdue = (begun: MaintenanceDto): void => {
    for (const { id, state, nodes } of own)
      if (state === 'overdue' && nodes.every((node) => begun.nodes.includes(node)))
        request('delete /api/maintenance/{maintenance}', { maintenance: id }).catch(showFailure);
    onClose();
  };
  const reserved = new Set(own.flatMap(({ state, nodes }) => (state === 'active' ? nodes : [])));
  return (
    <div className="grid grid-cols-1 gap-4">
      <Failure message={(error ?? listed.error)?.message} />
      {silences.length > 0 && <SilenceList {...{ silences, refresh }} />}
      <SelectionField {...{ among, selection }} onChange={setSelection} />
      <StopAnswer current={current} />
      {current?.data?.nodes.every((node) => reserved.has(node)) !== true && (
        <BeginForm selection={selection} current={current ?? {}} onBegun={replaceOverdue} />
      )}
    </div>
  );
};

/** Opens the maintenances of some nodes, and the form that begins one. */
export const MaintenanceButton = (subject: Subject) => {
  const t = useTranslations();
  return (
    <DialogButton
      label={t('maintenance.title')}
      title={t('maintenance.title')}
      note={t('maintenance.note')}
      shape="drawer"
    >
      {(close) => <Content {...subject} onClose={close} />}
    </DialogButton>
  );
};
