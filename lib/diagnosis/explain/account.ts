import type { Step } from '#lib/consensus/findings/step.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';
import type { Text } from '#lib/model/text.ts';
import type { Ms } from '#lib/model/time.ts';

/** A finding in words, whoever has made it: the verdict, the probes of a node, or the diagnosis. */
export interface Account {
  readonly kind: string;
  readonly subjects: readonly NodeId[];
  /** Wall clock. */
  readonly since: Ms;
  readonly why: readonly Text[];
  /** It isn't tried yet. */
  readonly step: Step | null;
  /** The members that the step acts on. Absent: its subjects. */
  readonly actsOn?: readonly NodeId[];
  /** A cluster can have it and be healthy. */
  readonly isQuiet?: boolean | undefined;
}

/** The parameters of a sentence about some nodes. */
export const named = (nodes: readonly { readonly name: string }[]): { nodes: string; count: number } => ({
  nodes: nodes.map(({ name }) => name).join(', '),
  count: nodes.length,
});

export const subjectsIn = (findings: readonly Pick<Account, 'subjects'>[]): Set<NodeId> =>
  new Set(findings.flatMap(({ subjects }) => subjects));
