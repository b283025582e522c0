import type { Difference } from './compare.ts';

interface Reason {
  /** The request or command. */
  readonly what: RegExp;
  /** Where the responses differ; absent: anywhere. */
  readonly place?: RegExp;
  readonly why: string;
}

const REASONS: readonly Reason[] = [
  { what: /metadata/, why: 'Prometheus lists metadata in random order, and Quorate in that of the page' },
  {
    what: /label\/__name__\/values|\/labels start=\S+$|\/labels\?limit/,
    why: 'Quorate also has series of its own: of each cluster and each member',
  },
  { what: /v1\/rules(?:\?type=alert)?$/, place: /groups$/, why: 'Quorate also has its built-in rules' },
  {
    what: /group_limit/,
    place: /groupNextToken$/,
    why: 'a token that clients only send back: each server has its own',
  },
  {
    what: /stats=/,
    place: /\.samples\./,
    why: 'statistics: the peak is counted otherwise, and samples per step need no feature flag',
  },
  {
    what: /\/\/values|v1\/nothing|DELETE|GET \/-\/reload/,
    place: /type|body/,
    why: 'an address or a method that doesn’t exist has a text of ours, with the same status',
  },
  {
    what: /relabel_steps/,
    why: 'the message of a wrong request is in the format of our own API, because the pages show it',
  },
  { what: /scrape_pools\/config/, place: /yaml$/, why: 'Prometheus adds the defaults to what the file has' },
  {
    what: /status\/flags/,
    why: 'Prometheus has more settings on its command line; those of Quorate are in its file, or it needs none',
  },
  { what: /v1\/search/, why: 'an experimental part of Prometheus that is off by default' },
  { what: /v1\/features/, why: 'experimental parts of Prometheus that Quorate doesn’t have' },
  { what: /openapi/, why: 'each has its own document' },
  { what: /GET \/version/, place: /type|body/, why: 'the same JSON, but labeled as JSON' },
  { what: /healthy|ready/, why: 'each names itself' },
  { what: /quit/, why: 'Quorate is only ended by a signal' },
  { what: /check metrics/, why: 'each has metrics of its own' },
  { what: /debug (?:pprof|all)/, why: 'profiles of a Go program' },
  {
    what: /check (?:config|rules)/,
    place: /out/,
    why: 'the messages of Quorate name file, line and column, and say what to do',
  },
  { what: /test rules/, place: /out/, why: 'promtool also prints whether a counter histogram was reset' },
];

/** Why a difference is intended; null: it isn't. */
export const reasonOf = (what: string, { place }: Difference): string | null =>
  REASONS.find((reason) => reason.what.test(what) && (reason.place?.test(place) ?? true))?.why ?? null;
