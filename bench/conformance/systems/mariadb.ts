import { MARIADB, replicatedMysql } from '../../harness/replicated-mysql.ts';

export const secured = replicatedMysql(MARIADB);
