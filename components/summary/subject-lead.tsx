import { Glyph, glyphOfMark } from '#components/marks/glyphs.tsx';
import { Lead } from '#components/shell/headline.tsx';
import { Link } from '#components/shell/link.tsx';
import { Pending } from '#components/shell/opening.tsx';
import { useNameOf, useTranslate, useTranslations } from '#components/translations.tsx';
import { FAILING_PROBES } from '#lib/model/probes.ts';
import { isWell } from '#lib/model/status.ts';
import type { CriticalDto } from '#lib/status/critical-schema.ts';
import {
  criticalMark,
  criticalTitle,
  NOTHING_CRITICAL,
  probesSentence,
} from '#lib/status/summaries/critical.ts';
import type { Headline } from '#lib/status/summaries/headline.ts';

import { useCritical } from './use-critical.ts';
import type { About } from './use-critical.ts';

/** @param isTitle the headline is about them */
const CriticalLines = ({ critical, isTitle }: { critical: CriticalDto; isTitle: boolean }) => {
  const t = useTranslations();
  const translate = useTranslate();
  const nameOf = useNameOf();
  const { alerts, count } = critical;
  const [probes] = probesSentence(critical);
  if (count === 0 && probes === undefined) return null;
  const glyph = !isTitle && <Glyph name="critical" />;
  return (
    <ul className="lede col-start-2 mt-1 grid gap-0.5 text-ink wrap-anywhere" data-testid="critical">
      {alerts.map(({ id, rule, subject, summary, acknowledgedBy }) => (
        <li key={id}>
          {glyph}{' '}
          <Link href={`/alerts?alert=${encodeURIComponent(id)}`} className="quiet font-strong">
            {rule}
          </Link>{' '}
          {summary ?? nameOf('subject', subject ?? '')}{' '}
          {acknowledgedBy !== null && (
            <span className="note">{t('alerts.acknowledged-by', { by: acknowledgedBy })}</span>
          )}
        </li>
      ))}
      {count > alerts.length && (
        <li>
          <Link href="/alerts" className="quiet">
            {t('critical.more', { count: count - alerts.length })}
          </Link>
        </li>
      )}
      {probes !== undefined && (
        <li>
          {glyph} {!(isTitle && count === 0) && translate(probes)}{' '}
          <Link
            href={`/explore?${new URLSearchParams({ expr: FAILING_PROBES, source: 'local', view: 'table' }).toString()}`}
            className="quiet"
          >
            {t('critical.show-probes')}
          </Link>
        </li>
      )}
    </ul>
  );
};

/** The top of a page about something that can have alerts: its verdict, and what is critical besides. */
export const SubjectLead = ({
  about,
  mark,
  headline,
  lede,
  keepsHeadline = !isWell(mark),
  className = '',
  children,
}: {
  about: About;
  /** Without the alerts, which it lists itself. */
  mark: Headline['mark'];
  headline: React.ReactNode;
  /** What explains the headline. */
  lede: React.ReactNode;
  /** Whether it is still said where something critical takes its place. */
  keepsHeadline?: boolean;
  className?: string;
  children?: React.ReactNode;
}) => {
  const translate = useTranslate();
  const read = useCritical(about);
  const critical = read ?? NOTHING_CRITICAL;
  const title = criticalTitle(mark, critical);
  return (
    <Lead
      glyph={glyphOfMark(criticalMark(mark, critical))}
      headline={title === null ? headline : translate(title)}
      className={className}
    >
      {title !== null && <CriticalLines critical={critical} isTitle />}
      {title !== null && keepsHeadline && (
        <p className="lede col-start-2 mt-1 text-ink">
          <Glyph name={mark} /> {headline}
        </p>
      )}
      {lede}
      {title === null && <CriticalLines critical={critical} isTitle={false} />}
      {read === undefined && <Pending />}
      {children}
    </Lead>
  );
};
