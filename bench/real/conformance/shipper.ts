import { closeSync, mkdirSync, openSync, readdirSync, readSync } from 'node:fs';
import path from 'node:path';
import { StringDecoder } from 'node:string_decoder';

import type { Operator } from '#bench/harness/cluster/operator.ts';
import { messageOf } from '#lib/model/message-of.ts';
import type { Ms } from '#lib/model/time.ts';
import { ROOT } from '#lib/runtime/installation.ts';

import type { Period } from './outcome.ts';
import type { LogLine } from './recording.ts';

const READ_MS: Ms = 100;
const PUSH_MS: Ms = 500;
const LINES_PER_PUSH = 1000;
const LONGEST_LINE = 4000;
/** How many lines of each member a recording keeps. */
const KEPT = { before: 1500, after: 3000 };

/** Beside a member's disk, because a journal or a pod's output is usually on another one than the data. */
export const logFolderOf = (folder: string): string => `${folder}-logs`;

/** The lines around the beginning of a fault, with times relative to it. */
export const logsAround = (lines: readonly LogLine[], { from, to }: Period): LogLine[] =>
  [...Map.groupBy(lines, ({ host }) => host).values()]
    .flatMap((own) => [
      ...own.filter(({ at }) => at < from).slice(-KEPT.before),
      ...own.filter(({ at }) => at >= from && at <= to).slice(0, KEPT.after),
    ])
    .map((each) => ({ ...each, at: each.at - from }))
    .toSorted((a, b) => a.at - b.at);

/** @returns a function that replaces the paths of this machine in a line */
export const neutralizerOf = ({ secrets, system }: Operator): ((line: string) => string) => {
  // Programs that aren't Debian's name the place where they are installed.
  const places = Object.keys(system.needs).flatMap(
    (file) => /^\/(?!usr\/)[^/]+\/[^/]+\//.exec(file)?.[0] ?? [],
  );
  return (line) =>
    places.reduce(
      (text, place) => text.replaceAll(place, '/opt/'),
      line.replaceAll(secrets.folder, '/srv').replaceAll(ROOT, '/opt/quorate'),
    );
};

const openLog = (file: string, buffer: Buffer) => {
  const descriptor = openSync(file, 'r');
  const decoder = new StringDecoder();
  let rest = '';
  return {
    /** The lines that were completed since the last call. */
    read: (): string[] => {
      for (let size; (size = readSync(descriptor, buffer)) > 0;)
        rest += decoder.write(buffer.subarray(0, size));
      const lines = rest.split(/\r?\n/);
      rest = lines.pop() ?? '';
      return lines.filter((line) => line.trim() !== '');
    },
    close: (): void => closeSync(descriptor),
  };
};

/** Follows the output of all programs on the members' hosts. It must begin before they start. */
export const startShipper = (operator: Operator) => {
  const { members, system } = operator;
  const lines: LogLine[] = [];
  const logs = new Map<string, ReturnType<typeof openLog>>();
  const buffer = Buffer.alloc(2 ** 16);
  const neutral = neutralizerOf(operator);
  for (const { folder } of members) mkdirSync(logFolderOf(folder));
  const read = (): void => {
    for (const { address: host, folder } of members)
      for (const name of readdirSync(logFolderOf(folder))) {
        const file = path.join(logFolderOf(folder), name);
        const log = logs.get(file) ?? openLog(file, buffer);
        logs.set(file, log);
        const at = Date.now();
        for (const line of log.read()) lines.push({ host, at, line: neutral(line).slice(0, LONGEST_LINE) });
      }
  };

  let url: string | null = null;
  let pushed = 0;
  let isPushing = false;
  const push = async (): Promise<void> => {
    if (isPushing) return;
    isPushing = true;
    while (url !== null && pushed < lines.length) {
      const batch = lines.slice(pushed, pushed + LINES_PER_PUSH);
      pushed += batch.length;
      const streams = [...Map.groupBy(batch, ({ host }) => host)].map(([host, own]) => ({
        // `instance` tells nodes on one host apart, and `host` finds those that are monitored at another port.
        stream: { job: system.id, host, instance: `${host}:${system.clientPort}` },
        values: own.map(({ at, line }) => [`${at}000000`, line]),
      }));
      try {
        const response = await fetch(`${url}/loki/api/v1/push`, {
          method: 'POST',
          headers: { 'content-type': 'application/json' },
          body: JSON.stringify({ streams }),
        });
        if (!response.ok) throw new Error(`${response.status} ${await response.text()}`);
      } catch (cause) {
        console.error(`${batch.length} log lines weren’t taken: ${messageOf(cause)}`);
      }
    }
    isPushing = false;
  };

  const timers = [setInterval(read, READ_MS), setInterval(() => void push(), PUSH_MS)];
  return {
    lines: lines as readonly LogLine[],
    /** Sends each line once, beginning with those that have waited. @param quorate its URL; null: lines wait */
    pushTo: (quorate: string | null): void => void (url = quorate),
    stop: (): void => {
      url = null;
      timers.forEach(clearInterval);
      logs.forEach((log) => log.close());
    },
  };
};
