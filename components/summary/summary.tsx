import { useState } from 'react';

import { SubjectLead } from './subject-lead.tsx';
import type { About } from './use-critical.ts';
import { Commands } from '#components/kubernetes/commands.tsx';
import { glyphOfMark } from '#components/marks/glyphs.tsx';
import { LazyOverlay } from '#components/shell/on-demand.tsx';
import { Lead } from '#components/shell/headline.tsx';
import { useTranslations } from '#components/translations.tsx';
import type { SummaryDto } from '#lib/events/api/schema.ts';
import { causeAfterTitle } from '#lib/status/summaries/headline.ts';
import type { Headline } from '#lib/status/summaries/headline.ts';

import { Sentences, SubjectName } from './sentences.tsx';
import type { Subject } from './sentences.tsx';

/** Impact, cause and next step. A line with nothing to say is left out. */
export const SummaryLines = ({ summary }: { summary: SummaryDto }) => {
  const { impact, next, subjects } = summary;
  const t = useTranslations();
  const [listed, setListed] = useState<Subject['kind'] | null>(null);
  // It would fill the screen of a phone.
  const policy = next?.code.startsWith('next.shut-out') === true ? String(next.params.command) : null;
  const lines = [
    { label: t('incidents.impact'), texts: impact },
    { label: t('incidents.cause'), texts: causeAfterTitle(summary) },
    {
      label: t('summary.next'),
      texts:
        next === null ? [] : [policy === null ? next : { ...next, params: { ...next.params, command: '' } }],
      policy,
    },
  ].filter(({ texts }) => texts.length > 0);
  if (lines.length === 0) return null;
  return (
    <>
      <dl className="grid gap-y-0.5" data-testid="summary">
        {lines.map(({ label, texts, policy: command }) => (
          <div key={label} className="flex gap-x-2">
            <dt className="w-12 flex-none text-ink-3">{label} </dt>
            <dd className="min-w-0">
              <Sentences texts={texts} subjects={subjects} onMore={setListed} />{' '}
              {command != null && (
                <Commands
                  title={t('kubernetes.policy')}
                  note={t('kubernetes.policy-note')}
                  commands={[command]}
                />
              )}
            </dd>
          </div>
        ))}
      </dl>
      <LazyOverlay
        open={listed !== null}
        onClose={() => setListed(null)}
        title={t('summary.affected')}
        note={t('summary.affected-note')}
        shape="pop"
      >
        <ul className="grid max-h-[60vh] gap-1.5 overflow-y-auto sm:grid-cols-2">
          {subjects
            .filter(({ kind }) => kind === listed)
            .map((subject) => (
              <li key={subject.id}>
                <SubjectName subject={subject} isLink />
              </li>
            ))}
        </ul>
      </LazyOverlay>
    </>
  );
};

/** The top of a page: the title of a summary, its lines, and the children below them. */
export const SummaryLead = ({
  summary,
  mark,
  about,
  className = '',
  children,
}: {
  summary: SummaryDto;
  mark: Headline['mark'];
  /** Whose critical alerts it adds; absent: none. */
  about?: About;
  className?: string;
  children?: React.ReactNode;
}) => {
  const headline = <Sentences texts={[summary.title]} subjects={summary.subjects} />;
  const lede = (
    <div className="lede col-start-2 mt-1 max-sm:col-span-2 max-sm:col-start-1" data-testid="lede">
      <SummaryLines summary={summary} />
      {children}
    </div>
  );
  return about === undefined ? (
    <Lead glyph={glyphOfMark(mark)} headline={headline} className={className}>
      {lede}
    </Lead>
  ) : (
    <SubjectLead {...{ about, mark, headline, lede, className }} />
  );
};
