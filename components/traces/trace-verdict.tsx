import { Glyph } from '#components/marks/glyphs.tsx';
import type { GlyphName } from '#components/marks/glyphs.tsx';
import { Lead } from '#components/shell/headline.tsx';
import { Link } from '#components/shell/link.tsx';
import { useClock } from '#components/shell/use-now.ts';
import { useTimes } from '#components/shell/use-times.ts';
import { useLang, useTranslations } from '#components/translations.tsx';
import type { EvidenceDto, TraceDto } from '#lib/traces/api/schema.ts';
import { preciseSpan } from '#lib/view/traces/duration-scale.ts';

import { mayGrow } from './may-grow.ts';
import { usePartyText } from './party-text.ts';
import { openSpan } from './use-span.ts';

const GLYPHS: Readonly<Record<TraceDto['outcome'], GlyphName>> = {
  failed: 'down',
  recovered: 'degraded',
  ok: 'up',
  unknown: 'unknown',
};
/** Less likely hops aren't mentioned. */
const MIN_CONFIDENCE = 0.1;
/** A less likely cause isn't stated as one. */
const SURE = 0.5;

/** Returns a function that says which hop failed, or what took the time. */
const useVerdictText = (isGrowing: boolean): ((trace: TraceDto) => string) => {
  const t = useTranslations();
  const lang = useLang();
  const partyText = usePartyText();
  return ({ outcome, hops, waits, request }) => {
    const [hop] = hops;
    const [longest] = waits;
    const time = preciseSpan(request.toMs - request.fromMs, lang);
    if (outcome === 'unknown') return t(isGrowing ? 'traces.not-begun' : 'traces.incomplete');
    if (outcome === 'ok' || hop === undefined)
      return longest === undefined || waits.length < 2
        ? t('traces.took-only', { time })
        : t('traces.took', { time, share: longest.share, callee: partyText(longest) });
    const names = { callee: partyText(hop.callee), caller: partyText(hop.caller), time };
    if (outcome === 'failed' && hop.confidence < SURE) return t('traces.unsure', names);
    // Without a caller, it is the first span that failed, and what it called may have failed before.
    if (isGrowing && hop.problem === 'error' && hop.caller === null) return t('traces.verdict.so-far', names);
    return t(`traces.${outcome === 'failed' ? 'verdict' : 'recovered'}.${hop.problem}`, names);
  };
};

const EvidenceLine = ({ evidence }: { evidence: EvidenceDto }) => {
  const t = useTranslations();
  const lang = useLang();
  const partyText = usePartyText();
  return (
    <li>
      <button
        type="button"
        className="flex w-full items-center gap-2 py-1 text-left hover:text-ink"
        onClick={() => openSpan(evidence.span)}
      >
        <Glyph name={evidence.shows === 'failed' || evidence.shows === 'away' ? 'down' : 'info'} size={11} />
        <span className="quiet">
          {t(`traces.shows.${evidence.shows}`, {
            callee: partyText(evidence),
            time: preciseSpan(evidence.ms, lang),
          })}
        </span>
        <span className="wide truncate text-ink-3">{evidence.name}</span>
      </button>
    </li>
  );
};

/** The sentence about a trace, with what it is based on. */
export const TraceVerdict = ({ trace }: { trace: TraceDto }) => {
  const t = useTranslations();
  const { clock } = useTimes();
  const partyText = usePartyText();
  const now = useClock();
  const isGrowing = now > 0 && mayGrow(trace, now);
  const verdictText = useVerdictText(isGrowing);
  const { outcome, hops, root } = trace;
  const isExplained = trace.errors > 0 && outcome !== 'ok';
  const [hop, ...rest] = isExplained ? hops : [];
  /** Of a successful request, the slowest hop is known, not guessed. */
  const isGuess = outcome === 'failed' || hop?.problem !== 'slow';
  const others = new Map(
    rest.flatMap(({ callee, confidence }) =>
      confidence < MIN_CONFIDENCE ? [] : [[partyText(callee), confidence]],
    ),
  );
  if (hop !== undefined) others.delete(partyText(hop.callee));
  return (
    <Lead glyph={GLYPHS[outcome]} headline={verdictText(trace)} className="mb-5">
      <p className="lede col-start-2 mt-1 flex flex-wrap gap-x-4">
        {hop !== undefined && isGuess && <b>{t('traces.likely', { share: hop.confidence })}</b>}
        {root !== null && (
          <Link
            href={`/traces?${new URLSearchParams({ service: root.service, operation: root.name }).toString()}`}
            className="quiet"
          >
            {root.service} {root.name}
          </Link>
        )}
        <span>{clock(trace.startedAt)}</span>
        <span>{t('traces.span-count', { count: trace.spans })}</span>
        {trace.errors > 0 && <span>{t('traces.error-count', { count: trace.errors })}</span>}
        {isGrowing && <span>{t('traces.arriving')}</span>}
      </p>
      {hop !== undefined && hop.evidence.length > 0 && (
        <ol className="col-start-2 mt-3 text-ink-2" aria-label={t('traces.evidence')} data-testid="evidence">
          {hop.evidence.map((evidence) => (
            <EvidenceLine key={`${evidence.span} ${evidence.shows}`} evidence={evidence} />
          ))}
        </ol>
      )}
      {isGuess &&
        [...others].map(([callee, share]) => (
          <p key={callee} className="note col-start-2 mt-1">
            {t('traces.or', { callee, share })}
          </p>
        ))}
    </Lead>
  );
};
