export const SELECTOR_KINDS = ['node', 'host', 'rack', 'zone'] as const;
export type SelectorKind = (typeof SELECTOR_KINDS)[number];

/** All nodes that any of the names stands for. */
export type NodeSelection = Readonly<Record<SelectorKind, readonly string[]>>;
