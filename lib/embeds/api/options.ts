import { Problem } from '#lib/http/problem.ts';
import type { ProblemCode } from '#lib/http/problem.ts';
import { AT } from '#lib/http/query.ts';
import type { Lang } from '#lib/messages/lang.ts';
import { renderText } from '#lib/messages/render.ts';
import type { ClusterId, NodeId } from '#lib/model/clusters/node.ts';
import { USUAL_RANGE_MS } from '#lib/model/fitted-range.ts';
import { isTimeZone } from '#lib/model/local-time.ts';
import { UNITS } from '#lib/model/series/unit.ts';
import type { Unit } from '#lib/model/series/unit.ts';
import { parseDuration } from '#lib/model/time.ts';
import type { Ms } from '#lib/model/time.ts';
import { NO_TITLES } from '#lib/model/titles.ts';

import { signedTime } from './signed-time.ts';

/** Options in the URL of an embedded panel. */
export interface EmbedOptions {
  readonly lang: Lang;
  readonly cluster: ClusterId | null;
  readonly node: NodeId | null;
  /** PromQL expression for the chart panel. */
  readonly query: string | null;
  /** Of a chart; null: its expression. */
  readonly title: string | null;
  /** Of a chart; null: that of its metrics. */
  readonly unit: Unit | null;
  readonly dashboard: string | null;
  /** What is chosen for its variables, as the query of a URL. */
  readonly variables: string | null;
  /** When its token was made; null: it has none, as in a preview. */
  readonly signedAt: Ms | null;
  /** The key of one of its panels. */
  readonly tile: string | null;
  /** A past time; null: now. */
  readonly at: Ms | null;
  readonly rangeMs: Ms;
  /** How often the panel refreshes. */
  readonly refreshMs: Ms;
  /** Undefined: the visitor's, and in an image the server's. */
  readonly timeZone: string | undefined;
  readonly isTransparent: boolean;
  readonly hasHeader: boolean;
}

const EMBED_THEMES = ['light', 'dark', 'auto'] as const;
export type EmbedTheme = (typeof EMBED_THEMES)[number];

const MAX_TITLE = 200;
const MIN_RANGE_MS = 60_000;
const MAX_RANGE_MS = 31 * 86_400_000;
const REFRESH_MS = 10_000;
const MIN_REFRESH_MS = 5000;
const MAX_REFRESH_MS = 86_400_000;

/** Fields that all panels have in common. `readEmbed` adds the scope, and whether the monitor has a network. */
export const frameOf = ({ at, rangeMs }: EmbedOptions, shown: string) => ({
  at: shown,
  past: at !== null,
  rangeMs,
  isolated: null,
  scope: null,
  titles: NO_TITLES,
});

type Params = Readonly<Record<string, string>>;

/** A problem whose message is shown in the panel, in the user's language. */
export const embedProblem = (
  code: ProblemCode,
  sentence: string,
  params: Params,
  lang: Lang,
  field?: string,
): Problem => new Problem(code, renderText({ code: `embed.${sentence}`, params }, lang), field);

const badOption = (lang: Lang, field: string, value: string, wanted: string): Problem =>
  embedProblem('bad-request', 'bad-option', { field, value, wanted }, lang, field);

const durationOf = (
  query: URLSearchParams,
  lang: Lang,
  field: string,
  standard: Ms,
  [least, most]: readonly [Ms, Ms],
  wanted: string,
): Ms => {
  const text = query.get(field);
  if (text === null || text === '') return standard;
  const ms = parseDuration(text);
  if (ms === null || ms < least || ms > most) throw badOption(lang, field, text, wanted);
  return ms;
};

const instantOf = (query: URLSearchParams, lang: Lang): Ms | null => {
  const text = query.get('at');
  if (text === null || text === '') return null;
  const parsed = AT.at.safeParse(signedTime(text));
  if (!parsed.success) throw badOption(lang, 'at', text, '2026-01-31T12:00:00Z');
  return parsed.data;
};

const named = (query: URLSearchParams, name: string): string | null => query.get(name) || null;

const titleOf = (query: URLSearchParams, lang: Lang): string | null => {
  const title = named(query, 'title');
  if (title === null || title.length <= MAX_TITLE) return title;
  throw embedProblem('bad-request', 'long-title', { most: String(MAX_TITLE) }, lang, 'title');
};

const unitOf = (query: URLSearchParams, lang: Lang): Unit | null => {
  const text = named(query, 'unit');
  const unit = UNITS.find((known) => known === text) ?? null;
  if (text !== null && unit === null) throw badOption(lang, 'unit', text, UNITS.join(', '));
  return unit;
};

const timeZoneOf = (query: URLSearchParams, lang: Lang): string | undefined => {
  const text = named(query, 'tz');
  if (text === null || text === 'browser') return undefined;
  if (!isTimeZone(text)) throw badOption(lang, 'tz', text, 'UTC, Europe/Berlin, Asia/Shanghai');
  return new Intl.DateTimeFormat('en', { timeZone: text }).resolvedOptions().timeZone;
};

/** Whether an option has its only value. */
const isSet = (query: URLSearchParams, lang: Lang, field: string, value: string): boolean => {
  const text = named(query, field);
  if (text !== null && text !== value) throw badOption(lang, field, text, `${field}=${value}`);
  return text !== null;
};

/** Parses the options in an embed URL. Throws a problem in the user's language. */
export const embedOptions = (
  query: URLSearchParams,
  lang: Lang,
  signedAt: Ms | null = null,
): EmbedOptions => ({
  lang,
  signedAt,
  cluster: named(query, 'cluster'),
  node: named(query, 'node'),
  query: named(query, 'query'),
  dashboard: named(query, 'dashboard'),
  variables: named(query, 'variables'),
  tile: named(query, 'tile'),
  title: titleOf(query, lang),
  unit: unitOf(query, lang),
  at: instantOf(query, lang),
  rangeMs: durationOf(query, lang, 'range', USUAL_RANGE_MS, [MIN_RANGE_MS, MAX_RANGE_MS], '1m … 31d'),
  refreshMs: durationOf(query, lang, 'refresh', REFRESH_MS, [MIN_REFRESH_MS, MAX_REFRESH_MS], '5s … 1d'),
  timeZone: timeZoneOf(query, lang),
  isTransparent: isSet(query, lang, 'background', 'transparent'),
  hasHeader: !isSet(query, lang, 'header', 'none'),
});

const WIDTH = { least: 280, standard: 640, most: 1200 };

/** The width of a panel's image, in CSS pixels. Throws a problem in the user's language. */
export const imageWidth = (query: URLSearchParams, lang: Lang): number => {
  const text = named(query, 'width') ?? String(WIDTH.standard);
  const width = Number(text);
  if (Number.isInteger(width) && width >= WIDTH.least && width <= WIDTH.most) return width;
  throw badOption(lang, 'width', text, `${WIDTH.least} … ${WIDTH.most}`);
};

/** The theme set in the URL, light by default. The theme of the embedding page never applies by itself. */
export const embedTheme = (query: URLSearchParams): EmbedTheme =>
  EMBED_THEMES.find((theme) => theme === query.get('theme')) ?? 'light';
