import { randomUUID } from 'node:crypto';
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';

import type { ClustersDto } from '#lib/status/schema.ts';
import type { Ms } from '#lib/model/time.ts';

import { eventually, startProduct } from '../../e2e/product.ts';
import type { Product } from '../../e2e/product.ts';

import type { Hosts } from './hosts.ts';
import { FROM_SOURCE } from './quorate.ts';
import type { Secrets } from './secrets.ts';
import type { SecuredSystem } from './secured-system.ts';
import type { Member } from './system.ts';
import { GRACE_MS } from './write-judge.ts';
import type { Verdict, Write } from './write-judge.ts';

const SAMPLE_MS = 500;
const WRITE_AGAIN_MS = 1000;
const JUDGED_MS = 5000;
export const YEAR_MS = 365 * 86_400_000;

/** Runs a secured cluster and its Quorate, and records what a client and Quorate see meanwhile. */
export class Operator {
  readonly system: SecuredSystem;
  readonly writes: Write[] = [];
  readonly verdicts: Verdict[] = [];
  readonly changes: Ms[] = [];
  /** One for each host; the last is a spare. */
  readonly all: readonly Member[];
  /** Those that belong to the cluster now. */
  members: readonly Member[];
  readonly #running = new Set<Member>();
  readonly #hosts: Hosts;
  readonly #secrets: Secrets;
  readonly #isBuilt: boolean;
  #product: Product | null = null;
  #isOver = false;

  constructor(system: SecuredSystem, hosts: Hosts, secrets: Secrets, isBuilt: boolean) {
    this.system = system;
    this.#hosts = hosts;
    this.#secrets = secrets;
    this.#isBuilt = isBuilt;
    this.all = hosts.all.map(({ address }, i) => ({
      name: `m${i + 1}`,
      address,
      folder: path.join(secrets.folder, `m${i + 1}`),
    }));
    this.members = this.all.slice(0, system.size);
  }

  async begin(): Promise<void> {
    this.issue(YEAR_MS);
    for (const member of this.members) await this.start(member);
    await this.change(async () => this.system.join?.(this.members));
    const password = randomUUID();
    await this.change(async () => this.system.setPassword?.(password, this.members));
    await this.storePassword(password);
    await this.restartQuorate();
    void this.#keepWriting();
    void this.#keepLooking();
  }

  async #keepWriting(): Promise<void> {
    while (!this.#isOver) {
      const from = Date.now();
      const isAccepted =
        this.#running.size > 0 &&
        (await this.system.write([...this.#running]).then(
          () => true,
          () => false,
        ));
      this.writes.push({ from, to: Date.now(), isAccepted });
      await pause(WRITE_AGAIN_MS);
    }
  }

  async #keepLooking(): Promise<void> {
    while (!this.#isOver) {
      const shown = await this.#product?.get<ClustersDto>('/api/clusters').catch(() => null);
      for (const { at, verdict, quorum } of shown?.clusters ?? [])
        this.verdicts.push({
          at: Date.parse(at),
          level: verdict.level,
          sentence: verdict.sentence.text,
          margin: quorum?.margin.pessimistic ?? null,
        });
      await pause(SAMPLE_MS);
    }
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
    const host = this.#hosts.all[this.all.indexOf(member)];
    for (const command of await this.system.programs(member, this.members))
      host?.start(command, member.folder);
    this.#running.add(member);
    this.changes.push(Date.now());
  }

  async kill(member: Member): Promise<void> {
    this.changes.push(Date.now());
    this.#running.delete(member);
    await this.#hosts.all[this.all.indexOf(member)]?.signal('SIGKILL');
  }

  issue(validMs: Ms): void {
    this.#secrets.issue(
      this.all.map(({ address }) => address),
      validMs,
    );
  }

  /** Puts the password where Quorate reads it. */
  async storePassword(password: string): Promise<void> {
    writeFileSync(this.#secrets.passwordFile, password);
    await this.#product?.change('POST /-/reload');
  }

  /** It gives Quorate no grace: its first verdicts must be true, too. */
  async restartQuorate(): Promise<void> {
    await this.#product?.stop();
    const { id, cluster, size } = this.system;
    this.#product = await startProduct({
      dataDir: path.join(this.#secrets.folder, 'quorate'),
      isConfigApart: true,
      config: JSON.stringify({ clusters: [{ name: id, system: id, ...cluster(this.all.slice(0, size)) }] }),
      ...(this.#isBuilt ? {} : { command: FROM_SOURCE }),
    });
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

  /** Waits until writes succeed and Quorate says that all is well. @throws Error with what it says instead */
  async awaitHealthy(): Promise<void> {
    await this.system.awaitStarted?.([...this.#running]);
    const from = Date.now();
    await eventually('writes succeed', () =>
      this.writes.some((write) => write.isAccepted && write.from > from),
    );
    const isHealthy = (): boolean =>
      this.verdicts.some(({ at, level }) => at > from + JUDGED_MS && level === 'healthy');
    await eventually('it is shown as healthy', isHealthy, 90_000).catch(() => {
      throw new Error(`it stays at "${this.verdicts.at(-1)?.sentence}"`);
    });
  }

  /** Accepts the smaller cluster, if a member is missing. */
  async acceptSize(): Promise<void> {
    await this.#product?.change(`POST /api/clusters/${this.system.id}/accept-size`).catch(() => undefined);
  }

  async end(): Promise<void> {
    this.#isOver = true;
    await Promise.all([this.#product?.stop(), this.#hosts.stop()]);
    rmSync(this.#secrets.folder, { recursive: true, force: true, maxRetries: 5 });
  }
}
