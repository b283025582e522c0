import type { z } from 'zod';

import type { Reading } from '#lib/config/reading.ts';

import type { PushSources } from '../network/push-listeners.ts';
import type { ingestKeys } from './keys.ts';
import { forwardKeys, forwards, readFrom, readFromKeys } from './stores.ts';
import type { Forwards, Stores } from './stores.ts';

export interface IngestBlocks {
  /** Where applications can push traces and logs, besides the address of the pages. */
  readonly listenPush: PushSources;
  /** Servers that also get the spans and log lines that are received. */
  readonly forward: Forwards;
  /** Servers whose traces and logs pages also show. */
  readonly readFrom: Stores;
}

export const readIngestBlocks = (root: z.infer<typeof ingestKeys>, reading: Reading): IngestBlocks => ({
  listenPush: root.listen_push ?? { http: [], grpc: [], syslog: [], kafka: [] },
  forward: forwards(root.forward ?? forwardKeys.parse({}), reading),
  readFrom: readFrom(root.read_from ?? readFromKeys.parse({}), reading),
});
