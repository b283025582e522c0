import type { NodeId } from '#lib/model/clusters/node.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import type { Text } from '#lib/model/text.ts';

import type { Limit } from './limits.ts';

/** A limit that is near, or a standing condition that makes the next failure worse. */
export interface Risk {
  readonly id: string;
  readonly kind: string;
  readonly clusters: readonly string[];
  readonly nodes: readonly NodeId[];
  readonly title: Text;
  readonly why: Text | null;
  readonly next: Text;
  readonly limit: Limit | null;
  /** The names of the warnings about it, and the labels that they have. A standing risk may have none. */
  readonly warnings: { readonly names: readonly string[]; readonly labels: Labels };
}
