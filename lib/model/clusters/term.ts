/** A leadership period in the protocol's own notation. `major` and `minor` are decimal strings of any size. */
export interface Term {
  readonly kind: 'term' | 'epoch' | 'ballot' | 'timeline' | 'view';
  readonly text: string;
  readonly major: string;
  readonly minor: string | null;
}

const compareDecimal = (a: string, b: string): number => {
  const x = BigInt(a);
  const y = BigInt(b);
  return x < y ? -1 : x > y ? 1 : 0;
};

/** Compares by (major, minor): negative if `a` is older, 0 if they are equal. */
export const compareTerm = (a: Term, b: Term): number =>
  compareDecimal(a.major, b.major) || compareDecimal(a.minor ?? '0', b.minor ?? '0');

/** Whether both terms are equal, or both are null. */
export const sameTerm = (a: Term | null, b: Term | null): boolean =>
  a === null || b === null ? a === b : compareTerm(a, b) === 0;

/** Whether a leader that has both terms wasn't elected in between. A view changes whenever any member comes or goes. */
export const sameTenure = (a: Term | null, b: Term | null): boolean =>
  a?.kind === 'view' ? a.major === b?.major : sameTerm(a, b);
