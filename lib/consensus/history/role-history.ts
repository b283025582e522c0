import { compareNaturally } from '#lib/model/strings/natural.ts';
import type { NodeId, Role } from '#lib/model/clusters/node.ts';
import type { Ms } from '#lib/model/time.ts';

/** A member's own status over a period of time. */
export interface RoleSegment {
  readonly from: Ms;
  readonly to: Ms;
  readonly role: Role;
  readonly term: string | null;
  readonly leader: NodeId | null;
}

export interface MemberHistory {
  readonly node: NodeId;
  /** Oldest first, without overlaps. A gap is a period without monitoring. */
  readonly segments: readonly RoleSegment[];
}

export interface TermSpan {
  readonly from: Ms;
  readonly to: Ms;
  readonly term: string;
}

/** The largest number of voters that name the same leader in the same term. */
export interface Agreement {
  readonly from: Ms;
  readonly to: Ms;
  readonly leader: NodeId | null;
  readonly count: number;
}

/** A term that is reported for the first time: a member started an election. */
export interface Election {
  readonly at: Ms;
  readonly node: NodeId;
  readonly term: string;
}

export interface ClaimSpan {
  readonly from: Ms;
  readonly to: Ms;
  readonly term: string | null;
  readonly backed: boolean;
}

interface Slice {
  readonly from: Ms;
  readonly to: Ms;
  readonly said: ReadonlyMap<NodeId, RoleSegment>;
}

/** The intervals between changes, with the status of every member. The map is reused, so read it immediately. */
function* slotsOf(members: readonly MemberHistory[]): Generator<Slice> {
  const edges = members.flatMap(({ node, segments }) =>
    segments.flatMap((each) => [
      { at: each.from, node, begins: each },
      { at: each.to, node, begins: null },
    ]),
  );
  // At equal timestamps ends come before starts, so that the new segment isn't deleted.
  edges.sort((a, b) => a.at - b.at || Number(a.begins !== null) - Number(b.begins !== null));
  const said = new Map<NodeId, RoleSegment>();
  let from: Ms | null = null;
  for (const { at, node, begins } of edges) {
    if (from !== null && at > from) yield { from, to: at, said };
    from = at;
    if (begins === null) said.delete(node);
    else said.set(node, begins);
  }
}

/** The most frequent key; in a tie, the key that `prefer` sorts last. */
const mostFrequent = (
  keys: Iterable<string>,
  prefer: (a: string, b: string) => number,
): { key: string; count: number } | null => {
  const counts = new Map<string, number>();
  for (const key of keys) counts.set(key, (counts.get(key) ?? 0) + 1);
  let best: { key: string; count: number } | null = null;
  for (const [key, count] of counts)
    if (best === null || count > best.count || (count === best.count && prefer(key, best.key) > 0))
      best = { key, count };
  return best;
};

/** The term that most members report, over time. There is a gap where no member reports one. */
export const termSpans = (members: readonly MemberHistory[]): TermSpan[] => {
  const spans: TermSpan[] = [];
  for (const { from, to, said } of slotsOf(members)) {
    const terms = [...said.values()].flatMap((segments) => (segments.term === null ? [] : [segments.term]));
    const term = mostFrequent(terms, compareNaturally)?.key;
    const last = spans.at(-1);
    if (term === undefined) continue;
    if (last?.term === term && last.to === from) spans[spans.length - 1] = { ...last, to };
    else spans.push({ from, to, term });
  }
  return spans;
};

/** How many voters name the same leader in the same term, over time. */
export const agreements = (members: readonly MemberHistory[], voters: ReadonlySet<NodeId>): Agreement[] => {
  const spans: Agreement[] = [];
  for (const { from, to, said } of slotsOf(members)) {
    if (said.size === 0) continue;
    const named = [...said].flatMap(([node, { leader, term }]) =>
      leader !== null && voters.has(node) ? [`${leader}\u0000${term ?? ''}`] : [],
    );
    const best = mostFrequent(named, compareNaturally);
    const leader = best?.key.split('\u0000')[0] ?? null;
    const count = best?.count ?? 0;
    const last = spans.at(-1);
    if (last?.leader === leader && last.count === count && last.to === from)
      spans[spans.length - 1] = { ...last, to };
    else spans.push({ from, to, leader, count });
  }
  return spans;
};

/** Every term newer than all before it, when first reported. The first term of the history doesn't count. */
export const elections = (members: readonly MemberHistory[]): Election[] => {
  const segments = members
    .flatMap((member) => member.segments.map((each) => ({ ...each, node: member.node })))
    .toSorted((a, b) => a.from - b.from);
  const found: Election[] = [];
  const beginning = segments[0]?.from;
  let newest: string | null = null;
  for (const { from, node, term } of segments) {
    if (term === null || (newest !== null && compareNaturally(term, newest) <= 0)) continue;
    if (newest !== null && from !== beginning) found.push({ at: from, node, term });
    newest = term;
  }
  return found;
};

/** The periods in which a member claimed to lead, split where a majority started or stopped backing it. */
export const claimSpans = (
  { node, segments }: MemberHistory,
  agreed: readonly Agreement[],
  quorumSize: number,
): ClaimSpan[] => {
  const backing = agreed.filter((each) => each.leader === node && each.count >= quorumSize);
  const spans: ClaimSpan[] = [];
  const add = (span: ClaimSpan): void => {
    const last = spans.at(-1);
    if (span.to <= span.from) return;
    if (last !== undefined && last.to === span.from && last.backed === span.backed && last.term === span.term)
      spans[spans.length - 1] = { ...last, to: span.to };
    else spans.push(span);
  };
  let next = 0;
  for (const { from, to, role, term } of segments) {
    if (role !== 'leader') continue;
    while ((backing[next]?.to ?? Infinity) <= from) next += 1;
    let at = from;
    for (let i = next; i < backing.length; i += 1) {
      const back = backing[i];
      if (back === undefined || back.from >= to) break;
      add({ from: at, to: Math.max(at, back.from), term, backed: false });
      add({ from: Math.max(at, back.from), to: Math.min(to, back.to), term, backed: true });
      at = Math.min(to, back.to);
    }
    add({ from: at, to, term, backed: false });
  }
  return spans;
};

/** A member is asked again within this time. */
const REPEATED_MS: Ms = 1500;

/** Role and term aren't read atomically, so a single report may pair a claim with the term before or after its own. */
const isTorn = ({ from, to, term }: RoleSegment, neighbors: readonly (RoleSegment | undefined)[]): boolean =>
  to - from < REPEATED_MS && neighbors.some((each) => each?.role === 'leader' && each.term !== term);

/** A term with more than one claimed leader, which violates Election Safety (Ongaro and Ousterhout 2014). */
export const sharedTerm = (
  members: readonly MemberHistory[],
): { readonly term: string; readonly nodes: readonly NodeId[] } | null => {
  const claimants = new Map<string, Set<NodeId>>();
  for (const { node, segments } of members)
    for (const [i, segment] of segments.entries()) {
      const { role, term } = segment;
      if (role === 'leader' && term !== null && !isTorn(segment, [segments[i - 1], segments[i + 1]]))
        claimants.set(term, (claimants.get(term) ?? new Set()).add(node));
    }
  for (const [term, nodes] of claimants) if (nodes.size > 1) return { term, nodes: [...nodes] };
  return null;
};

/** A member's status at a given time; null if it wasn't monitored. */
export const segmentAt = ({ segments }: MemberHistory, at: Ms): RoleSegment | null => {
  let low = 0;
  let high = segments.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((segments[middle]?.to ?? Infinity) <= at) low = middle + 1;
    else high = middle;
  }
  const found = segments[low];
  return found !== undefined && found.from <= at ? found : null;
};
