/** What a system calls its replication groups. A `shard` has servers of its own; those of an index share their nodes. */
export const GROUP_UNITS = ['partition', 'queue', 'stream', 'range', 'shard', 'index-shard'] as const;
export type GroupUnit = (typeof GROUP_UNITS)[number];

/** The state of a replication group, worst first. */
export const GROUP_STATES = ['no-leader', 'below-min', 'under-replicated', 'healthy'] as const;
export type GroupState = (typeof GROUP_STATES)[number];

export const GROUP_SORTS = ['worst', 'name'] as const;
