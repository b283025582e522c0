import { readdir, rm, stat } from 'node:fs/promises';
import path from 'node:path';
import { setImmediate as turn } from 'node:timers/promises';

import type { Labels } from '#lib/model/series/labels.ts';
import { orIfMissing } from '#lib/runtime/file-errors.ts';
import { JOURNAL } from '#lib/storage/contents.ts';
import { eraseRecords } from '#lib/storage/journal-file.ts';

import { Head } from '../head.ts';
import type { Lines } from '../lines.ts';
import type { LogStream } from '../log-stream.ts';
import { encodeRecord, readRecord } from '../record.ts';
import { Segment, writeSegment } from './segment.ts';

type StreamTest = (labels: Labels) => boolean;

const streamsOf = (lines: Lines): LogStream[] => {
  const rows = Array.from({ length: lines.count }, (_, i) => i);
  return Array.from(
    Map.groupBy(rows, (i) => lines.stream[i] ?? 0),
    ([stream, own]) => ({
      labels: lines.streams[stream] ?? {},
      entries: own.map((i) => ({
        us: lines.us[i] ?? 0,
        ns: lines.ns[i] ?? 0,
        line: lines.text(i),
        metadata: lines.metadata(i),
      })),
    }),
  );
};

const eraseFromSegment = async (segment: Segment, isErased: StreamTest): Promise<void> => {
  if (!segment.streams.some(isErased)) return;
  if (segment.streams.every(isErased)) return rm(segment.path);
  const kept = new Head();
  const shapes = segment.shapes();
  for (const chunk of segment.chunks) {
    kept.add(encodeRecord(streamsOf(segment.read(chunk, shapes)).filter(({ labels }) => !isErased(labels))));
    await turn();
  }
  await writeSegment(segment.path, kept);
};

/**
 * Removes streams from the folder of a store that isn't open. A request in a journal stays if it has others, too.
 * @throws Error if a file is damaged; that file is left as it is
 */
export const eraseStreams = async (folder: string, isErased: StreamTest): Promise<void> => {
  for (const name of await readdir(folder).catch(orIfMissing([]))) {
    const file = path.join(folder, name);
    if (JOURNAL.test(name))
      await eraseRecords(file, (record) => {
        const streams: Labels[] = [];
        readRecord(record, {
          contexts: () => undefined,
          line: () => undefined,
          stream: (labels) => streams.push(labels),
        });
        return streams.every(isErased);
      });
    else if (/^\d+\.segment$/.test(name))
      await eraseFromSegment(new Segment(file, (await stat(file)).size), isErased);
  }
};
