import type { NamedKind } from '#lib/model/titles.ts';

/**
 * The parameters that hold ids in every message, and of what. Any other says so with a format, as in `{name, cluster}`.
 * A message keeps its ids, so it shows the current titles however long ago it was stored.
 */
export const NAMED_PARAMS: ReadonlyMap<string, NamedKind> = new Map([
  ...(['cluster', 'clusters', 'dependency'] as const).map((param) => [param, 'cluster'] as const),
  ...(['node', 'nodes', 'others', 'links', 'leader'] as const).map((param) => [param, 'node'] as const),
  ['host', 'host'],
  ['service', 'service'],
  ['services', 'service'],
]);

/** The ids in a parameter such as `a, b → c` are at the even positions, and what separates them at the odd ones. */
export const partsOfList = (list: string): string[] => list.split(/(, | \u2192 )/);
