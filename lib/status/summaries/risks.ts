import { message } from '#lib/messages/message.ts';
import { usedPercent } from '#lib/model/risks/figures.ts';
import type { Text } from '#lib/model/text.ts';
import type { RiskDto, RisksDto } from '#lib/risks/api/schema.ts';

import { plainHeadline } from './headline.ts';
import type { Headline } from './headline.ts';

/** The glyph of an open risk. */
export const riskMark = ({ severity }: Pick<RiskDto, 'severity'>): 'critical' | 'warning' | 'risk' =>
  severity === 'info' ? 'risk' : severity;

/** Stands beside a title that may be cut: the time that it names, or else the used share. */
export const riskFigure = ({
  title,
  usedShare,
}: {
  readonly title: Text;
  readonly usedShare: number | null;
}): Text | null => {
  const { leftMs } = title.params;
  if (typeof leftMs === 'number') return message('limits.left', { leftMs });
  return usedShare === null ? null : message('limits.used', { percent: usedPercent({ usedShare }) });
};

/** @param listing null: a past time is shown, whose risks aren't stored */
export const risksHeadline = (listing: RisksDto | null): Headline => {
  if (listing === null) return plainHeadline('unknown', message('risks.only-present'));
  const { open, accepted } = listing.counts;
  const [first] = listing.risks;
  return plainHeadline(
    open === 0 || first === undefined ? 'up' : riskMark(first),
    message('risks.counts', { open, accepted }),
  );
};
