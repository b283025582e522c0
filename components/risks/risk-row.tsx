import { useRef } from 'react';

import { useRights } from '#components/accounts/rights.tsx';
import { AlertMark } from '#components/alerts/marks.tsx';
import { Button } from '#components/marks/button.tsx';
import { Marked } from '#components/marks/glyphs.tsx';
import { showFailure } from '#components/shell/failure.tsx';
import { useTimes } from '#components/shell/use-times.ts';
import { SubjectName } from '#components/summary/sentences.tsx';
import { useBetween, useText, useTranslations } from '#components/translations.tsx';
import { MAX_LISTED } from '#lib/model/strings/listed.ts';
import type { RiskDto } from '#lib/risks/api/schema.ts';
import { request } from '#lib/view/client/http.ts';

import { AcceptButton } from './acceptance.tsx';
import { LimitChart } from './limit-chart.tsx';

const State = ({ risk: { severity, acceptance } }: { risk: RiskDto }) => {
  const t = useTranslations();
  if (acceptance !== null)
    return <Marked glyph="suppressed" ink="text-unknown-ink" word={t('risks.accepted')} />;
  if (severity === 'info') return <Marked glyph="risk" ink="text-ink-2" word={t('risks.open')} />;
  return <AlertMark alert={{ state: 'firing', severity }} />;
};

/** Links to what a risk is about. Many nodes are left to their cluster's page. */
const Subjects = ({ risk: { clusters, nodes } }: { risk: RiskDto }) => (
  <p className="mt-1 flex flex-wrap gap-x-3 text-12 empty:hidden *:py-1">
    {[
      ...clusters.slice(0, MAX_LISTED).map((id) => ({ kind: 'cluster', id, name: id }) as const),
      ...(nodes.length > MAX_LISTED ? [] : nodes).map((id) => ({ kind: 'node', id, name: id }) as const),
    ].map((subject) => (
      <SubjectName key={`${subject.kind} ${subject.id}`} subject={subject} isLink />
    ))}
  </p>
);

/** One risk: what may happen and when, why, and what to do. @param at when it was read */
export const RiskRow = ({ risk, at, onChange }: { risk: RiskDto; at: string; onChange: () => void }) => {
  const t = useTranslations();
  const write = useText();
  const between = useBetween();
  const { clock } = useTimes();
  const row = useRef<HTMLLIElement>(null);
  const { id, kind, severity, scope, title, why, next, limit, acceptance } = risk;
  const mayAccept = useRights().mayChange(scope) && severity !== 'critical';
  const reopen = (): void => {
    row.current?.focus(); // its button goes away
    request('delete /api/risks/{risk}/acceptance', { risk: id }).then(onChange, showFailure);
  };
  return (
    <li
      ref={row}
      tabIndex={-1}
      className="grid items-start gap-x-6 gap-y-2 border-b border-line py-3 @4xl:grid-cols-[84px_minmax(0,1fr)_260px_140px]"
      data-risk={kind}
    >
      <State risk={risk} />
      <div className="min-w-0 max-w-215 @max-4xl:col-span-2">
        <h2 className={acceptance === null ? 'text-14 font-strong' : 'text-14 text-ink-2'}>{write(title)}</h2>
        <p className="text-ink-2">{[...(why === null ? [] : [why]), next].map(write).join(between)}</p>
        {acceptance !== null && (
          <p data-testid="acceptance">
            <span className="text-ink-2">
              {t('risks.accepted-by', { name: acceptance.by, time: clock(acceptance.until) })}
            </span>
            {between}
            <bdi>{acceptance.reason}</bdi>
          </p>
        )}
        <Subjects risk={risk} />
      </div>
      {limit !== null && (
        <div className="@max-4xl:col-span-2">
          <LimitChart limit={limit} at={at} />
        </div>
      )}
      {mayAccept && (
        <div className="col-start-2 row-start-1 flex justify-end gap-2 @4xl:col-start-4">
          <AcceptButton risk={risk} onChange={onChange} />
          {acceptance !== null && <Button onClick={reopen}>{t('risks.reopen')}</Button>}
        </div>
      )}
    </li>
  );
};
