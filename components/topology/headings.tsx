import { useTranslations } from '#components/translations.tsx';
import type { MessageCode } from '#lib/messages/message.ts';
import type { ClusterDto } from '#lib/status/schema.ts';

const UNITS: Readonly<Record<string, MessageCode>> = {
  'members disagree': 'ui.unit.members-disagree',
  'failures to spare': 'ui.unit.failures-to-spare',
  voters: 'ui.unit.voters',
  members: 'ui.unit.members',
  ms: 'ui.unit.ms',
  entries: 'ui.unit.entries',
  bytes: 'ui.unit.bytes',
};

/** Four properties of a distributed system, each with a number and a sentence. */
export const Headings = ({ cluster }: { cluster: ClusterDto }) => {
  const t = useTranslations();
  const { consistency, faultTolerance, scalability, performance } = cluster.headings;
  return (
    <section className="mt-2 mb-6 grid grid-cols-2 border-t border-line-2 lg:grid-cols-4">
      {(
        [
          ['ui.consistency', consistency],
          ['ui.fault-tolerance', faultTolerance],
          ['ui.scalability', scalability],
          ['ui.performance', performance],
        ] as const
      ).map(([code, heading]) => {
        const unit = UNITS[heading.unit];
        return (
          <div
            key={code}
            className="border-line py-2.5 pr-4 lg:border-l lg:pl-4 lg:first:border-l-0 lg:first:pl-0"
          >
            <span className="note">{t(code)}</span>
            <p className="flex items-baseline gap-1.5">
              <b className="text-18 font-head">
                {heading.value === null ? '?' : Math.round(heading.value * 10) / 10}
              </b>
              <span className="text-ink-2">
                {unit === undefined ? heading.unit : t(unit, { n: heading.value })}
              </span>
            </p>
            <p className="text-12 text-ink-2">{heading.sentence.text}</p>
          </div>
        );
      })}
    </section>
  );
};
