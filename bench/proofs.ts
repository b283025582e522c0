import { COMPARISONS } from './comparisons/proofs.ts';
import type { Proof, Proofs } from './proof.ts';
import { REAL_SYSTEMS } from './real/proofs.ts';
import { SIMULATIONS } from './simulations/proofs.ts';
import { SPEED } from './speed/proofs.ts';
import { STRESS } from './stress/proofs.ts';

const GROUPS: Readonly<Record<string, Proofs>> = {
  'Speed (on two idle cores)': SPEED,
  Simulations: SIMULATIONS,
  'Real systems': REAL_SYSTEMS,
  Comparisons: COMPARISONS,
  'Stress on Quorate itself': STRESS,
};

export const PROOFS: ReadonlyMap<string, Proof> = new Map(
  Object.values(GROUPS).flatMap((proofs) => Object.entries(proofs)),
);

const NAME_WIDTH = 15;

const linesOf = ([name, { does, needs, takes }]: [string, Proof]): string[] =>
  [
    does,
    ...(needs === undefined ? [] : [`needs: ${needs}`]),
    ...(takes === undefined ? [] : [`takes: ${takes}`]),
  ].map((text, i) => `  ${(i === 0 ? name : '').padEnd(NAME_WIDTH)}${text}`);

/** What `npm run prove` prints without a name. */
export const LIST: string = [
  'npm run prove -- NAME [ARGUMENT…]\nA CHECKOUT is the folder of another checkout that is built. bench/README.md says where to get the programs.',
  ...Object.entries(GROUPS).map(([title, proofs]) =>
    [title, ...Object.entries(proofs).flatMap(linesOf)].join('\n'),
  ),
].join('\n\n');
