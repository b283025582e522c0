import { SectionHead } from '#components/marks/section-head.tsx';
import { CopyButton } from '#components/shell/copy-button.tsx';
import { LegendItem } from '#components/charts/legend.tsx';
import { useText, useTranslations } from '#components/translations.tsx';
import type { ExplanationDto, HypothesisDto } from '#lib/incidents/api/schema.ts';

const TICK_DB = 40;

/** The range of the bars, in decibels. */
interface Scale {
  readonly from: number;
  readonly to: number;
}

const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);

/** Where the bar of a cause starts: its prior, plus the evidence against it. */
const startOf = ({ priorDb, against }: HypothesisDto): number => priorDb + sum(against);

const scaleOf = (hypotheses: readonly HypothesisDto[]): Scale => ({
  from: Math.min(0, ...hypotheses.map(startOf)),
  to: Math.max(TICK_DB, ...hypotheses.map(({ scoreDb }) => scoreDb)),
});

const ticksOf = ({ from, to }: Scale): number[] => {
  const first = Math.ceil(from / TICK_DB);
  return Array.from({ length: Math.floor(to / TICK_DB) - first + 1 }, (_, i) => (first + i) * TICK_DB);
};

const dbText = (db: number): string => `${db < 0 ? '−' : ''}${Math.abs(db).toFixed(0)}\u00a0dB`;

const shareText = (share: number): string =>
  share < 0.01 ? '<\u00a01\u00a0%' : share > 0.99 ? '>\u00a099\u00a0%' : `${Math.round(share * 100)}\u00a0%`;

/** Consecutive pieces of a bar. Their length is their weight. */
const Pieces = ({
  values,
  start,
  scale,
  className,
}: {
  values: readonly number[];
  start: number;
  scale: Scale;
  className: string;
}) => {
  const span = scale.to - scale.from;
  return values.map((value, i) => {
    const end = start + sum(values.slice(0, i + 1));
    const left = Math.min(end, end - value);
    return (
      <span
        key={`${i} ${value}`}
        className={`absolute ${className}`}
        style={{
          left: `${((left - scale.from) / span) * 100}%`,
          width: `max(1px, ${(Math.abs(value) / span) * 100}% - 1px)`,
        }}
      />
    );
  });
};

const Ticks = ({ scale }: { scale: Scale }) =>
  ticksOf(scale).map((db) => (
    <span
      key={db}
      className={`absolute inset-y-0 w-px ${db === 0 ? 'bg-control' : 'bg-line'}`}
      style={{ left: `${((db - scale.from) / (scale.to - scale.from)) * 100}%` }}
    />
  ));

const GRID =
  'grid grid-cols-[14px_minmax(0,1.1fr)_minmax(0,2fr)_56px_58px] items-center gap-x-3 max-sm:grid-cols-[14px_minmax(0,1fr)_52px_58px]';
const BAR_CELL = 'relative max-sm:col-span-3 max-sm:col-start-2 max-sm:row-start-2';

const Hypothesis = ({
  hypothesis,
  place,
  scale,
  isCertain,
}: {
  hypothesis: HypothesisDto;
  place: number;
  scale: Scale;
  isCertain: boolean;
}) => {
  const t = useTranslations();
  const write = useText();
  const isFirst = place === 0;
  const start = startOf(hypothesis);
  return (
    <li className={`${GRID} min-h-10 border-b border-line max-sm:py-1.5`} data-testid="hypothesis">
      <span className="text-ink-3">{place + 1}</span>
      <span className={isFirst ? 'font-head' : 'text-ink-2'}>{write(hypothesis.cause)}</span>
      <span className={`${BAR_CELL} h-10 max-sm:h-7`}>
        <span className="sr-only">
          {t('incidents.bar', { for: hypothesis.for.length, against: hypothesis.against.length })}
        </span>
        <span aria-hidden="true" className="absolute inset-0">
          <Ticks scale={scale} />
          <Pieces
            values={hypothesis.for}
            start={start}
            scale={scale}
            className={`top-[calc(50%-11px)] h-3 ${isFirst ? 'bg-(--role-leader)' : 'bg-(--role-follower)'}`}
          />
          <Pieces
            values={[hypothesis.priorDb]}
            start={0}
            scale={scale}
            className="top-[calc(50%+4px)] h-1.5 bg-line-2"
          />
          <Pieces
            values={hypothesis.against}
            start={hypothesis.priorDb}
            scale={scale}
            className="against top-[calc(50%+4px)] h-1.5"
          />
        </span>
      </span>
      <span className={`text-right whitespace-nowrap ${isFirst ? 'font-head' : 'text-ink-2'}`}>
        {dbText(hypothesis.scoreDb)}
      </span>
      <span className={`text-right whitespace-nowrap ${isFirst ? 'font-head' : 'text-ink-3'}`}>
        {isFirst && isCertain ? t('incidents.surely') : shareText(hypothesis.share)}
      </span>
    </li>
  );
};

/**
 * The possible causes of an incident, most likely first. The further right a bar ends, the better the cause fits.
 */
export const Explanations = ({ explanation }: { explanation: ExplanationDto }) => {
  const t = useTranslations();
  const { hypotheses, certainty, alike } = explanation;
  const scale = scaleOf(hypotheses);
  return (
    <section data-testid="explanations">
      <SectionHead title={t('incidents.explanations')} className="mb-1 flex-wrap">
        <span className="wide ml-auto inline-flex gap-x-4 text-12 text-ink-2">
          <LegendItem word={t('incidents.for')} mark={<span className="h-2.5 w-5 bg-(--role-leader)" />} />
          <LegendItem word={t('incidents.prior')} mark={<span className="h-1.5 w-5 bg-line-2" />} />
          <LegendItem word={t('incidents.against')} mark={<span className="against h-1.5 w-5" />} />
        </span>
      </SectionHead>
      <p className="note">{t('incidents.explanations-note')}</p>
      <ol>
        {hypotheses.map((hypothesis, place) => (
          <Hypothesis
            key={JSON.stringify(hypothesis.cause)}
            {...{ hypothesis, place, scale }}
            isCertain={certainty === 'certain'}
          />
        ))}
      </ol>
      <div className={`${GRID} h-5 text-11 text-ink-3`} aria-hidden="true">
        <span className={`${BAR_CELL} col-start-3 h-4 max-sm:row-start-1`}>
          {ticksOf(scale).map((db) => (
            <span
              key={db}
              className="absolute -translate-x-1/2 whitespace-nowrap"
              style={{ left: `${((db - scale.from) / (scale.to - scale.from)) * 100}%` }}
            >
              {db === 0 ? '0' : `${db < 0 ? '−' : '+'}${Math.abs(db)}`}
            </span>
          ))}
        </span>
      </div>
      {alike.length > 0 && (
        <p className="text-ink-2" data-testid="alike">
          {t('incidents.alike', { nodes: alike.join(', ') })}
        </p>
      )}
    </section>
  );
};

/** What to check next if more than one cause remains. */
export const NextCheck = ({ explanation }: { explanation: ExplanationDto }) => {
  const t = useTranslations();
  const write = useText();
  if (explanation.nextProbe === null || explanation.certainty === 'certain') return null;
  const { command } = explanation.nextProbe;
  return (
    <section className="mt-4 rounded-3 border border-line-2 px-4 py-3" data-testid="next-check">
      <h2 className="note">{t('incidents.next-check')}</h2>
      <p className="font-head">{write(explanation.nextProbe.text)}</p>
      <p className="text-ink-2">{t('incidents.next-check-note')}</p>
      {command !== null && (
        <div className="mt-2 flex flex-wrap items-center gap-2">
          <code className="well min-w-0 flex-1">{command}</code>
          <CopyButton text={command} label={t('incidents.copy-command')} />
        </div>
      )}
    </section>
  );
};
