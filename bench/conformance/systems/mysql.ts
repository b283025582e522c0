import { MYSQL, replicatedMysql } from '../../harness/replicated-mysql.ts';

export const secured = replicatedMysql(MYSQL);
