import { useTranslations } from '#components/translations.tsx';
import type { QuorumRule } from '#lib/model/clusters/node.ts';
import { QUORUM } from '#lib/model/clusters/quorum-rules.ts';
import type { ClusterDto } from '#lib/status/schema.ts';
import { rangeText } from '#lib/view/format/number.ts';

/** How many more failures a cluster tolerates, or how many voters it is missing; as a sentence or in short form. */
export const Tolerance = ({
  quorum: { margin, voters, rule = 'majority' },
  isSentence = false,
  hasUnit = isSentence,
  testId = 'margin',
}: {
  quorum: Pick<NonNullable<ClusterDto['quorum']>, 'margin' | 'voters'> & { readonly rule?: QuorumRule };
  isSentence?: boolean;
  hasUnit?: boolean;
  testId?: string;
}) => {
  const t = useTranslations();
  if (margin.optimistic < 0)
    return (
      <b className="text-down-ink" data-testid={testId}>
        {t(hasUnit ? 'ui.needs-voters' : 'ui.needs', { count: -margin.optimistic })}
      </b>
    );
  // A group of two voters tolerates no failure by design.
  const isAtRisk = margin.pessimistic <= 0 && voters > 2;
  const range = rangeText(margin.pessimistic, margin.optimistic);
  return (
    <>
      {isSentence && `${t('ui.survives')} `}
      <b className={isAtRisk ? 'text-suspect-ink' : ''} data-testid={testId}>
        {hasUnit
          ? t(QUORUM[rule].failsOver ? 'cluster.failures' : 'cluster.replica-failures', { range })
          : range}
      </b>
    </>
  );
};
