import { execFile } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { request as plainRequest } from 'node:http';
import { Agent, request as tlsRequest } from 'node:https';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { promisify } from 'node:util';

import { ETCD, etcdCommand } from './etcd-command.ts';
import type { EtcdPlace } from './etcd-command.ts';
import { startProgram } from './program.ts';
import type { Program } from './program.ts';
import { freePort } from './ports.ts';
import { startRelay } from './relay.ts';

/** Why real etcd can't run here, or null if it can. */
export const noEtcd = existsSync(ETCD) ? null : `${ETCD} is not there: apt-get install etcd-server`;

const exec = promisify(execFile);

export interface Certificates {
  readonly ca: string;
  readonly cert: string;
  readonly key: string;
}

/** Creates a test CA and a certificate for 127.0.0.1 that is valid for servers and clients. */
export const makeCertificates = async (folder: string): Promise<Certificates> => {
  const file = (name: string): string => path.join(folder, name);
  await writeFile(file('ext.cnf'), 'subjectAltName=IP:127.0.0.1\nextendedKeyUsage=serverAuth,clientAuth\n');
  const ssl = (command: string) => exec('openssl', command.split(' '), { cwd: folder });
  const key = '-newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes';
  await ssl(`req -x509 ${key} -keyout ca.key -out ca.pem -days 2 -subj /CN=test`);
  await ssl(`req ${key} -keyout own.key -out own.csr -subj /CN=quorate`);
  await ssl(
    'x509 -req -in own.csr -CA ca.pem -CAkey ca.key -CAcreateserial -out own.pem -days 2 -extfile ext.cnf',
  );
  return { ca: file('ca.pem'), cert: file('own.pem'), key: file('own.key') };
};

/** The leader and term that a member reports. */
export interface OwnStatement {
  readonly leader: string | null;
  readonly term: number;
}

export interface EtcdMember {
  readonly name: string;
  readonly address: string;
  process: Program;
}

/** A member that was added to the cluster but hasn't started yet. */
export interface Joining {
  readonly id: string;
  begin(): void;
}

export interface EtcdCluster {
  readonly members: readonly EtcdMember[];
  readonly certificates: Certificates | null;
  /** Posts a JSON body, by default an empty object. Null if there is no response or its status isn't 200. */
  post(member: EtcdMember, route: string, body?: object): Promise<unknown>;
  /** The leader, by name, and term that the member reports. Null if it doesn't respond. */
  statement(member: EtcdMember): Promise<OwnStatement | null>;
  kill(name: string): void;
  freeze(name: string): void;
  thaw(name: string): void;
  restart(name: string): void;
  /** Cuts a member off from its peers. It needs `isRelayed`. */
  isolate(name: string): void;
  /** Adds a learner `n4` that isn't running yet. Null if the members reject it for now. */
  announce(): Promise<Joining | null>;
  stop(): Promise<void>;
}

const ANSWER_MS = 1000;

const asObject = (value: unknown): Record<string, unknown> =>
  typeof value === 'object' && value !== null ? { ...value } : {};

const flags = (values: Readonly<Record<string, string>>): string[] =>
  Object.entries(values).map(([name, value]) => `--${name}=${value}`);

/** Starts real etcd processes, one for each name, each with its own folder and free loopback ports. */
export const startEtcd = async (
  options: { readonly tls?: boolean; readonly names?: readonly string[]; readonly isRelayed?: boolean } = {},
): Promise<EtcdCluster> => {
  const { names: first = ['n1', 'n2', 'n3'] } = options;
  const size = first.length;
  const folder = await mkdtemp(path.join(tmpdir(), 'quorate-etcd-'));
  const certificates = options.tls === true ? await makeCertificates(folder) : null;
  const scheme = certificates === null ? 'http' : 'https';
  const ports = await Promise.all(Array.from({ length: 2 * (size + 1) }, () => freePort()));
  const names = [...first, 'n4']; // the last one may join later
  const peerOf = (i: number): string => `http://127.0.0.1:${ports[i + names.length]}`;
  const placeOf = (name: string, i: number): EtcdPlace => ({
    name,
    data: path.join(folder, name),
    client: `${scheme}://127.0.0.1:${ports[i]}`,
    peer: peerOf(i),
  });
  const relays = await Promise.all(
    (options.isRelayed === true ? ports.slice(names.length) : []).map(async (advertised) => {
      const port = await freePort();
      return { ...(await startRelay(advertised, port)), url: `http://127.0.0.1:${port}` };
    }),
  );
  const spawnMember = (name: string, i: number): Program =>
    startProgram([
      ...etcdCommand(placeOf(name, i), names.slice(0, Math.max(size, i + 1)).map(placeOf)),
      ...flags({
        'listen-peer-urls': relays[i]?.url ?? peerOf(i),
        logger: 'zap',
        'log-level': 'error',
        'initial-cluster-state': i < size ? 'new' : 'existing',
        'initial-cluster-token': folder,
        'heartbeat-interval': '100',
        'election-timeout': '1000',
        'pre-vote': 'true',
        'enable-v2': 'true',
        ...(certificates === null
          ? {}
          : {
              'cert-file': certificates.cert,
              'key-file': certificates.key,
              'client-cert-auth': 'true',
              'trusted-ca-file': certificates.ca,
            }),
      }),
    ]);
  const startMember = (name: string, i: number): EtcdMember => ({
    name,
    address: `127.0.0.1:${ports[i]}`,
    process: spawnMember(name, i),
  });
  const members = names.slice(0, size).map(startMember);
  const agent =
    certificates === null
      ? null
      : new Agent({
          ca: readFileSync(certificates.ca),
          cert: readFileSync(certificates.cert),
          key: readFileSync(certificates.key),
        });

  const post = (member: EtcdMember, route: string, body: object = {}): Promise<unknown> =>
    new Promise((resolve) => {
      const [hostname, port] = member.address.split(':');
      const options = { hostname, port, path: route, method: 'POST', timeout: ANSWER_MS };
      const request = agent === null ? plainRequest(options) : tlsRequest({ ...options, agent });
      request.once('timeout', () => request.destroy());
      request.once('error', () => resolve(null));
      request.once('close', () => resolve(null));
      request.once('response', (response) => {
        let text = '';
        response.on('data', (chunk: Buffer) => (text += chunk.toString()));
        response.once('end', () => resolve(response.statusCode === 200 ? JSON.parse(text) : null));
      });
      request.end(JSON.stringify(body));
    });
  /** Member names by ID, learned from responses. */
  const ids = new Map<string, string>();
  const statement = async (member: EtcdMember): Promise<OwnStatement | null> => {
    const answer = await post(member, '/v3/maintenance/status');
    if (answer === null) return null;
    const { header, leader, raftTerm } = asObject(answer);
    ids.set(String(asObject(header).member_id), member.name);
    const known = leader === undefined ? null : (ids.get(String(leader)) ?? null);
    return { leader: known, term: Number(raftTerm) };
  };
  const memberOf = (name: string): EtcdMember => {
    const found = members.find((member) => member.name === name);
    if (found === undefined) throw new Error(`no member is called ${name}`);
    return found;
  };

  const announce = async (): Promise<Joining | null> => {
    const [first] = members;
    const options = { peerURLs: [peerOf(size)], isLearner: true };
    const answer = first === undefined ? null : await post(first, '/v3/cluster/member/add', options);
    if (answer === null) return null;
    return {
      id: String(asObject(asObject(answer).member).ID),
      begin: () => void members.push(startMember('n4', size)),
    };
  };

  return {
    members,
    certificates,
    announce,
    post,
    statement,
    kill: (name) => memberOf(name).process.signal('SIGKILL'),
    freeze: (name) => memberOf(name).process.signal('SIGSTOP'),
    thaw: (name) => memberOf(name).process.signal('SIGCONT'),
    restart: (name) => {
      memberOf(name).process = spawnMember(name, names.indexOf(name));
    },
    isolate: (name) => {
      // Requests between members name the peer URLs of both.
      for (const relay of relays) relay.block(new URL(peerOf(names.indexOf(name))).host);
    },
    stop: async () => {
      for (const relay of relays) relay.stop();
      agent?.destroy();
      await Promise.all(members.map((member) => member.process.stop()));
      await rm(folder, { recursive: true, force: true, maxRetries: 5 });
    },
  };
};
