import { replicatedPostgres } from '#bench/harness/replicated-postgres.ts';

export const secured = replicatedPostgres('ANY 1 (m1, m2, m3)');
