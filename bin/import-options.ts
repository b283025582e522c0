import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { unescape } from 'node:querystring';

import { z } from 'zod';

import { createAccessReader } from '#lib/config/access.ts';
import { httpKeys, httpOptionsOf } from '#lib/config/http-keys.ts';
import { problemText } from '#lib/config/problem.ts';
import type { ConfigProblem } from '#lib/config/problem.ts';
import { createReading, parseConfig, parseKeys } from '#lib/config/reading.ts';
import { compileMatchers } from '#lib/metrics/tsdb/matcher.ts';
import type { SeriesTest } from '#lib/metrics/tsdb/matcher.ts';
import { OPEN_ACCESS } from '#lib/model/targets/access.ts';
import type { Access } from '#lib/model/targets/access.ts';
import { decodeText } from '#lib/model/strings/decode-text.ts';
import { messageOf } from '#lib/model/message-of.ts';
import { flag } from '#lib/model/yaml/scalar.ts';
import { parseDuration, parseInstant } from '#lib/model/time.ts';
import type { Ms } from '#lib/model/time.ts';
import { parsePromql } from '#lib/query/promql/promql.ts';

import type { Range } from './import-source.ts';
import type { Options } from './options.ts';

export interface ImportOptions {
  /** Without credentials and a slash at its end. */
  readonly source: string;
  readonly access: Access;
  readonly range: Range;
  /** A series is copied if one of them accepts it. */
  readonly tests: readonly SeriesTest[];
  readonly withRecent: boolean;
  /** The same for imports of the same series from the same server. */
  readonly id: string;
}

const timeOf = (name: string, text: string, now: Ms): Ms => {
  const ago = parseDuration(text);
  const at = ago === null ? (parseInstant(text) ?? parseInstant(`${text}T00:00:00Z`)) : now - ago;
  if (at === null)
    throw new Error(
      `--${name}: "${text}" isn’t a time. Examples: 2026-01-31T12:00:00Z, 2026-01-31, 7d (ago)`,
    );
  return Math.max(0, Math.min(now, Math.floor(at)));
};

const testOf = (text: string): SeriesTest => {
  try {
    const expr = parsePromql(text);
    if (expr.kind === 'selector' && expr.offset === null && expr.at === null)
      return compileMatchers(expr.matchers);
    throw new Error('isn’t a selector');
  } catch (cause) {
    throw new Error(`--match ${text}: ${messageOf(cause)}. Example: '{job="node"}'`, { cause });
  }
};

const invalid = (problems: readonly ConfigProblem[]): Error =>
  new Error(problems.map(problemText).join('\n'));

/** Reads the file that promtool takes for the same option. */
export const accessIn = (file: string): Access => {
  const parsed = parseConfig(decodeText(readFileSync(file), file), file);
  if (!parsed.ok) throw invalid(parsed.problems);
  const reading = createReading(parsed, file, (report) => createAccessReader(file, report));
  const keys = parseKeys(
    z.strictObject({ ...httpKeys, enable_http2: flag.optional() }),
    reading.writtenAt([]),
    reading,
  );
  const access = keys && { ...reading.access.read(keys, []), http: httpOptionsOf(keys, [], reading.access) };
  if (access === null || reading.problems.length > 0) throw invalid(reading.problems);
  return access;
};

/** @throws Error that names the option that is wrong */
export const parseImportFlags = (flags: Partial<Options>, now: Ms): ImportOptions => {
  const { start, end, match = [], 'http.config.file': file } = flags;
  const from = flags.from?.trim() ?? '';
  const url = URL.parse(/^[./]|:\//.test(from) ? from : `http://${from}`);
  if (url === null || !/^https?:$/.test(url.protocol))
    throw new Error(
      '--from needs the address of a running Prometheus, as in: quorate import --from http://localhost:9090',
    );
  const range = {
    from: start === undefined ? 0 : timeOf('start', start, now),
    to: end === undefined ? now : timeOf('end', end, now),
  };
  if (range.from >= range.to) throw new Error('--start must be in the past, and before --end');
  const source = url.origin + url.pathname.replace(/(?:\/graph|\/query|\/api\/v1\/read)?\/*$/, '');
  const access = file === undefined ? OPEN_ACCESS : accessIn(file);
  const login = Buffer.from(unescape(`${url.username}:${url.password}`)).toString('base64');
  return {
    source,
    access: url.username === '' ? access : { ...access, authorization: `Basic ${login}` },
    range,
    tests: match.length === 0 ? [compileMatchers([])] : match.map(testOf),
    withRecent: flags['include-recent'] === true,
    id: createHash('sha256')
      .update(JSON.stringify([source, match]))
      .digest('hex')
      .slice(0, 16),
  };
};
