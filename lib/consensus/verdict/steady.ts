import type { ClusterStatus } from '#lib/events/projection.ts';

import type { FindingKind } from '../findings/registry.ts';

/** These follow from how a cluster is set up, so they may stand for years, and no time ends them. */
const STANDING: ReadonlySet<string> = new Set([
  'assumption',
  'dependency-alone',
  'dependency-unknown',
  'few-replicas',
  'unmonitored-replicas',
] satisfies FindingKind[]);

/** Whether nothing in a verdict depends on how long it has lasted. */
export const isSteady = (status: ClusterStatus | null): boolean =>
  status?.level === 'healthy' && (status.findings ?? []).every(({ kind }) => STANDING.has(kind));
