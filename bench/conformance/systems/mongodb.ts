import { mkdir } from 'node:fs/promises';

import { eventually } from '../../harness/wait.ts';
import { run, WRITE_MS } from '../../real/secured-system.ts';
import type { Secured } from '../../real/secured-system.ts';
import type { Member } from '../../real/system.ts';
import { MONGOD, system } from '../../systems/mongodb.ts';

const MAX_CONNECTIONS = 100;

const CLIENT = `import json, sys, pymongo
from bson.json_util import dumps
reply = pymongo.MongoClient(sys.argv[1]).get_database().command(json.loads(sys.argv[2]))
if 'writeErrors' in reply or 'writeConcernError' in reply: sys.exit(dumps(reply))
print(dumps(reply))`;

const send = (url: string, command: object, timeoutMs?: number): Promise<string> =>
  run(['/usr/bin/python3', '-c', CLIENT, url, JSON.stringify(command)], timeoutMs);

/** Runs a command on one member. @returns the reply as JSON */
export const admin = ({ address }: Member, command: object): Promise<string> =>
  send(`mongodb://${address}/admin`, command);

const urlOf = (all: readonly Member[], database: string): string =>
  `mongodb://${all.map(({ address }) => address).join()}/${database}?replicaSet=q`;

/** A replica set without TLS. Quorate logs in; PyMongo writes with the default write concern. */
export const secured: Secured = ({ passwordFile }) => ({
  id: 'mongodb',
  needs: { ...system.needs, '/usr/lib/python3/dist-packages/pymongo': 'python3-pymongo' },
  version: system.version,
  size: 3,
  programs: async ({ address, folder }) => {
    await mkdir(`${folder}/data`, { recursive: true });
    const options = `--replSet=q --dbpath=data --bind_ip=${address} --nounixsocket --wiredTigerCacheSizeGB=0.25`;
    return [[MONGOD, `--maxConns=${MAX_CONNECTIONS}`, ...options.split(' ')]];
  },
  join: async (all) => {
    await system.join?.(all);
    // The first election would otherwise take ten seconds.
    for (const first of all.slice(0, 1))
      await eventually('a primary', () => admin(first, { replSetStepUp: 1 }), 30_000, 500);
  },
  cluster: ([seed]) => ({
    seeds: [`${seed?.address}:27017`],
    basic_auth: { username: 'quorate', password_file: passwordFile },
  }),
  write: (running) => send(urlOf(running, 'shop'), { insert: 'orders', documents: [{}] }, WRITE_MS),
  setPassword: (pwd, all) =>
    send(urlOf(all, 'admin'), {
      createUser: 'quorate',
      pwd,
      roles: ['clusterMonitor', { role: 'readWrite', db: 'quorate' }],
    }),
  clientPort: 27_017,
  replicationPort: 27_017,
  leads: async (member) => (await admin(member, { hello: 1 })).includes('"isWritablePrimary": true'),
  writeCheck: async () => ({}),
});
