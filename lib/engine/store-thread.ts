import type { FolderOwner } from '#lib/data-folder/database-keeper.ts';
import { createStore } from '#lib/data-folder/store.ts';
import type { StoreOptions } from '#lib/data-folder/store.ts';
import { BEHIND_WATCH_NICE, lowerPriority } from '#lib/runtime/priority.ts';
import { runThread } from '#lib/runtime/thread.ts';

lowerPriority(BEHIND_WATCH_NICE);
runThread<StoreOptions, FolderOwner>((options, _signal, main) =>
  createStore(options, { claim: () => main().claim(), reopen: () => main().reopen() }),
);
