import { causeOf, keyOf, partitionOf } from './cause.ts';
import type { Cause, Scope } from './cause.ts';
import type { Atom } from './evidence.ts';

/** Whether a relation holds between two parties, by index; undefined if unknown. */
type Relation = readonly (readonly (boolean | undefined)[])[];

/** Outcomes without a response. A refused connection or an error response proves that the path works both ways. */
const LOST = ['timeout', 'unreachable'];

interface Reception {
  readonly receiver: string;
  readonly sender: string;
  readonly isHeard: boolean;
}

/** Members report whom they receive from. A monitor's probes need both directions. */
const receptionsIn = (atoms: readonly Atom[]): Reception[] =>
  atoms.flatMap(({ kind, value, subject, observer }) => {
    if (kind === 'peer') return [{ receiver: observer, sender: subject, isHeard: value === 'up' }];
    if (kind !== 'tcp' && kind !== 'http') return [];
    const isHeard = !LOST.includes(value);
    return [
      { receiver: observer, sender: subject, isHeard },
      { receiver: subject, sender: observer, isHeard },
    ];
  });

/** Who receives from whom, receiver first. An entry is false only if no observation of the link succeeded. */
const matrixOf = (parties: readonly string[], receptions: readonly Reception[]): Relation => {
  const places = new Map(parties.map((party, place) => [party, place]));
  const known: (boolean | undefined)[][] = parties.map(() => parties.map(() => undefined));
  for (const { receiver, sender, isHeard } of receptions) {
    const row = known[places.get(receiver) ?? -1];
    const place = places.get(sender);
    if (row !== undefined && place !== undefined) row[place] = isHeard || row[place] === true;
  }
  return known;
};

const relate = (
  reception: Relation,
  rule: (there: boolean | undefined, back: boolean | undefined) => boolean | undefined,
): Relation =>
  reception.map((row, a) => row.map((there, b) => (a === b ? undefined : rule(there, reception[b]?.[a]))));

/** Neither receives from the other. */
const isBlind = (there: boolean | undefined, back: boolean | undefined): boolean | undefined =>
  there === undefined && back === undefined ? undefined : there !== true && back !== true;
/** The second receives from the first, but not the other way round. */
const isDeaf = (there: boolean | undefined, back: boolean | undefined): boolean | undefined =>
  there === undefined || back === undefined ? undefined : !there && back;

/**
 * Finds pairs of maximal groups in which each member of one is related to each member of the other, as far as
 * known. Returns one pair for each party that has a relation.
 */
const groupsOf = (
  relation: Relation,
): { readonly from: readonly number[]; readonly to: readonly number[] }[] => {
  const places = relation.map((_row, place) => place);
  const fits = (group: readonly number[], isRelated: (other: number) => boolean | undefined): boolean =>
    group.every((other) => isRelated(other) !== false) && group.some((other) => isRelated(other));
  return relation.flatMap((row) => {
    const seen = places.filter((other) => row[other] === true);
    if (seen.length === 0) return [];
    const from = places.filter(
      (each) => !seen.includes(each) && fits(seen, (other) => relation[each]?.[other]),
    );
    const to = places.filter(
      (each) => !from.includes(each) && fits(from, (other) => relation[other]?.[each]),
    );
    return [{ from, to }];
  });
};

/**
 * Network faults that the reception matrix suggests: partitions between two groups, with or without members that
 * reach both sides (Alfatafta et al., "Toward a Generic Fault Tolerance Technique for Partial Network
 * Partitioning", OSDI 2020), and one-way links.
 */
export const splitsOf = ({ nodes, monitors }: Scope, atoms: readonly Atom[]): Cause[] => {
  const receptions = receptionsIn(atoms);
  const lost = new Set(
    receptions.flatMap(({ receiver, sender, isHeard }) => (isHeard ? [] : [receiver, sender])),
  );
  if (lost.size === 0) return [];
  const members = new Set(nodes.map(({ id }) => id));
  // Nobody hears a dead process, so it would fit either side.
  for (const { kind, value, subject } of atoms)
    if (kind === 'tcp' && value === 'refused') lost.delete(subject);
  const parties = [...nodes, ...monitors].map(({ id }) => id).filter((id) => lost.has(id));
  const among = receptions.filter(
    ({ receiver, sender, isHeard }) => isHeard && members.has(receiver) && members.has(sender),
  );
  const heard = new Set(among.map(({ sender }) => sender));
  const hearing = new Set(among.map(({ receiver }) => receiver));
  const reception = matrixOf(parties, receptions);
  const named = (places: readonly number[]): string[] => places.flatMap((place) => parties[place] ?? []);

  /**
   * Whether `other` can be partitioned from `side`. If `side` holds only monitors, other members must still hear
   * the nodes in `other`: otherwise these are down. If one of several monitors reaches no member at all, the
   * monitor itself is at fault.
   */
  const isCut = (side: readonly string[], other: readonly string[]): boolean => {
    if (side.some((party) => members.has(party))) return true;
    return other.length < members.size
      ? other.every((party) => heard.has(party))
      : side.length === monitors.length;
  };
  const partitions = groupsOf(relate(reception, isBlind))
    .map(({ from, to }) => [named(from), named(to)] as const)
    .filter(([from, to]) => isCut(from, to) && isCut(to, from))
    .map(([from, to]) => partitionOf(from, to));
  const deaf = relate(reception, isDeaf);
  const links = [
    ...groupsOf(deaf).map(({ from: to, to: from }) => causeOf('one-way', named(from), named(to))),
    ...groupsOf(deaf.map((row, a) => row.map((_value, b) => deaf[b]?.[a]))).map(({ from, to }) =>
      causeOf('one-way', named(from), named(to)),
    ),
    // A node that most members can't hear isn't heard by the monitors either, but their probes can't tell which
    // direction fails.
    ...parties.flatMap((party, place) => {
      const without = reception.flatMap((row, other) => (row[place] === false ? [other] : []));
      return hearing.has(party) && without.length > members.size / 2
        ? [causeOf('one-way', [party], named(without))]
        : [];
    }),
  ];
  return [...new Map([...partitions, ...links].map((cause) => [keyOf(cause), cause])).values()];
};
