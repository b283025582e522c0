import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { mkdir, mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';

import { createHosts } from '../hosts.ts';
import type { Host } from '../hosts.ts';
import type { Member, RealSystem } from './system.ts';

/** A running cluster of a real system. */
export interface RealCluster {
  readonly system: RealSystem;
  readonly members: readonly Member[];
  kill(name: string): Promise<void>;
  restart(name: string): Promise<void>;
  freeze(name: string): Promise<void>;
  thaw(name: string): Promise<void>;
  /** Cuts a member off from the others, but not from Quorate. Null: that isn't possible here. */
  readonly isolate: ((name: string) => void) | null;
  reconnect(): void;
  stop(): Promise<void>;
}

/** Debian packages that a system needs here. */
export const missingFor = ({ needs }: Pick<RealSystem, 'needs'>): readonly string[] => [
  ...new Set(Object.entries(needs).flatMap(([file, name]) => (existsSync(file) ? [] : name))),
];

export const versionOf = ({ version: [program = '', ...args] }: Pick<RealSystem, 'version'>): string => {
  const output = execFileSync(program, args, { encoding: 'utf8', stdio: ['ignore', 'pipe', 'pipe'] });
  return /\d+(?:\.\d+)+/.exec(output)?.[0] ?? output.trim();
};

/** Starts a real system, each member on its own host. */
export const startCluster = async (system: RealSystem): Promise<RealCluster> => {
  const root = await mkdtemp(path.join(tmpdir(), `quorate-${system.id}-`));
  const hosts = await createHosts(system.members.length);
  const hostOf = new Map<string, Host>();
  const members = system.members.map((name, i): Member => {
    const host = hosts.all[i];
    if (host === undefined) throw new Error(`no host for ${name}`);
    hostOf.set(name, host);
    return { name, address: host.address, folder: path.join(root, name) };
  });
  const at = (name: string): Host => {
    const host = hostOf.get(name);
    if (host === undefined) throw new Error(`no member is called ${name}`);
    return host;
  };
  const restart = async (name: string): Promise<void> => {
    const member = members.find((each) => each.name === name);
    if (member === undefined) return;
    for (const command of await system.programs(member, members)) at(name).start(command, member.folder);
  };
  const stop = async (): Promise<void> => {
    await hosts.stop();
    await rm(root, { recursive: true, force: true, maxRetries: 5 });
  };
  try {
    for (const { folder } of members) await mkdir(folder);
    for (const { name } of members) await restart(name);
    await system.join?.(members);
  } catch (cause) {
    await stop();
    throw cause;
  }
  const { isolate } = hosts;
  return {
    system,
    members,
    restart,
    kill: (name) => at(name).signal('SIGKILL'),
    freeze: (name) => at(name).signal('SIGSTOP'),
    thaw: (name) => at(name).signal('SIGCONT'),
    isolate: isolate === null ? null : (name) => isolate(at(name)),
    reconnect: hosts.reconnect,
    stop,
  };
};
