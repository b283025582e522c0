import { MYSQL, replicatedMysql } from '#bench/harness/replicated-mysql.ts';

export const secured = replicatedMysql(MYSQL);
