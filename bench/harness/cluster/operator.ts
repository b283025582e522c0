import { randomUUID } from 'node:crypto';
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';

import { messageOf } from '#lib/model/message-of.ts';
import type { Ms } from '#lib/model/time.ts';

import type { Host, Hosts } from '../hosts.ts';
import { eventually } from '../wait.ts';

import { Monitor } from './monitor.ts';
import type { Secrets } from './secrets.ts';
import type { SecuredSystem } from './secured-system.ts';
import type { Member } from './system.ts';
import { GRACE_MS } from './write-judge.ts';
import type { Verdict, Write } from './write-judge.ts';

const WRITE_AGAIN_MS = 1000;
const SHUTDOWN_MS = 20_000;
const JUDGED_MS = 5000;
export const YEAR_MS = 365 * 86_400_000;

/** Runs a secured cluster and its Quorate, and records what a client and Quorate see meanwhile. */
export class Operator {
  readonly system: SecuredSystem;
  readonly secrets: Secrets;
  readonly writes: Write[] = [];
  readonly changes: Ms[] = [];
  /** One for each host; the last is a spare. */
  readonly all: readonly Member[];
  /** Those that belong to the cluster now. */
  members: readonly Member[];
  /** When the members' certificate expires. */
  certificateEnd: Ms = 0;
  readonly #running = new Set<Member>();
  readonly #hosts: Hosts;
  readonly #monitor: Monitor;
  #isOver = false;

  constructor(system: SecuredSystem, hosts: Hosts, secrets: Secrets, isBuilt: boolean) {
    this.system = system;
    this.#hosts = hosts;
    this.secrets = secrets;
    this.#monitor = new Monitor(path.join(secrets.folder, 'quorate'), isBuilt);
    this.all = hosts.all.map(({ address }, i) => ({
      name: `m${i + 1}`,
      address,
      folder: path.join(secrets.folder, `m${i + 1}`),
    }));
    this.members = this.all.slice(0, system.size);
  }

  /** Starts the cluster and its client, but not Quorate. */
  async begin(): Promise<void> {
    this.issue(YEAR_MS);
    for (const member of this.members) await this.start(member);
    await this.change(async () => this.system.join?.(this.members));
    const password = randomUUID();
    await this.change(async () => this.system.setPassword?.(password, this.members));
    await this.storePassword(password);
    void this.#keepWriting();
  }

  /** After a failure the client begins with the next member, as one with a list of servers does. */
  async #keepWriting(): Promise<void> {
    let failures = 0;
    while (!this.#isOver) {
      const from = Date.now();
      const running = [...this.#running];
      running.push(...running.splice(0, failures % running.length));
      try {
        if (running.length === 0) throw new Error('no member runs');
        await this.system.write(running);
        this.writes.push({ from, to: Date.now(), isAccepted: true });
      } catch (cause) {
        failures += 1;
        const error = messageOf(cause)
          .replace(/^Command failed.*|^\{.*|\s+/gm, ' ')
          .slice(-160);
        this.writes.push({ from, to: Date.now(), isAccepted: false, error });
      }
      await pause(WRITE_AGAIN_MS);
    }
  }

  running(): readonly Member[] {
    return [...this.#running];
  }

  get verdicts(): readonly Verdict[] {
    return this.#monitor.verdicts;
  }

  hostOf(member: Member): Host {
    const host = this.#hosts.all[this.all.indexOf(member)];
    if (host === undefined) throw new Error(`no host for ${member.name}`);
    return host;
  }

  /** The cluster in Quorate's configuration. */
  clusterKeys(): object {
    const { id, cluster, size } = this.system;
    return { name: id, system: id, ...cluster(this.all.slice(0, size)) };
  }

  /** Does something to the cluster, again and again until it succeeds. */
  async change(work: () => Promise<unknown>): Promise<void> {
    await eventually('the cluster takes a change', () =>
      work().then(
        () => true,
        (cause: unknown) => pause(WRITE_AGAIN_MS).then(() => Promise.reject(cause)),
      ),
    );
    this.changes.push(Date.now());
  }

  async start(member: Member): Promise<void> {
    mkdirSync(member.folder, { recursive: true });
    for (const command of await this.system.programs(member, this.members))
      this.hostOf(member).start(command, member.folder);
    this.#running.add(member);
    this.changes.push(Date.now());
  }

  async kill(member: Member): Promise<void> {
    this.changes.push(Date.now());
    this.#running.delete(member);
    await this.hostOf(member).signal('SIGKILL');
  }

  /** Stops a member as a service manager does: it gets some time to hand over. */
  async shutDown(member: Member): Promise<void> {
    this.#running.delete(member);
    const stopped = this.hostOf(member).signal('SIGTERM');
    await Promise.race([stopped, pause(SHUTDOWN_MS, null, { ref: false })]);
    await this.kill(member);
  }

  /** Starts members that were stopped. */
  async restart(members: readonly Member[]): Promise<void> {
    await this.system.beforeRestart?.(members, this.members);
    for (const member of members) await this.start(member);
  }

  /** The members, with the leader first if there is one. */
  leaderFirst(): Promise<readonly Member[]> {
    const { members, system } = this;
    return eventually('a leader', async () => {
      const leads = await Promise.all(members.map(async (member) => system.leads?.(member) ?? true));
      const leader = members[leads.indexOf(true)];
      return leader && [leader, ...members.filter((member) => member !== leader)];
    });
  }

  /** Makes all members use a new certificate. */
  async renew(validMs: Ms): Promise<void> {
    const { reloadCertificate } = this.system;
    this.issue(validMs);
    if (reloadCertificate !== undefined)
      return this.change(() => Promise.all(this.members.map(reloadCertificate)));
    for (const member of this.members) await this.kill(member);
    return this.restart(this.members);
  }

  /** That of Quorate's user. */
  password(): string {
    return readFileSync(this.secrets.passwordFile, 'utf8');
  }

  issue(validMs: Ms): void {
    this.certificateEnd = Date.now() + validMs;
    this.secrets.issue(
      this.all.map(({ address }) => address),
      validMs,
    );
  }

  /** Puts the password where Quorate reads it. */
  async storePassword(password: string): Promise<void> {
    writeFileSync(this.secrets.passwordFile, this.system.chosenPassword?.() ?? password);
    await this.#monitor.product?.change('POST /-/reload');
  }

  /** It gives Quorate no grace: its first verdicts must be true, too. */
  async restartQuorate(): Promise<void> {
    await this.#monitor.start({ clusters: [this.clusterKeys()] });
  }

  /** Waits until writes have had one outcome for so long that verdicts were judged. @returns whether they succeed */
  async settle(): Promise<boolean> {
    const from = Date.now();
    await eventually('writes have one outcome', () => {
      const last = this.writes.at(-1);
      const flip = this.writes.findLast(({ isAccepted }) => isAccepted !== last?.isAccepted)?.to ?? 0;
      return (
        (last?.from ?? 0) > Math.max(from, flip + GRACE_MS, (this.changes.at(-1) ?? 0) + GRACE_MS) + JUDGED_MS
      );
    });
    return this.writes.at(-1)?.isAccepted === true;
  }

  /** Waits until all members have started, and a write succeeds. */
  async awaitWrites(): Promise<void> {
    await this.system.awaitStarted?.([...this.#running]);
    const from = Date.now();
    await eventually('writes succeed', () =>
      this.writes.some((write) => write.isAccepted && write.from > from),
    );
  }

  /** Waits until writes succeed and Quorate says that all is well. @throws Error with what it says instead */
  async awaitHealthy(): Promise<void> {
    await this.awaitWrites();
    const from = Date.now();
    const isHealthy = (): boolean =>
      this.verdicts.some(({ at, level }) => at > from + JUDGED_MS && level === 'healthy');
    await eventually('it is shown as healthy', isHealthy, 90_000).catch(() => {
      throw new Error(`it stays at "${this.verdicts.at(-1)?.sentence}"`);
    });
  }

  /** Accepts the smaller cluster, if a member is missing. */
  async acceptSize(): Promise<void> {
    await this.#monitor.product
      ?.change(`POST /api/clusters/${this.system.id}/accept-size`)
      .catch(() => undefined);
  }

  async end(): Promise<void> {
    this.#isOver = true;
    await Promise.all([this.#monitor.stop(), this.#hosts.stop()]);
    rmSync(this.secrets.folder, { recursive: true, force: true, maxRetries: 5 });
  }
}
