import type { FolderOwner } from '#lib/data-folder/database-keeper.ts';
import { createStore } from '#lib/data-folder/store.ts';
import type { StoreOptions } from '#lib/data-folder/store.ts';
import { runThread } from '#lib/runtime/thread.ts';

runThread<StoreOptions, FolderOwner>((options, _signal, main) =>
  createStore(options, { claim: () => main().claim(), reopen: () => main().reopen() }),
);
