import { restartWith } from '../case.ts';
import type { Case } from '../case.ts';

export { secured } from '../../../conformance/systems/kafka.ts';

export const cases: readonly Case[] = [
  {
    name: 'advertises-localhost',
    source: 'https://github.com/zendesk/maxwell/issues/360',
    cause: 'The brokers advertise localhost as their address, so clients that have bootstrapped lose them.',
    writes: 'fail',
    inject: (scene) => restartWith(scene, '--override', 'advertised.listeners=BROKER://localhost:9092'),
  },
];
