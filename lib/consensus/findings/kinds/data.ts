import { message } from '#lib/messages/message.ts';
import type { Ms } from '#lib/model/time.ts';

import { worded } from '#lib/consensus/verdict/wording.ts';
import { reported } from '../facts.ts';
import type { Facts } from '../facts.ts';
import { about, impact } from '../kind.ts';
import type { Evidence } from '../kind.ts';
import { membersWith } from '../nodes.ts';

/** Nothing shows whether lost data was restored, so a loss is reported for as long as its alert fires. */
const REPORTED_MS: Ms = 900_000;

/** The same finding of the last verdict, which also outlives a restart of Quorate; null: there is none, or it is old. */
const stillReported = ({ before, now }: Facts, kind: string): Evidence | null => {
  const known = before?.findings?.find((each) => each.kind === kind);
  return known !== undefined && now - known.since < REPORTED_MS
    ? { subjects: known.subjects, since: known.since }
    : null;
};

/** Impacts on the data itself. An incident keeps them in its title. */
export const DATA_FAULTS = {
  'data-lost': impact({
    meaning: 'In the last 15 minutes, a master came back with less data than it had, and still leads.',
    effect: 'harms-data',
    find: reported((facts) => {
      const { nodes, known, view } = facts;
      const isRecent = (at: unknown): boolean => typeof at === 'number' && view.outlook.at - at < REPORTED_MS;
      return (
        about(nodes.filter(({ node }) => isRecent(known?.(node).dataLostAt))) ??
        stillReported(facts, 'data-lost')
      );
    }),
    say: (_facts, { name }) => worded(message('verdict.data-lost', { name })),
    why: (_facts, { nodes }) => message('why.data-lost', { nodes }),
    past: { 'why.data-lost': 'why.data-lost' },
    recall: (name) => message('past.data-lost', { name }),
    alerts: ['RedisDataLost'],
    next: () => message('next.restore'),
  }),
  'records-lost': impact({
    meaning: 'In the last 15 minutes, a replica that wasn’t in sync became the leader of a partition.',
    effect: 'harms-data',
    find: (facts) =>
      facts.hasUncleanElection === true ? { since: facts.now } : stillReported(facts, 'records-lost'),
    say: (_facts, { name }) => worded(message('verdict.records-lost', { name })),
    why: () => message('why.records-lost'),
    past: { 'why.records-lost': 'why.records-lost' },
    recall: (name) => message('past.records-lost', { name }),
    alerts: ['KafkaUncleanLeaderElection'],
    next: () => message('next.resend'),
  }),
  'data-differs': impact({
    meaning: 'Members have applied the same log, but have different data.',
    effect: 'harms-data',
    find: (facts) => about([...membersWith(facts, 'diverged'), ...membersWith(facts, 'disputed')]),
    say: (_facts, { name }) => worded(message('verdict.data-differs', { name })),
    recall: (name) => message('past.data-differed', { name }),
    alerts: ['MemberDiverged'],
    next: { none: 'Its cause, `diverged` or `data-disputed`, has one.' },
  }),
};
