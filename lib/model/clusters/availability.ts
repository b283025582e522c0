import type { Level } from './node.ts';

interface Available {
  readonly name: string;
  readonly level: Level;
  readonly isPartlyLost?: true | undefined;
  readonly maintenance?: 'partial' | 'down' | undefined;
}

/** The worst first. */
const NEWS = [
  { kind: 'lost', mark: 'down' },
  { kind: 'partly-lost', mark: 'down' },
  { kind: 'unknown', mark: 'unknown' },
  { kind: 'down', mark: 'maintenance' },
  { kind: 'partial', mark: 'maintenance' },
] as const;

const kindOf = ({ level, isPartlyLost, maintenance }: Available): string =>
  isPartlyLost === true ? 'partly-lost' : (maintenance ?? level);

/** What a status page says first, and of which clusters; null: all are available, without maintenance. */
export const availabilityNews = (clusters: readonly Available[]) =>
  NEWS.map((news) => ({
    ...news,
    names: clusters.filter((each) => kindOf(each) === news.kind).map(({ name }) => name),
  })).find(({ names }) => names.length > 0) ?? null;

interface Span {
  readonly from: string;
  readonly to: string;
}

/** A strip of levels in which partial outages are drawn as outages. Times are ISO 8601, in UTC. */
export const withOutages = (
  strip: readonly (Span & { readonly level: Level })[],
  outages: readonly Span[],
): (Span & { readonly level: Level })[] =>
  strip.map((each) =>
    outages.some(({ from, to }) => from <= each.from && each.to <= to) ? { ...each, level: 'lost' } : each,
  );
