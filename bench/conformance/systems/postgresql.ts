import { replicatedPostgres } from '../../harness/replicated-postgres.ts';

export const secured = replicatedPostgres('');
