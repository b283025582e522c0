import { z } from 'zod';

import type { Reading } from '#lib/config/reading.ts';
import type { nodeKeys } from '#lib/detection/config/keys.ts';
import { TitleSchema } from '#lib/http/schema.ts';
import { titleKey } from '#lib/model/titles.ts';

import type { GivenTitle } from '../naming.ts';

/** The key for hosts at the top of `quorate.yml`. Clusters and checks have their `title` beside their name. */
export const hostKeys = z.strictObject({
  hosts: z
    .array(
      z.strictObject({
        name: z
          .string()
          .min(1)
          .describe('The name or address under which Quorate shows the host without a title.'),
        title: TitleSchema.describe('What pages and messages [call it](../titles.md).'),
      }),
    )
    .nullish()
    .describe('Titles for hosts. An entry monitors nothing by itself.'),
});

export interface TitleBlocks {
  readonly titles: readonly GivenTitle[];
}

/** The titles in a file. Reports a host that is listed twice. */
export const readTitleBlocks = (
  { clusters, heartbeats, hosts }: z.infer<typeof hostKeys> & z.infer<typeof nodeKeys>,
  { problems, places }: Reading,
): TitleBlocks => {
  const ofHosts = new Map<string, GivenTitle>();
  for (const [index, { name, title }] of (hosts ?? []).entries()) {
    const id = titleKey('host', name);
    if (ofHosts.has(id))
      problems.push(places(['hosts', index, 'name'], `host ${name} is listed twice; remove one`));
    ofHosts.set(id, { kind: 'host', id, title });
  }
  const ofClusters = [...(clusters ?? []), ...(heartbeats ?? [])].flatMap(({ name, title }): GivenTitle[] =>
    title === undefined ? [] : [{ kind: 'cluster', id: name, title }],
  );
  return { titles: [...ofClusters, ...ofHosts.values()] };
};
