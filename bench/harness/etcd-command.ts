import type { Member } from './cluster/system.ts';

export const ETCD = '/usr/bin/etcd';

/** A member of etcd, with its data folder and the URLs for its clients and peers. */
export interface EtcdPlace {
  readonly name: string;
  readonly data: string;
  readonly client: string;
  readonly peer: string;
}

/** The place of a member that has a host of its own. */
export const etcdOn = ({ name, address, folder }: Member): EtcdPlace => ({
  name,
  data: `${folder}/data`,
  client: `http://${address}:2379`,
  peer: `http://${address}:2380`,
});

/** The flags that a start and a restore have in common. */
export const etcdIdentity = ({ name, data, peer }: EtcdPlace, all: readonly EtcdPlace[]): string[] => [
  `--name=${name}`,
  `--data-dir=${data}`,
  `--initial-advertise-peer-urls=${peer}`,
  `--initial-cluster=${all.map((each) => `${each.name}=${each.peer}`).join()}`,
];

/** The command of a member; by default of the only one. */
export const etcdCommand = (own: EtcdPlace, all: readonly EtcdPlace[] = [own], program = ETCD): string[] => [
  program,
  ...etcdIdentity(own, all),
  `--listen-client-urls=${own.client}`,
  `--advertise-client-urls=${own.client}`,
  `--listen-peer-urls=${own.peer}`,
];
