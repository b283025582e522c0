import type { Member, RealSystem } from '#bench/harness/cluster/system.ts';
import { administer } from '#bench/harness/mysql.ts';
import { SHOP } from '#bench/harness/sql-shop.ts';

import type { Stage } from './case.ts';
import { awaitText, basisOf, clusterText, firing, repeat } from './observe.ts';

const ROWS = 20;

/** Two running clusters of MySQL or MariaDB, and the statements that differ between those. */
interface Pair {
  readonly system: RealSystem;
  readonly source: Member;
  readonly standby: readonly Member[];
  /** The member of the standby with the channel. */
  readonly receiver: Member;
  readonly privilege: string;
  readonly follow: readonly string[];
  readonly stop: string;
  readonly forget: string;
  /** The variable that makes a server read-only. */
  readonly readOnly: string;
}

/** Checks writes in a cluster and its standby, which is then made read-only, stopped and promoted. */
export const watchStandby = async ({ startQuorate, report }: Stage, pair: Pair): Promise<void> => {
  const { system, source, standby, receiver } = pair;
  const countIn = (table: string) => async () =>
    String(await administer(receiver, [`SELECT count(*) FROM ${table}`]));
  const setReadOnly = (value: string) =>
    Promise.all(standby.map((each) => administer(each, [`SET GLOBAL ${value}`])));
  await administer(receiver, pair.follow);
  await administer(source, [
    'CREATE DATABASE quorate',
    'CREATE TABLE quorate.write_check (id INT PRIMARY KEY, written_at DATETIME(6))',
    'GRANT SELECT, INSERT, UPDATE ON quorate.write_check TO quorate',
    ...SHOP,
  ]);
  report('rows in the standby at first', ...(await awaitText(countIn('shop.orders'), /^0$/)));
  const watch = (members: readonly Member[]) =>
    startQuorate({
      clusters: [{ name: 'db', system: system.id, ...system.cluster(members), write_check: {} }],
    });
  let sent = 0;
  const order = async (): Promise<void> => {
    const insert = () => administer(source, ["INSERT INTO shop.orders (value) VALUES ('a')"]);
    report('a client’s writes', ...(await repeat(ROWS, 1, insert)));
    sent += ROWS;
    report(
      `rows that arrive, of ${sent}`,
      ...(await awaitText(countIn('shop.orders'), RegExp(`^${sent}$`), 10_000)),
    );
  };

  const product = await watch(standby);
  const [shown, alerts] = [() => clusterText(product, 'db'), () => firing(product)];
  report('without the privilege', ...(await awaitText(alerts, /^WriteCheckFailing \(warning\)$/, 30_000)));
  report('Quorate says', ...(await awaitText(shown, RegExp(pair.privilege), 1000)));
  report('Quorate’s rows in the standby', ...(await awaitText(countIn('quorate.write_check'), /^0$/, 1000)));
  const ofSource = await watch([source]);
  report('the source, without the privilege', ...(await awaitText(() => basisOf(ofSource, 'db'), /written/)));
  await administer(source, [`GRANT ${pair.privilege} ON *.* TO quorate`]);
  await order();
  report('with the privilege', ...(await awaitText(shown, /^(?:healthy|at-risk).*standby that replicates/)));

  await setReadOnly(`${pair.readOnly} = ON`);
  await order();
  report('alerts for the read-only standby', ...(await awaitText(alerts, /^none$/, 10_000)));
  report('alerts for the source', ...(await awaitText(() => firing(ofSource), /^none$/, 1000)));

  await administer(receiver, [pair.stop]);
  report('a stopped channel', ...(await awaitText(alerts, /StandbyNotReplicating/, 110_000)));
  report('Quorate says', ...(await awaitText(shown, /“dr” isn’t running/, 1000)));
  await administer(receiver, [pair.forget]);
  report('read-only without a channel', ...(await awaitText(alerts, /WritesFailing \(critical/)));
  await setReadOnly('read_only = OFF');
  report('promoted', ...(await awaitText(() => basisOf(product, 'db'), /written/)));
};
