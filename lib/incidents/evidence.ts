import type { NodeId } from '#lib/model/clusters/node.ts';
import type { NewEvent } from '#lib/model/event.ts';
import { ChangeSchema, FoundSchema } from '#lib/model/evidence/evidence.ts';
import type { Answer, Change, Difference, Quote, Succession } from '#lib/model/evidence/evidence.ts';
import type { Ms } from '#lib/model/time.ts';

export interface Look {
  readonly at: Ms;
  /** Who asked for it; null: nobody had to. */
  readonly actor: string | null;
  readonly answers: readonly Answer[];
}

/** The same change on some members. */
export interface SharedChange extends Change {
  readonly nodes: readonly NodeId[];
  /** When it was first seen. */
  readonly at: Ms;
  /** A finding names this setting. Otherwise, nothing shows that it has to do with the incident. */
  readonly isNamed: boolean;
}

/** What was found about one cluster during an incident. */
export interface Evidence {
  /** Oldest first. */
  readonly looks: readonly Look[];
  /** The place of the one that shows most. */
  readonly best: number;
  readonly quotes: readonly Quote[];
  readonly unlogged: readonly NodeId[];
  readonly changes: readonly SharedChange[];
  readonly differences: readonly Difference[];
  readonly succession: (Succession & { readonly at: Ms }) | null;
}

const MAX_QUOTES = 6;
const MAX_CHANGES = 20;
const LAST_LOOKS = 2;

const worthOf = ({ answers }: Look): number =>
  answers.reduce(
    (sum, { isTelling, table }) =>
      sum + Number(isTelling === true) + 10 * Number(table?.depths !== undefined),
    0,
  );

/** A look after the repair must not take the place of the one that shows the fault. */
const keptLooks = (all: readonly Look[]): Pick<Evidence, 'looks' | 'best'> => {
  const best = all.reduce(
    (a, b) => (worthOf(b) > worthOf(a) ? b : a),
    all[0] ?? { at: 0, actor: null, answers: [] },
  );
  const looks = all.filter((look, i) => i === 0 || look === best || i >= all.length - LAST_LOOKS);
  return { looks, best: Math.max(0, looks.indexOf(best)) };
};

/** Each line once, with its latest count. Of a long incident, the first lines tell why it began. */
const keptQuotes = (all: readonly Quote[]): Quote[] =>
  [
    ...Map.groupBy(
      new Map(all.map((each) => [`${each.node} ${each.line}`, each])).values(),
      ({ node }) => node,
    ).values(),
  ].flatMap((own) =>
    own
      .sort((a, b) => Number(a.fault === undefined) - Number(b.fault === undefined))
      .slice(0, MAX_QUOTES)
      .sort((a, b) => a.firstAt - b.firstAt),
  );

/**
 * Puts together what the events of one cluster have found.
 * @param events oldest first
 * @param isOfIt whether a member belongs to the incident
 */
export const evidenceIn = (events: readonly NewEvent[], isOfIt: (node: NodeId) => boolean): Evidence => {
  const found = events.flatMap(({ kind, at, actor, detail }) => {
    const parsed = kind === 'evidence.found' ? FoundSchema.safeParse(detail).data : undefined;
    return parsed === undefined ? [] : { ...parsed, at, actor };
  });
  const named = new Set(found.flatMap((each) => each.named ?? []));
  const changed = events.flatMap(({ kind, at, node, detail }) => {
    const parsed = kind === 'member.changed' ? ChangeSchema.safeParse(detail).data : undefined;
    return parsed === undefined || node === null || !isOfIt(node) ? [] : { ...parsed, at, node };
  });
  const changes = [
    ...Map.groupBy(changed, ({ what, name, from, to }) => JSON.stringify([what, name, from, to])).values(),
  ]
    .flatMap(([first, ...others]) => {
      if (first === undefined) return [];
      const { node, ...change } = first;
      return {
        ...change,
        nodes: [...new Set([node, ...others.map((each) => each.node)])],
        isNamed: named.has(change.name),
      };
    })
    .sort((a, b) => Number(b.isNamed) - Number(a.isNamed));
  const last = found.findLast(({ succession }) => succession !== undefined);
  return {
    ...keptLooks(
      found.flatMap(({ at, actor, answers = [] }) => (answers.length === 0 ? [] : { at, actor, answers })),
    ),
    quotes: keptQuotes(found.flatMap(({ quotes = [] }) => quotes).filter(({ node }) => isOfIt(node))),
    unlogged: (found.findLast(({ unlogged }) => unlogged !== undefined)?.unlogged ?? []).filter(isOfIt),
    changes: changes.slice(0, MAX_CHANGES),
    differences: found.find(({ differences = [] }) => differences.length > 0)?.differences ?? [],
    succession: last?.succession === undefined ? null : { ...last.succession, at: last.at },
  };
};
