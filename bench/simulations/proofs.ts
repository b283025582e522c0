import { script } from '../proof.ts';
import type { Proofs } from '../proof.ts';

/** Each runs in simulated time, and a seed repeats it. */
export const SIMULATIONS: Proofs = {
  diagnosis: {
    run: script('simulations/diagnosis/main.ts'),
    does: 'how often the named cause is right',
    takes: '[CASES]',
    isUnbuilt: true,
  },
  forecasts: {
    run: script('simulations/forecasts/main.ts'),
    does: 'forecasts of disks, against the rules of the node exporter’s mixin',
    takes: '[--disks N] [--seed N]',
    isUnbuilt: true,
  },
  gate: {
    run: script('simulations/gate.ts'),
    does: 'faults on Quorate’s path in 10,000 worlds; about two hours',
    takes: '[LAST SEED] [--first SEED] [--seed N]',
    isUnbuilt: true,
  },
  membership: {
    run: script('simulations/membership.ts'),
    does: 'clusters that are resized, split and restored',
    takes: '[SEEDS] [--seed N]',
    isUnbuilt: true,
  },
  'on-call': {
    run: script('simulations/on-call/main.ts'),
    does: 'who is woken in a month of a small company, against models of Gatus and Uptime Kuma',
    takes: '[--days N] [--seed N] [--checkout FOLDER]',
    isUnbuilt: true,
  },
  pairs: {
    run: script('simulations/pairs.ts'),
    does: 'the causes and steps for 2,000 pairs of faults, against what repairs do',
    takes: '[SEEDS] [FIRST SEED]',
    isUnbuilt: true,
  },
  pauses: {
    run: script('simulations/pauses.ts'),
    does: 'the failure detector on recorded pauses of real processes',
    takes: 'FILE',
    isUnbuilt: true,
    isMarkdown: true,
  },
  stops: {
    run: script('simulations/stops.ts'),
    does: 'the answers of ok-to-stop, against what stopping does',
    takes: '[QUESTIONS] [FIRST SEED]',
    isUnbuilt: true,
  },
  truth: {
    run: script('simulations/truth.ts'),
    does: 'everything that Quorate reports, against the truth in 10,000 worlds',
    takes: '[LAST SEED] [--first SEED] [--seed N] [--observed]',
    isUnbuilt: true,
  },
};
