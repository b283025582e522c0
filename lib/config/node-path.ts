import { isPair, isSeq } from 'yaml';

/** The path of a node that `visit` has reached. */
export const pathOf = (node: unknown, ancestors: readonly unknown[]): (string | number)[] =>
  ancestors.flatMap((parent, i): (string | number)[] => {
    if (isPair(parent)) return [String(parent.key)];
    return isSeq(parent) ? [parent.items.indexOf(ancestors[i + 1] ?? node)] : [];
  });
