import { SingleBar } from 'cli-progress';
import { compress } from 'snappy';

import {
  ImportCountsSchema,
  ImportStatusSchema,
  NOTHING_IMPORTED,
} from '#lib/model/series/history-import.ts';
import type { ImportCounts, ImportProgress } from '#lib/model/series/history-import.ts';
import { messageOf } from '#lib/model/message-of.ts';
import { DAY_MS, formatDuration } from '#lib/model/time.ts';
import type { Ms } from '#lib/model/time.ts';

import { call } from './client.ts';
import { parseImportFlags } from './import-options.ts';
import type { ImportOptions } from './import-options.ts';
import { openSource } from './import-source.ts';
import type { Range, Source } from './import-source.ts';
import type { Options } from './options.ts';

/** Before compression. Quorate decodes a part in one go, between its scrapes. */
const PART_BYTES = 1536 * 1024;
/** The end of an unfinished import is read again, because recent samples may have been left out. */
const RECENT_MS: Ms = 3_600_000;
const OUTCOMES = ImportCountsSchema.keyof().options;
const SENTENCES: Readonly<Record<keyof ImportCounts, string>> = {
  stored: 'were copied.',
  known: 'weren’t needed: Quorate has their series for that time.',
  recent:
    'of the last minutes were left out: Quorate doesn’t collect their series, and rules would take them for the present. Run this again in five minutes, or add --include-recent.',
  deleted: 'were left out: delete_series has deleted their time here. Run this again after clean_tombstones.',
  invalid: 'were left out: their labels or histograms are invalid.',
};

const timeText = (at: Ms): string => new Date(at).toISOString().replace(/\.\d+/, '');

/** The days (UTC) of a range. The newest comes first, so that a limit costs the oldest. */
function* daysOf({ from, to }: Range): Generator<Range> {
  for (let day = Math.floor(to / DAY_MS) * DAY_MS; day + DAY_MS > from; day -= DAY_MS)
    yield { from: Math.max(from, day), to: Math.min(to, day + DAY_MS - 1) };
}

/** The samples of a day, in requests. @param onProgress gets the share of the metrics that were read */
async function* partsOf(
  source: Source,
  { tests }: ImportOptions,
  day: Range,
  onProgress: (share: number) => void,
): AsyncGenerator<Buffer> {
  const names = (await source.names(day)).filter((name) => tests.some((test) => test.acceptsName(name)));
  const part: Uint8Array[] = [];
  let bytes = 0;
  for (const [i, name] of names.entries()) {
    const named = tests.filter((test) => test.acceptsName(name));
    for await (const series of source.read(
      name,
      (labels) => named.some((test) => test.acceptsLabels(labels)),
      day,
    )) {
      part.push(series);
      bytes += series.length;
      if (bytes < PART_BYTES) continue;
      yield Buffer.concat(part.splice(0));
      bytes = 0;
    }
    onProgress((i + 1) / names.length);
  }
  if (part.length > 0) yield Buffer.concat(part);
}

/** The time that Prometheus has and Quorate would keep; null: none. Says what is left out. */
const rangeToCopy = async (source: Source, wanted: Range, retentionMs: Ms | null): Promise<Range | null> => {
  const first = await source.firstAt(wanted);
  if (first === null) return null;
  const now = Date.now();
  const from = Math.max(first, now - (retentionMs ?? Infinity));
  if (retentionMs !== null && from > first)
    console.error(
      `Samples from ${timeText(first)} to ${timeText(Math.min(from, wanted.to))} are left out: Quorate keeps ${formatDuration(retentionMs)}. ` +
        `To copy them, start it with --storage.tsdb.retention.time=${Math.ceil((now - first) / DAY_MS)}d or more, and run this again.`,
    );
  return from > wanted.to ? null : { from, to: wanted.to };
};

/** Copies the days that aren't `copied`, and adds what becomes of their samples to `total`. */
const copy = async (
  url: string,
  source: Source,
  options: ImportOptions,
  { copied }: ImportProgress,
  total: ImportCounts,
): Promise<void> => {
  const { range, id, withRecent } = options;
  const keep = (progress: ImportProgress): Promise<unknown> =>
    call(url, `/api/imports/${id}`, {
      method: 'PUT',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify(progress),
    });
  const path = `/api/imported-samples${withRecent ? '?recent=include' : ''}`;
  const bar = new SingleBar({
    format: '{bar} {percentage}% | {samples} samples | {eta_formatted} left',
    etaBuffer: 1000,
    noTTYOutput: true,
    notTTYSchedule: 10_000,
    linewrap: true, // leaves the terminal's settings alone, so that Ctrl-C needs no handler
  });
  bar.start(range.to - range.from, 0, { samples: 0 });
  let doneFrom = range.to;
  try {
    for (const day of daysOf(range)) {
      const show = (share: number): void => bar.update(range.to - day.to + share * (day.to - day.from));
      if (copied === null || day.from < copied.fromMs || day.to > copied.toMs - RECENT_MS) {
        for await (const part of partsOf(source, options, day, show)) {
          const counts = ImportCountsSchema.parse(
            await call(url, path, { method: 'PUT', body: await compress(part) }),
          );
          for (const outcome of OUTCOMES) total[outcome] += counts[outcome];
          bar.update({ samples: total.stored.toLocaleString('en') });
        }
        await keep({ copied: { fromMs: day.from, toMs: range.to } });
      }
      doneFrom = day.from;
      show(1);
    }
    await keep({ copied: null });
  } catch (cause) {
    const rest = `History before ${timeText(doneFrom)} is incomplete. The same command continues from there.`;
    throw new Error(`${messageOf(cause)}\n${rest}`, { cause });
  } finally {
    bar.stop();
  }
};

/**
 * Copies samples from a running Prometheus to the Quorate at `url`.
 * @returns the exit code
 * @throws Error if one of them fails, or there is nothing to copy
 */
export const importHistory = async (url: string, flags: Options): Promise<number> => {
  const options = parseImportFlags(flags, Date.now());
  const status = ImportStatusSchema.parse(await call(url, `/api/imports/${options.id}`));
  const source = openSource(options.source, options.access);
  const total = { ...NOTHING_IMPORTED };
  try {
    const range = await rangeToCopy(source, options.range, status.retentionMs);
    if (range === null) throw new Error(`${options.source} has no samples to copy in that time`);
    if (await source.omitsHistograms())
      console.error(
        'Native histograms are left out: Prometheus sends them since version 2.44. Upgrade it, and run this again.',
      );
    console.log(`Copying ${timeText(range.from)} to ${timeText(range.to)} from ${options.source}.`);
    if (status.copied !== null)
      console.log(`Continuing an import that got back to ${timeText(status.copied.fromMs)}.`);
    await copy(url, source, { ...options, range }, status, total);
    if (status.copied === null && OUTCOMES.every((outcome) => total[outcome] === 0))
      throw new Error(`${options.source} has no such samples; check --match, --start and --end`);
    return 0;
  } finally {
    for (const outcome of OUTCOMES)
      if (total[outcome] > 0)
        console.log(`${total[outcome].toLocaleString('en')} samples ${SENTENCES[outcome]}`);
    await source.close();
  }
};
