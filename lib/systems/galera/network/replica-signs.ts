import type { MysqlConnection } from '#lib/systems/mysql/network/connection.ts';

/** Whether a server may be an asynchronous replica. Needs no privileges. MySQL has neither variable, so it always may. */
export const hasReplicaSigns = async ({ rows }: MysqlConnection): Promise<boolean> => {
  const [[, running] = []] = await rows("SHOW GLOBAL STATUS LIKE 'Slaves_running'");
  if (running !== '0') return true;
  const [[position] = []] = await rows('SELECT @@gtid_slave_pos');
  return position !== '';
};
