import { useTranslations } from '#components/translations.tsx';
import type { MessageCode } from '#lib/messages/message.ts';
import type { ClusterDto } from '#lib/status/schema.ts';
import { rangeText } from '#lib/view/format/number.ts';

const UNITS: Readonly<Record<string, MessageCode>> = {
  'members disagree': 'ui.unit.members-disagree',
  members: 'ui.unit.members',
  ms: 'ui.unit.ms',
  entries: 'ui.unit.entries',
  bytes: 'ui.unit.bytes',
};

interface Tile {
  readonly value: string;
  readonly unit?: string;
  readonly note: string;
}

/** Four properties of a distributed system, each with a number and a sentence. */
export const Headings = ({ cluster }: { cluster: ClusterDto }) => {
  const t = useTranslations();
  const { consistency, scalability, performance } = cluster.headings;
  const tileOf = ({ value, unit, sentence }: typeof consistency): Tile => {
    const code = UNITS[unit];
    if (value === null) return { value: '?', note: sentence.text };
    return {
      value: String(Math.round(value * 10) / 10),
      unit: code === undefined ? unit : t(code, { n: value }),
      note: sentence.text,
    };
  };
  /** From the same margin as the marks beside the verdict. */
  const toleranceOf = ({ quorum, verdict }: ClusterDto): Tile => {
    if (quorum === null || verdict.level === 'unknown') return { value: '?', note: t('heading.margin') };
    const { optimistic, pessimistic } = quorum.margin;
    if (optimistic < 0)
      return { value: t('ui.tolerates-none'), note: t('ui.needs-voters', { count: -optimistic }) };
    return {
      value: rangeText(pessimistic, optimistic),
      unit: t('ui.unit.failures-to-spare', { n: optimistic }),
      note: t('heading.margin'),
    };
  };
  return (
    <section className="mt-2 mb-6 grid grid-cols-2 border-t border-line-2 lg:grid-cols-4">
      {(
        [
          ['ui.consistency', tileOf(consistency)],
          ['ui.fault-tolerance', toleranceOf(cluster)],
          ['ui.scalability', tileOf(scalability)],
          ['ui.performance', tileOf(performance)],
        ] as const
      ).map(([code, { value, unit, note }]) => (
        <div
          key={code}
          className="border-line py-2.5 pr-4 lg:border-l lg:pl-4 lg:first:border-l-0 lg:first:pl-0"
        >
          <span className="note">{t(code)}</span>
          <p className="flex items-baseline gap-1.5">
            <b className="text-18 font-head">{value}</b>
            <span className="text-ink-2">{unit}</span>
          </p>
          <p className="text-12 text-ink-2">{note}</p>
        </div>
      ))}
    </section>
  );
};
