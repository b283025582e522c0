import type { HostileRequest } from './requests.ts';
import { send } from './send.ts';
import type { Answer } from './send.ts';

const MAX_MS = 10_000;
/** A preview may read a week of samples of thousands of series, so Quorate ends it only after 30 s. */
const PREVIEW_MS = 35_000;
const PREVIEW = 'POST /api/rules/preview';
const CONNECTIONS = 12;
/** Next.js redirects to normalize slashes before host and origin are checked. The next request is rejected. */
const SLASHES = 308;

/** Things that must never happen, by name, with a count for each distinct description. */
export type Faults = Map<string, Map<string, number>>;

export const note = (faults: Faults, fault: string, line: string): void => {
  const lines = faults.get(fault) ?? new Map<string, number>();
  lines.set(line, (lines.get(line) ?? 0) + 1);
  faults.set(fault, lines);
};

const messageOf = (text: string): string =>
  (/"(?:message|error)":"((?:[^"\\]|\\.)*)/.exec(text)?.[1] ?? text.slice(text.indexOf('\r\n\r\n') + 4))
    .replaceAll(/\d+/g, 'N')
    .replaceAll(/[^\x20-\x7e]/g, '?')
    .slice(0, 160);

/** Legitimate 503s: not ready, overloaded, or a query that timed out, which a HEAD response can't say. */
const isBusy = ({ route }: HostileRequest, { status, text }: Answer): boolean =>
  status === 503 &&
  (/^retry-after: \d+/im.test(text) ||
    text.includes('"errorType":"timeout"') ||
    route.startsWith('HEAD /api/v1/'));

/** Prometheus, too, responds to its disabled admin API with 500. */
const isDisabled = ({ status, text }: Answer): boolean =>
  status === 500 && text.includes('admin APIs disabled');

const limitOf = ({ route }: HostileRequest): number => (route === PREVIEW ? PREVIEW_MS : MAX_MS);

/** The fault in a response, or null if there is none. */
const judge = (request: HostileRequest, answer: Answer): readonly [fault: string, line: string] | null => {
  const line = `${request.route} ${answer.status} ${messageOf(answer.text)}`;
  if (answer.hasSecret) return ['a secret was read', request.route];
  if (answer.elapsedMs > limitOf(request))
    return ['an answer took too long', `${Math.round(answer.elapsedMs / 1000)} s: ${line}`];
  if (request.isForeign && answer.status !== null && answer.status < 400 && answer.status !== SLASHES)
    return ['a foreign page or name was served', line];
  if (answer.status === null)
    return request.delivery === 'whole' ? ['a request got no answer', request.route] : null;
  return answer.status < 500 || isBusy(request, answer) || isDisabled(answer) ? null : ['a wrong 5xx', line];
};

export interface Flood {
  readonly sent: number;
  /** Number of responses by status; `none` counts connections that ended without one. */
  readonly statuses: Readonly<Record<string, number>>;
  /** The longest wait for a response, without rule previews, which may take longer. */
  readonly slowestMs: number;
  readonly slowestPreviewMs: number;
  readonly seconds: number;
}

export interface FloodOptions {
  readonly port: number;
  readonly count: number;
  /** Stops the flood, even if requests are left. */
  readonly signal: AbortSignal;
  readonly secret: string;
  readonly next: () => HostileRequest;
  readonly faults: Faults;
  /** Called with every response. */
  readonly learn: (answer: Answer) => void;
}

/** Sends requests over several concurrent connections. */
const flood = async (options: FloodOptions): Promise<Flood> => {
  const { port, count, signal, secret, next, faults, learn } = options;
  const statuses: Record<string, number> = {};
  const began = performance.now();
  let sent = 0;
  let slowestMs = 0;
  let slowestPreviewMs = 0;
  const connection = async (): Promise<void> => {
    while (sent < count && !signal.aborted) {
      sent += 1;
      const request = next();
      const answer = await send(port, request, secret);
      const status = String(answer.status ?? 'none');
      statuses[status] = (statuses[status] ?? 0) + 1;
      if (request.route === PREVIEW) slowestPreviewMs = Math.max(slowestPreviewMs, answer.elapsedMs);
      else slowestMs = Math.max(slowestMs, answer.elapsedMs);
      const fault = judge(request, answer);
      if (fault !== null) note(faults, ...fault);
      learn(answer);
    }
  };
  await Promise.all(Array.from({ length: CONNECTIONS }, connection));
  return { sent, statuses, slowestMs, slowestPreviewMs, seconds: (performance.now() - began) / 1000 };
};

const joined = (a: Flood, b: Flood): Flood => {
  const codes = new Set([...Object.keys(a.statuses), ...Object.keys(b.statuses)]);
  return {
    sent: a.sent + b.sent,
    statuses: Object.fromEntries(
      [...codes].map((code) => [code, (a.statuses[code] ?? 0) + (b.statuses[code] ?? 0)]),
    ),
    slowestMs: Math.max(a.slowestMs, b.slowestMs),
    slowestPreviewMs: Math.max(a.slowestPreviewMs, b.slowestPreviewMs),
    seconds: a.seconds + b.seconds,
  };
};

/**
 * Sends requests in rounds. A hundred receivers, and rules with thousands of alerts, leave no CPU time for the next
 * requests, so what a round created is deleted after it.
 */
export const floodInRounds = async (
  options: FloodOptions,
  roundSize: number,
  cleanUp: () => Promise<unknown>,
): Promise<Flood> => {
  const first = await flood({ ...options, count: Math.min(roundSize, options.count) });
  await cleanUp();
  const left = options.count - first.sent;
  return left <= 0 || options.signal.aborted
    ? first
    : joined(first, await floodInRounds({ ...options, count: left }, roundSize, cleanUp));
};
