import { replicatedPostgres } from '#bench/harness/replicated-postgres.ts';

export const secured = replicatedPostgres('');
