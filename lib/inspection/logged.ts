import type { NodeId } from '#lib/model/clusters/node.ts';
import type { Clue } from '#lib/model/evidence/clue.ts';
import type { Quote } from '#lib/model/evidence/evidence.ts';
import type { Ms } from '#lib/model/time.ts';

import type { Wording } from './wordings.ts';

/** What one source has of a member's log. */
export interface MemberLog {
  readonly node: NodeId;
  readonly source: Quote['source'];
  readonly wordings: readonly Wording[];
}

/** A wording that began this long before a trouble is quoted as new. */
export const NEW_MS: Ms = 120_000;
/** One that was also logged in this time before is usual. */
export const USUAL_MS: Ms = 1_200_000;
/** One that had ended this long before is left out if there are later ones, as after a start with its usual warnings. */
const BEFORE_MS: Ms = 25_000;
const MAX_QUOTES = 4;

/**
 * The faults that some logs name. A fault is as old as its first line in any wording, so one that a member has been logging for a
 * while doesn't come with the trouble. Fatal errors have nothing in common.
 */
export const cluesIn = (logs: readonly MemberLog[]): Clue[] => {
  const all = logs.flatMap(({ node, wordings }) =>
    wordings.flatMap(({ key, fault, firstAt, lastAt, peer }) =>
      fault === undefined
        ? []
        : { kind: fault === 'fatal-error' ? key : fault, node, fault, firstAt, lastAt, peer },
    ),
  );
  return [...Map.groupBy(all, ({ node, kind, peer }) => JSON.stringify([node, kind, peer])).values()].map(
    (same) => {
      const { kind: _kind, ...first } = same.reduce((a, b) => (b.firstAt < a.firstAt ? b : a));
      return { ...first, lastAt: Math.max(...same.map(({ lastAt }) => lastAt)) };
    },
  );
};

/** The lines of each member that are new since just before a trouble, and older ones that name a fault and go on. */
export const quotesIn = (logs: readonly MemberLog[], since: Ms): Quote[] => {
  const from = since - BEFORE_MS;
  const hasLater = logs.some(({ wordings }) => wordings.some(({ firstAt }) => firstAt >= from));
  return [...Map.groupBy(logs, ({ node }) => node).values()].flatMap((sources) => {
    const all = sources.map(({ node, source, wordings }) =>
      wordings.flatMap(({ line, count, firstAt, lastAt, fault }): Quote[] => {
        const isOld = firstAt < since - NEW_MS;
        if (isOld && (fault === undefined || lastAt < since - NEW_MS)) return [];
        if (hasLater && fault === undefined && lastAt < from) return [];
        return [
          { node, source, line, count, firstAt, lastAt, ...(fault && { fault }), ...(isOld && { isOld }) },
        ];
      }),
    );
    // Sources repeat each other in other forms, so one is quoted.
    const best =
      all.find((quotes) => quotes[0]?.fault !== undefined) ?? all.find(({ length }) => length > 0) ?? [];
    // A fault has many wordings as it passes through a program. Two of them leave room for the rest.
    return best
      .filter((each, i) => best.slice(0, i).filter(({ fault }) => fault && fault === each.fault).length < 2)
      .slice(0, MAX_QUOTES)
      .sort((a, b) => a.firstAt - b.firstAt);
  });
};
