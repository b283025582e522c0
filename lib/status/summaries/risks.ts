import { message } from '#lib/messages/message.ts';
import type { RiskDto, RisksDto } from '#lib/risks/api/schema.ts';

import { plainHeadline } from './headline.ts';
import type { Headline } from './headline.ts';

/** The glyph of an open risk. */
export const riskMark = ({ severity }: Pick<RiskDto, 'severity'>): 'critical' | 'warning' | 'risk' =>
  severity === 'info' ? 'risk' : severity;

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
