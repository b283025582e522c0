import type { NodeState } from './node.ts';
import type { Ms } from '../time.ts';

export const PLACE_LABELS = ['host', 'rack', 'zone'] as const;

/** A host, rack or zone that contains most of a group's down or suspect nodes. */
export interface SilentDomain {
  readonly kind: (typeof PLACE_LABELS)[number];
  /** Includes the zone in parentheses if another zone has a domain with the same name. */
  readonly name: string;
  readonly members: number;
  readonly down: number;
  readonly suspect: number;
  /** Since when all of its silent nodes have been silent; null if unknown. */
  readonly silentSince: Ms | null;
  /** The number of other domains of this kind. */
  readonly others: number;
  readonly downElsewhere: number;
  readonly suspectElsewhere: number;
  /** Nodes elsewhere that were never heard from. */
  readonly unheardElsewhere: number;
}

interface Member {
  readonly labels: Readonly<Record<string, string>>;
  readonly state: NodeState;
  /** When it was last heard from, if it is silent. */
  readonly silentSince?: Ms | null;
}
interface Tally {
  readonly name: string;
  readonly zone: string;
  members: number;
  down: number;
  suspect: number;
  unheard: number;
  silentSince: Ms | null;
}

const MIN_SIZE = 3;
/** A domain that is already named stays named down to this size, so that the verdict doesn't flap. */
const MIN_NAMED = 2;
/** Two thirds of all abnormal nodes. With only half of them, the other half would matter just as much. */
const TIMES_ELSEWHERE = 2;
/**
 * How many times higher the abnormal share must be than elsewhere. A domain with half of the nodes has half of the
 * failures by chance.
 */
const TIMES_THE_REST = 5;

const tallied = (members: readonly Member[], kind: (typeof PLACE_LABELS)[number]): Tally[] => {
  const places = new Map<string, Tally>();
  for (const { labels, state, silentSince = null } of members) {
    const name = labels[kind] ?? '';
    if (name === '') continue;
    const zone = kind === 'zone' ? '' : (labels.zone ?? '');
    const key = `${zone}\u0000${name}`;
    const none = { members: 0, down: 0, suspect: 0, unheard: 0, silentSince: null };
    const place = places.get(key) ?? { name, zone, ...none };
    places.set(key, place);
    place.members += 1;
    if (state === 'down') place.down += 1;
    if (state === 'suspect') place.suspect += 1;
    if (state === 'unknown') place.unheard += 1;
    if (silentSince !== null) place.silentSince = Math.max(place.silentSince ?? silentSince, silentSince);
  }
  return [...places.values()];
};

const abnormalIn = ({ down, suspect }: Pick<Tally, 'down' | 'suspect'>): number => down + suspect;

/**
 * The smallest failure domain with two thirds of all down or suspect nodes. It must have at least three of them,
 * and a far larger share of its nodes must be abnormal than elsewhere. Null if failures are scattered, or
 * everywhere.
 * @param named kind and name of the domain that was found last time
 */
export const silentDomain = (
  members: readonly Member[],
  named: string | null = null,
): SilentDomain | null => {
  const down = members.filter(({ state }) => state === 'down').length;
  const suspect = members.filter(({ state }) => state === 'suspect').length;
  const unheard = members.filter(({ state }) => state === 'unknown').length;
  if (down + suspect < MIN_NAMED) return null;
  for (const kind of PLACE_LABELS) {
    const places = tallied(members, kind);
    const most = places.reduce<Tally | null>(
      (best, place) => (best === null || abnormalIn(place) > abnormalIn(best) ? place : best),
      null,
    );
    if (most === null) continue;
    const found = abnormalIn(most);
    const elsewhere = down + suspect - found;
    const rest = members.length - most.members;
    if (found < TIMES_ELSEWHERE * elsewhere || rest === 0) continue;
    if (found / most.members < TIMES_THE_REST * (elsewhere / rest)) continue;
    const isAmbiguous = places.some((place) => place.name === most.name && place.zone !== most.zone);
    const name = isAmbiguous ? `${most.name} (${most.zone})` : most.name;
    if (found < (named === `${kind} ${name}` ? MIN_NAMED : MIN_SIZE)) continue;
    return {
      kind,
      name,
      members: most.members,
      down: most.down,
      suspect: most.suspect,
      silentSince: most.silentSince,
      others: places.length - 1,
      downElsewhere: down - most.down,
      suspectElsewhere: suspect - most.suspect,
      unheardElsewhere: unheard - most.unheard,
    };
  }
  return null;
};

/** A domain in messages and findings, such as `rack r7`. */
export const placeName = ({ kind, name }: SilentDomain): string => `${kind} ${name}`;
