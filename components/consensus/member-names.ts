import { useShortNames } from '#components/marks/short-name.tsx';
import type { ClusterDto } from '#lib/status/schema.ts';

/** The short names of a cluster's members, and of `others` that may have left it, by their ids. */
export const useMemberNames = (
  { members }: ClusterDto,
  maxChars: number,
  ...others: readonly string[]
): ReadonlyMap<string, string> =>
  useShortNames([...members.map(({ node }) => node), ...others], maxChars, 'node');
