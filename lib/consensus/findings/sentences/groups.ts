import { message } from '#lib/messages/message.ts';
import type { GroupState } from '#lib/model/clusters/replication-group.ts';
import { listed } from '#lib/model/strings/listed.ts';
import type { Text } from '#lib/model/text.ts';

import type { ReportedFacts } from '../facts.ts';
import type { Evidence } from '../kind.ts';
import type { GroupsSummary } from '#lib/consensus/view/partitions/replication-groups.ts';
import { worded } from './wording.ts';
import type { Wording } from './wording.ts';

const MAX_GROUPS = 3;
const MAX_NODES = 5;
/** Kafka keeps the positions of its consumer groups in this topic. */
const OFFSETS = /^__consumer_offsets\b/;

/** The first few names, and how many more there are. */
export const groupNames = (names: readonly string[], count = names.length): string => {
  const shown = names.slice(0, MAX_GROUPS);
  return [...shown, ...(count > shown.length ? [`+${count - shown.length}`] : [])].join(', ');
};

/** The parameters with which a sentence names the groups in a state, if the system lists them. */
export const affected = (
  groups: GroupsSummary | null | undefined,
  state: Extract<GroupState, 'no-leader' | 'below-min'>,
): { named: string; names: string } => {
  const names = groups?.worst.flatMap((group) => (group.state === state ? group.id : [])) ?? [];
  const count = state === 'no-leader' ? groups?.withoutLeader : groups?.belowMinIsr;
  if (names.length === 0) return { named: 'no', names: '' };
  return {
    named: names.some((name) => OFFSETS.test(name)) ? 'offsets' : 'yes',
    names: groupNames(names, count),
  };
};

export const leaderlessGroupsWording = ({ cluster: { name }, view: { groups } }: ReportedFacts): Wording =>
  worded(
    message('verdict.groups-leaderless', {
      name,
      groups: `${groups?.unit} ${groups?.withoutLeader}`,
      ...affected(groups, 'no-leader'),
    }),
    'headline.partly',
  );

export const behindReason = ({ view }: ReportedFacts, { subjects = [] }: Evidence): Text => {
  const { unit, belowMinIsr = 0, underReplicated, worst = [] } = view.groups ?? {};
  if (subjects.length > 0)
    return message('why.replicas-behind', {
      nodes: listed(subjects, MAX_NODES),
      names: groupNames(
        worst.map(({ id }) => id),
        underReplicated,
      ),
    });
  return belowMinIsr > 0
    ? message('why.groups-below-min', { groups: `${unit} ${belowMinIsr}` })
    : message('why.groups-behind', { groups: `${unit} ${underReplicated}` });
};
