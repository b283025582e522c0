import type { FolderOwner } from '#lib/storage/database-keeper.ts';
import { createStore } from '#lib/storage/store.ts';
import type { StoreOptions } from '#lib/storage/store.ts';
import { runThread } from '#lib/runtime/thread.ts';

runThread<StoreOptions, FolderOwner>((options, _signal, main) =>
  createStore(options, { claim: () => main().claim(), reopen: () => main().reopen() }),
);
