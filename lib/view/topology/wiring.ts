import type { ClusterDto } from '#lib/status/schema.ts';

export type Member = Pick<
  ClusterDto['members'][number],
  'node' | 'membership' | 'role' | 'state' | 'leader' | 'source' | 'agrees' | 'isLagging'
>;

export type Side = ClusterDto['sides'][number];

/** What the picture needs to know of a cluster. */
export interface Wiring extends Pick<ClusterDto, 'brokenLinks' | 'sides'> {
  readonly members: readonly Member[];
  readonly peers: readonly Pick<ClusterDto['peers'][number], 'from' | 'to' | 'up'>[];
  readonly leader: Pick<NonNullable<ClusterDto['leader']>, 'state' | 'node'> | null;
}
