import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { brotliCompressSync, brotliDecompressSync, constants } from 'node:zlib';

import type { Write } from '#bench/harness/cluster/write-judge.ts';
import type { ProbeTarget } from '#lib/model/targets/probe-target.ts';
import type { ProbeAnswer } from '#lib/model/targets/probe.ts';
import type { Ms } from '#lib/model/time.ts';

/** What a member responded to one request. */
export interface Response extends Pick<
  ProbeAnswer,
  'outcome' | 'status' | 'error' | 'accepted' | 'isClosed'
> {
  /** See `requestOf`. */
  readonly request: string;
  readonly sentAt: Ms;
  readonly afterMs: Ms;
  readonly body: string | null;
}

/** A held connection that a member has closed. */
export interface Reset {
  readonly host: string;
  readonly at: Ms;
}

/** A line of a member's log. */
export interface LogLine {
  /** The member's address, as in `Reset`. */
  readonly host: string;
  /** When the shipper read it. */
  readonly at: Ms;
  readonly line: string;
}

/** A member as `quorate.yml` lists it. */
export interface Listed {
  readonly node: string;
  readonly address: string;
}

/** What Quorate and the client got from a cluster during one fault. Times are relative to its beginning. */
export interface Recording {
  /** The content of `quorate.yml`, without its files. It lists the members, because seeds would be asked over the network. */
  readonly config: unknown;
  readonly endMs: Ms;
  readonly responses: readonly Response[];
  readonly resets: readonly Reset[];
  readonly writes: readonly Write[];
  /** In the order of time, since the cluster's start, and so with earlier faults. See `logsAround`. Absent: they weren't followed. */
  readonly logs?: readonly LogLine[];
}

/** By fault. */
export type Recordings = Readonly<Record<string, Recording>>;

/** Names a request without its credentials. The write check is the same one at whichever member it begins. */
export const requestOf = (target: ProbeTarget): string => {
  if (target.kind === 'http') return target.url;
  const place = `${target.host}:${target.port}`;
  if (target.kind === 'client') return target.write === null ? `${place} read` : 'write';
  if (target.kind === 'tcp') return `${place} ${target.send?.slice(target.login?.length)}`;
  return target.kind === 'wire' ? `${place} ${target.request}` : place;
};

/** An inspection may have the same address as a status. */
export const inspectionOf = (name: string | null, target: ProbeTarget): string =>
  `inspection ${name} ${requestOf(target)}`;

const RECORDINGS = path.join(import.meta.dirname, 'recordings');

/** Responses repeat each other, so they are compressed. To read them, run `brotli -dc FILE`. */
export const writeRecordings = (system: string, recordings: Recordings): void => {
  const params = { [constants.BROTLI_PARAM_LGWIN]: 24, [constants.BROTLI_PARAM_QUALITY]: 9 };
  writeFileSync(
    `${RECORDINGS}/${system}.json.br`,
    brotliCompressSync(JSON.stringify(recordings), { params }),
  );
};

/** @throws Error if the system was never recorded */
export const readRecordings = (system: string): Recordings =>
  JSON.parse(brotliDecompressSync(readFileSync(`${RECORDINGS}/${system}.json.br`)).toString()) as Recordings; // as written above
