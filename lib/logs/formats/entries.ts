import type { Labels } from '#lib/model/series/labels.ts';

import type { LogEntry, LogStream } from '../log-stream.ts';

/** The result of a decoder; null if it throws. */
export const readOrNull = <T>(read: () => T): T | null => {
  try {
    return read();
  } catch {
    return null;
  }
};

/** A stream of what could be read, which counts the rest. Null stands for what couldn't. */
export const readableStream = (labels: Labels | null, sent: readonly (LogEntry | null)[]): LogStream => {
  const entries = labels === null ? [] : sent.filter((entry) => entry !== null);
  const unreadable = sent.length - entries.length;
  return { labels: labels ?? {}, entries, ...(unreadable === 0 ? {} : { unreadable }) };
};

export type Field = readonly [name: string, value: string];

/** Fields as metadata. The last one of a name keeps it, and other values become `name_2`, `name_3` and so on. */
export const metadataOf = (fields: readonly Field[]): Labels => {
  const metadata = Object.fromEntries(fields);
  let number = 2;
  for (const [name, value] of fields) {
    if (metadata[name] === value) continue;
    while (Object.hasOwn(metadata, `${name}_${number}`)) number += 1;
    metadata[`${name}_${number}`] = value;
  }
  return metadata;
};
