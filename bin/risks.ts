import { RisksSchema } from '#lib/risks/api/schema.ts';
import type { RiskDto, RisksDto } from '#lib/risks/api/schema.ts';

import { call } from './client.ts';
import { DEFAULT_URL } from './options.ts';
import type { Options } from './options.ts';

/** The most that the API lists. */
const LIMIT = '1000';

const linesOf = ({ severity, clusters, title, why, next, acceptance }: RiskDto): string[] => {
  const state = acceptance !== null ? 'accepted' : severity === 'info' ? 'open' : severity;
  const details =
    acceptance === null
      ? [why?.text ?? [], next.text].flat()
      : [`Accepted by ${acceptance.by} until ${acceptance.until}: ${acceptance.reason}`];
  return [
    `${state.padEnd(9)} ${(clusters.join(',') || '-').padEnd(20)} ${title.text}`,
    ...details.map((line) => `  ${line}`),
  ];
};

const textOf = ({ counts: { open, accepted }, risks }: RisksDto): string => {
  const unlisted = open + accepted - risks.length;
  return [
    `${open} open, ${accepted} accepted`,
    ...risks.flatMap(linesOf),
    ...(unlisted > 0 ? [`… and ${unlisted} more`] : []),
  ].join('\n');
};

/** `quorate risks`. @returns the exit code: 3 if an alert fires for an open risk */
export const showRisks = async ({ url = DEFAULT_URL, cluster, json }: Options): Promise<number> => {
  // A mistyped name must not look like a cluster without risks.
  if (cluster === '') throw new Error('--cluster needs a name');
  if (cluster !== undefined) await call(url, `/api/clusters/${encodeURIComponent(cluster)}`);
  const query = new URLSearchParams({ limit: LIMIT, ...(cluster !== undefined && { cluster }) });
  const answer = await call(url, `/api/risks?${query.toString()}`);
  const listing = RisksSchema.parse(answer);
  console.log(json ? JSON.stringify(answer) : textOf(listing));
  return listing.risks.some(({ severity, acceptance }) => severity !== 'info' && acceptance === null) ? 3 : 0;
};
