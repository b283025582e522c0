import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';

import type { WebhookPayload } from '#lib/alerting/notify/payload.ts';
import { serveWebhook } from '#lib/engine/testdata/servers.ts';

import { createHosts } from '../harness/hosts.ts';
import type { Host, Hosts } from '../harness/hosts.ts';
import { freePort } from '../harness/ports.ts';
import { startProduct } from '../harness/product.ts';
import type { Product } from '../harness/product.ts';
import { eventually } from '../harness/wait.ts';
import { missingFor } from '../real/cluster.ts';
import type { Member } from '../real/system.ts';
import type { Write } from '../real/write-judge.ts';

import type { UsedSystem } from './systems.ts';

const WRITE_AGAIN_MS = 500;

/** Three hosts with a member of each system, a writing client for each system, Quorate and a pager. */
export class Site {
  readonly systems: readonly UsedSystem[];
  readonly writes: (Write & { readonly system: string })[] = [];
  readonly #folder = mkdtempSync(path.join(tmpdir(), 'quorate-maintenance-'));
  readonly #hosts: Hosts;
  readonly #pager: Awaited<ReturnType<typeof serveWebhook>>;
  readonly #port: number;
  #product: Product | null = null;
  #isOver = false;

  constructor(
    systemsIn: (folder: string) => UsedSystem[],
    hosts: Hosts,
    pager: Awaited<ReturnType<typeof serveWebhook>>,
    port: number,
  ) {
    this.systems = systemsIn(this.#folder);
    [this.#hosts, this.#pager, this.#port] = [hosts, pager, port];
  }

  static async create(systemsIn: (folder: string) => UsedSystem[]): Promise<Site> {
    return new Site(systemsIn, await createHosts(3), await serveWebhook(), await freePort());
  }

  get url(): string {
    return `http://127.0.0.1:${this.#port}`;
  }

  get hosts(): readonly Host[] {
    return this.#hosts.all;
  }

  /** What must be installed first. */
  get missing(): readonly string[] {
    return this.systems.flatMap(missingFor);
  }

  /** Each firing alert that the pager has received. */
  get paged(): string[] {
    return this.#pager.received
      .flatMap(({ body }) => (body as WebhookPayload).alerts)
      .filter(({ status }) => status === 'firing')
      .map(({ labels }) => `${labels.alertname} ${labels.node ?? labels.cluster ?? ''}`);
  }

  async begin(): Promise<void> {
    for (const host of this.hosts) await this.boot(host);
    for (const system of this.systems) void this.#keepWriting(system);
    await this.awaitWrites();
    await this.restartQuorate();
  }

  /** Waits until each client has made a new write. */
  async awaitWrites(): Promise<void> {
    const now = Date.now();
    for (const { id } of this.systems)
      await eventually(
        `${id} accepts a write`,
        () => this.writes.some(({ system, from, isAccepted }) => system === id && from > now && isAccepted),
        240_000,
      );
  }

  async boot(host: Host): Promise<void> {
    for (const system of this.systems) {
      const member = this.#memberOn(host, system);
      mkdirSync(member.folder, { recursive: true });
      for (const command of await system.programs(member, this.#membersOf(system)))
        host.start(command, member.folder);
    }
  }

  async kill(host: Host, system: UsedSystem): Promise<void> {
    const { folder } = this.#memberOn(host, system);
    await host.signal('SIGKILL', folder);
  }

  /** Kills it first, if it runs. */
  async restartQuorate(): Promise<void> {
    await this.#product?.stop('SIGKILL');
    const clusters = this.systems.map((system) => ({
      name: system.id,
      system: system.id,
      ...system.cluster(this.#membersOf(system)),
    }));
    const notify = {
      route: { receiver: 'pager', group_by: ['...'], group_wait: '1s', group_interval: '1s' },
      receivers: [{ name: 'pager', webhook_configs: [{ url: `http://${this.#pager.address}` }] }],
    };
    this.#product = await startProduct({
      port: this.#port,
      dataDir: path.join(this.#folder, 'quorate'),
      isConfigApart: true,
      config: JSON.stringify({ clusters, notify }),
    });
  }

  async get(address: string): Promise<unknown> {
    return this.#product?.get(address);
  }

  async end(): Promise<void> {
    this.#isOver = true;
    await Promise.all([this.#product?.stop(), this.#hosts.stop(), this.#pager.stop()]);
    rmSync(this.#folder, { recursive: true, force: true, maxRetries: 5 });
  }

  #memberOn(host: Host, { id }: UsedSystem): Member {
    const name = `${id.charAt(0)}${this.hosts.indexOf(host) + 1}`;
    return { name, address: host.address, folder: path.join(this.#folder, name) };
  }

  #membersOf(system: UsedSystem): Member[] {
    return this.hosts.map((host) => this.#memberOn(host, system));
  }

  async #keepWriting(system: UsedSystem): Promise<void> {
    while (!this.#isOver) {
      const from = Date.now();
      const isAccepted = await system.write(this.#membersOf(system)).then(
        () => true,
        () => false,
      );
      this.writes.push({ system: system.id, from, to: Date.now(), isAccepted });
      await pause(WRITE_AGAIN_MS);
    }
  }
}
