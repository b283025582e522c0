import type { Status } from '#lib/model/status.ts';

/** The fields of a node that determine its appearance. */
export interface NodeAppearance {
  readonly status: Status;
  readonly phi: number | null;
}

/** Steps of suspicion: φ 0–1, 1–2, 2–3, suspect, down, and those without φ. Best first. */
export const PHI_APPEARANCES = [
  'phi-0',
  'phi-1',
  'phi-2',
  'phi-3',
  'phi-4',
  'cut-off',
  'critical',
  'degraded',
  'maintenance',
  'unheard',
] as const;
export const STATE_APPEARANCES = [
  'up',
  'degraded',
  'recovering',
  'suspect',
  'down',
  'cut-off',
  'critical',
  'maintenance',
  'unheard',
] as const;
/** How a hexagon looks. */
export type Appearance = (typeof PHI_APPEARANCES)[number] | (typeof STATE_APPEARANCES)[number];

/** What colors mean: each node's φ, its state, or the worst φ in its place. */
export const COLOURINGS = ['phi', 'state', 'place'] as const;
export type Colouring = (typeof COLOURINGS)[number];

const PHI_STEPS = ['phi-0', 'phi-1', 'phi-2', 'phi-3'] as const;

/**
 * The step of φ. Suspect and down nodes have fixed steps. A high φ alone never shows a node as down, because its
 * verdict may be on hold.
 */
const phiAppearance = (node: NodeAppearance): Appearance => {
  const { status, phi } = node;
  if (status === 'down') return 'phi-4';
  if (status === 'suspect') return 'phi-3';
  if (status !== 'up' && status !== 'recovering') return stateAppearance(node);
  return PHI_STEPS[Math.max(0, Math.floor(phi ?? 0))] ?? 'phi-3';
};

const stateAppearance = ({ status }: NodeAppearance): Appearance =>
  STATE_APPEARANCES.find((each) => each === status) ?? 'unheard';

export const appearanceOf = (node: NodeAppearance, colouring: Colouring): Appearance =>
  colouring === 'state' ? stateAppearance(node) : phiAppearance(node);

const SEVERITY: Readonly<Record<Appearance, number>> = {
  'phi-4': 6,
  down: 6,
  'cut-off': 5.8,
  critical: 5.5,
  'phi-3': 5,
  suspect: 5,
  degraded: 4.5,
  unheard: 4,
  'phi-2': 3,
  'phi-1': 2,
  recovering: 2,
  maintenance: 1,
  'phi-0': 0,
  up: 0,
};

/** The worst of several appearances; `unheard` if there are none. */
export const worstAppearance = (appearances: Iterable<Appearance>): Appearance => {
  let worst: Appearance | null = null;
  for (const appearance of appearances)
    if (worst === null || SEVERITY[appearance] > SEVERITY[worst]) worst = appearance;
  return worst ?? 'unheard';
};

export const countAppearances = (appearances: Iterable<Appearance>): ReadonlyMap<Appearance, number> => {
  const counts = new Map<Appearance, number>();
  for (const appearance of appearances) counts.set(appearance, (counts.get(appearance) ?? 0) + 1);
  return counts;
};

/** Whether a node needs attention. */
export const isAbnormal = ({ status }: Pick<NodeAppearance, 'status'>): boolean =>
  !['up', 'recovering', 'unknown', 'maintenance'].includes(status);
