import { MARIADB, replicatedMysql } from '#bench/harness/replicated-mysql.ts';

export const secured = replicatedMysql(MARIADB);
