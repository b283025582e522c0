import { message } from '#lib/messages/message.ts';

import { worded } from '#lib/consensus/findings/sentences/wording.ts';
import type { Standby } from '#lib/consensus/view/standby.ts';
import type { Facts } from '../facts.ts';
import { cause, impact } from '../kind.ts';
import type { Evidence } from '../kind.ts';

const standbyIn =
  (...states: readonly Standby['state'][]) =>
  ({ standby }: Facts): Evidence | null =>
    standby != null && states.includes(standby.state)
      ? { subjects: standby.subjects, error: standby.error }
      : null;

/** Clusters that receive replication from another one. */
export const STANDBYS = {
  'standby-stopped': impact({
    meaning: 'The cluster is set up to replicate from another one, but no member is seen doing so.',
    effect: 'weakens',
    find: standbyIn('stopped'),
    say: (_facts, { name }) => worded(message('verdict.standby-stopped', { name })),
    why: (_facts, { nodes, error }) =>
      error === ''
        ? message('why.standby-stopped', { nodes })
        : message('why.standby-error', { nodes, error }),
    canBePlanned: true,
    alerts: [
      {
        name: 'StandbyNotReplicating',
        // Longer than a failover of either cluster. By default, MySQL reconnects once a minute.
        forMs: 90_000,
        keepFiringForMs: 15_000,
        severity: 'warning',
        summary: '{{ $labels.cluster }} doesn’t replicate from its source.',
        description: 'It falls behind, so a failover to it would lose data. It gets no write check.',
      },
    ],
    next: ({ nodes, system }) => message('next.standby', { nodes, system: system.replace(/-.*/, '') }),
  }),
  'read-only-unexplained': impact({
    meaning:
      'The primary is read-only, and has data of another cluster. Quorate may not see whether it is a standby.',
    effect: 'weakens',
    basis: 'inferred',
    find: (facts) =>
      facts.view?.outlook.statedBy.keys().some((node) => facts.known?.(node).isReadOnlyPrimary === true) ===
        true && standbyIn('possible')(facts),
    say: (_facts, { name }) => worded(message('verdict.read-only-unexplained', { name })),
    why: (_facts, { error }) => message('why.standby-possible', { error }),
    alerts: [
      {
        name: 'ClusterReadOnly',
        forMs: 10_000,
        keepFiringForMs: 15_000,
        severity: 'warning',
        summary: '{{ $labels.cluster }} is read-only, and Quorate can’t tell whether it is a standby.',
        description: 'If it is none, its clients can’t write. Grant REPLICATION CLIENT to Quorate’s user.',
      },
    ],
    next: ({ name }) => message('next.permissions', { name }),
  }),
  standby: cause({
    meaning: 'The cluster replicates from another one, so it gets no write check.',
    effect: 'none',
    find: standbyIn('replicating', 'unreported'),
    why: ({ standby }) => message(standby?.state === 'unreported' ? 'why.standby-unreported' : 'why.standby'),
  }),
  'standby-possible': cause({
    meaning: 'The cluster may replicate from another one, and Quorate lacks the privilege to tell.',
    effect: 'none',
    basis: 'inferred',
    find: standbyIn('possible'),
    why: (_facts, { error }) => message('why.standby-possible', { error }),
  }),
};
