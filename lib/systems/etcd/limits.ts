import type { Rule, Rules } from '#lib/consensus/readings/rules.ts';

export const DB_SIZE = { metric: 'etcd_mvcc_db_total_size_in_bytes' };
export const QUOTA = { metric: 'etcd_server_quota_backend_bytes' };
const IN_USE = { metric: 'etcd_mvcc_db_total_size_in_use_in_bytes' };

/** A database that is far from its quota needs no explanation, and no series for one. */
const MIN_SHARE = 0.02;

/** Bytes that follow from several metrics. Those also end the list, because only the metrics that a rule names are parsed. */
const bytesBy = (
  metrics: readonly { readonly metric: string }[],
  compute: (...values: number[]) => number,
): readonly Rule<number>[] => [
  {
    derive: (_now, _before, body) => {
      const samples = body.kind === 'metrics' ? body.samples : [];
      const [quota = 0, ...values] = [QUOTA, ...metrics].map(
        ({ metric }) => samples.find(({ labels }) => labels.__name__ === metric)?.value ?? Number.NaN,
      );
      const bytes = compute(...values);
      return bytes > MIN_SHARE * quota ? Math.round(bytes) : 0;
    },
  },
  ...metrics,
];

/** An estimate: it takes all entries to be of one size. */
const historyBytes = (inUse: number, revision: number, compacted: number, keys: number): number => {
  const share = 1 - keys / Math.max(1, revision - compacted);
  return share > 0.5 ? share * inUse : 0;
};

const HISTORY = ['current_revision', 'compact_revision', 'keys_total'].map((name) => ({
  metric: `etcd_debugging_mvcc_${name}`,
}));

export const limits: Rules = {
  limits: {
    resources: [
      { resource: 'quota', used: DB_SIZE, allowed: QUOTA },
      {
        resource: 'quota',
        holder: 'free-pages',
        held: bytesBy([DB_SIZE, IN_USE], (size, inUse) => size - inUse),
      },
      { resource: 'quota', holder: 'old-revisions', held: bytesBy([IN_USE, ...HISTORY], historyBytes) },
      {
        resource: 'file-descriptors',
        used: { metric: 'process_open_fds' },
        allowed: { metric: 'process_max_fds' },
      },
    ],
  },
};
