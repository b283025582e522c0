import { z } from 'zod';

import type { NodeId } from '#lib/model/clusters/node.ts';
import { refusal } from '#lib/model/refusal.ts';
import type { Objects } from '#lib/storage/objects.ts';

/** The name of a sender, and the node that a user has assigned it to. */
export type Alias = readonly [name: string, node: NodeId];

export interface Aliases {
  list(): readonly Alias[];
  /** @param node null: no longer */
  assign(name: string, node: NodeId | null): Promise<void>;
}

const MAX_ALIASES = 10_000;

export const openAliases = (objects: Objects): Aliases => {
  const aliases = objects.collection<Alias>({
    name: 'alias',
    schema: z.tuple([z.string(), z.string()]),
    idOf: ([name]) => name,
  });
  objects.importFile('aliases.json', z.record(z.string(), z.string()), (all) =>
    aliases.put(...Object.entries(all)),
  );
  return {
    list: () => aliases.all(),
    assign: objects.transaction((name: string, node: NodeId | null): void => {
      if (node === null) return aliases.remove(name);
      if (aliases.get(name) === undefined && aliases.all().length >= MAX_ALIASES)
        throw refusal('too-large', `there are ${MAX_ALIASES} aliases already`);
      aliases.put([name, node]);
    }),
  };
};
