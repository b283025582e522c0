import { jsonFields } from '#lib/logs/json-fields.ts';
import { levelOfLine } from '#lib/logs/level.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';
import type { ClueFault } from '#lib/model/evidence/clue.ts';
import type { LogLine } from '#lib/model/evidence/evidence.ts';
import { faultInLine } from '#lib/model/evidence/logged-fault.ts';
import { cut, withoutSecrets } from '#lib/model/evidence/redact.ts';
import type { Ms } from '#lib/model/time.ts';

export interface Period {
  readonly from: Ms;
  readonly to: Ms;
}

/** Which lines of a member's log to read. Times are by the wall clock. */
export interface LogRequest extends Period {
  readonly node: NodeId;
  /** `host:port`; null: unknown. */
  readonly address: string | null;
  /** Earlier troubles of its cluster. What was logged only then isn't usual. */
  readonly skipped: readonly Period[];
  /** The other members, each with the names and addresses that no other has. */
  readonly peers: readonly { readonly node: NodeId; readonly names: readonly string[] }[];
}

const SEVERITIES = ['critical', 'error', 'warn'] as const;

/** The warnings or errors of a log that differ only in their numbers and quoted names. */
export interface Wording {
  readonly key: string;
  /** The first of them, without secrets. */
  readonly line: string;
  /** 0 is the worst. */
  readonly severity: number;
  readonly count: number;
  readonly firstAt: Ms;
  readonly lastAt: Ms;
  readonly fault?: ClueFault | undefined;
  readonly peer?: NodeId | undefined;
}

const MAX_WORDINGS = 300;
const MAX_LINE = 400;
const MAX_READ = 4000;

const VARIABLE =
  /[\w-]*\d[\w.:+-]*|\b(?:Mon|Tue|Wed|Thu|Fri|Sat|Sun|Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec)\b|'[^']*'/g;
/** PostgreSQL and MySQL call whatever ends one session fatal or aborted. */
const ROUTINE =
  /terminating \w+(?: \w+)* due to|the database system is|authentication failed|does not exist|pg_hba\.conf entry|connection to client lost|could not (?:connect to|receive data from|send data to|start WAL)|Aborted connection|too many (?:clients|connections)/;
const BOILERPLATE =
  /^(?:t|ts|s|c|id|ctx|svc|time|timestamp|@timestamp|level|@level|caller|stacktrace|logger)$/;

/** A line of JSON as people read it: its message first, and without its time. */
const readable = (line: string): string => {
  const fields = jsonFields(line);
  if (fields === null) return line;
  const { msg, message = msg, ...rest } = fields;
  const others = Object.entries(rest)
    .filter(([name]) => !BOILERPLATE.test(name))
    .sort(([a], [b]) => Number(b === 'error') - Number(a === 'error'))
    .map(([name, value]) => `${name}=${JSON.stringify(value)}`);
  return [typeof message === 'string' ? message : [], others].flat().join(' ');
};

const peerIn = (line: string, peers: LogRequest['peers']): NodeId | undefined => {
  const words = new Set(
    line.split(/[^\w.:-]+/).flatMap((word) => [word.replace(/:$/, ''), word.split(':')[0]]),
  );
  const named = peers.filter(({ names }) => names.some((name) => words.has(name)));
  return named.length === 1 ? named[0]?.node : undefined;
};

const wordingOf = ({ at, line: whole, level }: LogLine, peers: LogRequest['peers']): Wording | null => {
  const severity = SEVERITIES.findIndex((each) => each === (level ?? levelOfLine(whole)));
  const line = whole.slice(0, MAX_READ);
  const named = faultInLine(line);
  if (named === undefined && severity < 0) return null;
  const peer = named === 'peer-unreachable' ? peerIn(line, peers) : undefined;
  const isFatal = severity === 0 && !ROUTINE.test(line);
  const known = named === 'peer-unreachable' && peer === undefined ? undefined : named;
  const text = readable(whole).slice(0, MAX_READ);
  return {
    key: `${text.replaceAll(VARIABLE, '').slice(0, MAX_LINE)}${peer ?? ''}`,
    line: text,
    severity: severity < 0 || (severity === 0 && !isFatal) ? 1 : severity,
    count: 1,
    firstAt: at,
    lastAt: at,
    fault: known ?? (isFatal ? 'fatal-error' : undefined),
    peer,
  };
};

/** The most telling first: those that name a fault, then by severity, then the earliest. */
const byWorth = (a: Wording, b: Wording): number =>
  Number(a.fault === undefined) - Number(b.fault === undefined) ||
  a.severity - b.severity ||
  a.firstAt - b.firstAt;

const joined = (all: readonly Wording[], countOf: (counts: number[]) => number): Wording[] =>
  [...Map.groupBy(all, ({ key }) => key).values()]
    .map((same) => ({
      ...same.reduce((a, b) => (b.firstAt < a.firstAt ? b : a)),
      count: countOf(same.map(({ count }) => count)),
      lastAt: same.reduce((last, { lastAt }) => Math.max(last, lastAt), -Infinity),
    }))
    .sort(byWorth)
    .slice(0, MAX_WORDINGS);

/** The warnings, errors and faults among some lines. */
export const wordingsIn = (lines: readonly LogLine[], { from, skipped, peers }: LogRequest): Wording[] =>
  joined(
    lines
      .filter(({ at }) => at >= from && skipped.every((period) => at < period.from || at > period.to))
      .flatMap((line) => wordingOf(line, peers) ?? []),
    (counts) => counts.length,
  ).map((each) => ({
    ...each,
    line: cut(withoutSecrets(each.line).replaceAll(/\s+/g, ' ').trim(), MAX_LINE),
  }));

/** Two readings of a log as one. They overlap, so their counts don't add up. */
export const withEarlier = (earlier: readonly Wording[], later: readonly Wording[]): Wording[] =>
  joined([...earlier, ...later], (counts) => Math.max(...counts));
