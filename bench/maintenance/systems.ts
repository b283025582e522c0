import assert from 'node:assert/strict';

import { createJavaClient, NEEDS_JAVA } from '../java/java.ts';
import { WRITE_MS } from '../real/secured-system.ts';
import type { Member, RealSystem } from '../real/system.ts';
import { system as etcd } from '../systems/etcd.ts';
import { system as kafka } from '../systems/kafka.ts';
import { system as zookeeper } from '../systems/zookeeper.ts';

/** A real system with a client. */
export interface UsedSystem extends RealSystem {
  /** Rejects if the cluster doesn't accept it. */
  readonly write: (all: readonly Member[]) => Promise<unknown>;
}

const put = async ({ address }: Member): Promise<void> => {
  const response = await fetch(`http://${address}:2379/v3/kv/put`, {
    method: 'POST',
    body: JSON.stringify({ key: btoa('key'), value: btoa('value') }),
    signal: AbortSignal.timeout(WRITE_MS),
  });
  assert.ok(response.ok, await response.text());
};

export const onlyEtcd = (): UsedSystem[] => [{ ...etcd, write: (all) => Promise.any(all.map(put)) }];

/** @param folder for the compiled client */
export const allSystems = (folder: string): UsedSystem[] => {
  const classes = `${process.env.KAFKA_JARS}/*:/usr/share/java/zookeeper.jar`;
  const client = createJavaClient('Writers', classes, { folder, ca: '' });
  const at = (all: readonly Member[], port: number): string[] =>
    all.map(({ address }) => `${address}:${port}`);
  const used = (system: RealSystem, port: number): UsedSystem => ({
    ...system,
    needs: { ...system.needs, ...NEEDS_JAVA },
    cluster: (all) => ({ seeds: at(all.slice(0, 1), port) }),
    write: (all) => client(system.id, at(all, port).join(), String(WRITE_MS)),
  });
  return [...onlyEtcd(), used(zookeeper, 2181), used(kafka, 9092)];
};
