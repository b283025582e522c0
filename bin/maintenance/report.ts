import type { ClusterAnswerDto, StopAnswerDto } from '#lib/maintenance/api/schema.ts';

let last = '';

/** Shows progress on standard error, unless it is the same as before. */
export const say = (text: string): void => {
  if (text !== last) console.error(`quorate: ${text}`);
  last = text;
};

export const explain = ({
  reason,
  notCounted,
  groups,
  assumption,
  stopsLeader,
  answer,
}: ClusterAnswerDto): string =>
  [
    reason.text,
    ...(groups?.count
      ? [`(${groups.names.join(', ')}${groups.count > groups.names.length ? ', …' : ''})`]
      : []),
    ...notCounted.map(({ why }) => why.text),
    ...(stopsLeader && answer === 'yes' ? ['Its leader would stop.'] : []),
    ...(assumption === null ? [] : [assumption.text]),
  ].join(' ');

/** An indented line for each cluster that stands in the way. */
export const objectionsIn = ({ clusters }: StopAnswerDto): string =>
  clusters
    .filter(({ answer }) => answer !== 'yes')
    .map((cluster) => `\n  ${cluster.id}: ${explain(cluster)}`)
    .sort()
    .join('');
