import type { Level } from './node.ts';

interface Available {
  readonly name: string;
  readonly level: Level;
  readonly maintenance?: 'partial' | 'down' | undefined;
}

/** What a status page says first, and of which clusters; null: all are available, without maintenance. */
export const availabilityNews = (clusters: readonly Available[]) =>
  (['lost', 'unknown', 'down', 'partial'] as const)
    .map((kind) => ({
      kind,
      mark: ({ lost: 'down', unknown: 'unknown', down: 'maintenance', partial: 'maintenance' } as const)[
        kind
      ],
      names: clusters.flatMap(({ name, level, maintenance }) =>
        (maintenance ?? level) === kind ? name : [],
      ),
    }))
    .find(({ names }) => names.length > 0) ?? null;
