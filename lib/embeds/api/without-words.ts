import { isQuote } from '#lib/diagnosis/explain/own-words.ts';
import type { ClusterDto, ClusterRowDto } from '#lib/status/schema.ts';

/** Anybody with the link may see a panel, so it doesn't quote members. */
export const withoutQuotes = <Row extends Pick<ClusterRowDto, 'verdict'>>(row: Row): Row => {
  const { summary } = row.verdict;
  const cause = summary.cause.filter((text) => !isQuote(text));
  return { ...row, verdict: { ...row.verdict, summary: { ...summary, cause } } };
};

/** The same for a cluster with its members. */
export const withoutWords = (cluster: ClusterDto): ClusterDto => ({
  ...withoutQuotes(cluster),
  members: cluster.members.map(({ words: _words, ...member }) => member),
});
