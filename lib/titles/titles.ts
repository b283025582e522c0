import { isDeepStrictEqual } from 'node:util';

import { z } from 'zod';

import type { JobNode } from '#lib/detection/job-nodes.ts';
import { refusal } from '#lib/model/refusal.ts';
import type { MemberConfig } from '#lib/model/targets/target-group.ts';
import { NO_NAMING, TITLED_KINDS, titleKey } from '#lib/model/titles.ts';
import type { Naming, TitledKind } from '#lib/model/titles.ts';
import type { Objects } from '#lib/storage/objects.ts';

import type { HostNames } from './host-names.ts';
import { namingOf } from './naming.ts';
import type { GivenTitle, PausedCheck } from './naming.ts';

/** Every page gets all of them. */
const MAX_TITLES = 5000;

const keyOf = ({ kind, id }: Pick<GivenTitle, 'kind' | 'id'>): string => `${kind}/${id}`;

interface TitlesOptions {
  readonly objects: Objects;
  readonly inFile: () => readonly GivenTitle[];
  readonly paused: () => readonly PausedCheck[];
  /** The configured members of clusters. Those that are pods have a title. Absent: none has. */
  readonly members?: () => readonly MemberConfig[];
  /** Is called after each change. */
  readonly onChange: () => void;
}

/** The titles from the file and from the UI. A stored one outlasts what it names, whose history still shows it. */
export const openTitles = ({ objects, inFile, paused, members, onChange }: TitlesOptions) => {
  const stored = objects.collection<GivenTitle>({
    name: 'title',
    schema: z.object({ kind: z.enum(TITLED_KINDS), id: z.string(), title: z.string() }),
    idOf: keyOf,
  });
  let nodes: readonly JobNode[] = [];
  let hostNames: HostNames = new Map();
  let naming: Naming = NO_NAMING;
  const update = (): void => {
    const next = namingOf([...stored.all(), ...inFile()], nodes, paused(), hostNames, members?.());
    if (isDeepStrictEqual(next, naming)) return;
    naming = next;
    onChange();
  };
  const store = objects.transaction((given: GivenTitle): void => {
    const key = keyOf(given);
    if (inFile().some((each) => keyOf(each) === key))
      throw refusal('conflict', `the configuration file gives "${given.id}" its title; change it there`);
    const isNew = stored.get(key) === undefined;
    if (given.title === '') return isNew ? undefined : stored.remove(key);
    if (isNew && stored.all().length >= MAX_TITLES)
      throw refusal('too-large', `there are ${MAX_TITLES} titles already; remove some first`);
    stored.put(given);
  });
  return {
    /** It stays the same object until something changes. */
    naming: (): Naming => naming,
    inFile,
    /** Call it when the configuration or the stored objects may have changed. */
    update,
    /** Takes what the monitor reports after a new plan. */
    noteNodes: (reported: readonly JobNode[]): void => {
      nodes = reported;
      update();
    },
    /** Takes the names that node exporters report. */
    noteHostNames: (reported: HostNames): void => {
      hostNames = reported;
      update();
    },
    /**
     * @param title empty: none
     * @throws with code `conflict` if the file gives it a title, or `too-large`
     */
    set: async (kind: TitledKind, id: string, title: string): Promise<void> => {
      await store({ kind, id: titleKey(kind, id), title: title === id ? '' : title });
      update();
    },
  };
};
export type TitleStore = ReturnType<typeof openTitles>;
