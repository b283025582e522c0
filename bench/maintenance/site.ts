import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';

import type { WebhookPayload } from '#lib/alerting/notify/payload.ts';
import { serveWebhook } from '#lib/engine/testdata/servers.ts';

import { eventually, freePort, startProduct } from '../../e2e/product.ts';
import type { Product } from '../../e2e/product.ts';
import { missingFor } from '../real/cluster.ts';
import { createHosts } from '../real/hosts.ts';
import type { Host, Hosts } from '../real/hosts.ts';
import { YEAR_MS } from '../real/operator.ts';
import { FROM_SOURCE } from '../real/quorate.ts';
import { createSecrets } from '../real/secrets.ts';
import type { Secured, SecuredSystem } from '../real/secured-system.ts';
import type { Member } from '../real/system.ts';
import type { Write } from '../real/write-judge.ts';

const PASSWORD = 'of-the-proof';
const WRITE_AGAIN_MS = 1000;

const insist = (what: string, work: () => Promise<unknown> | undefined): Promise<boolean> =>
  eventually(
    what,
    async () => {
      await pause(WRITE_AGAIN_MS);
      await work();
      return true;
    },
    300_000,
  );

/** Three hosts with a member of each secured system, a writing client for each system, Quorate and a pager. */
export class Site {
  readonly systems: readonly SecuredSystem[];
  readonly writes: (Write & { readonly system: string })[] = [];
  readonly #secrets = createSecrets();
  readonly #hosts: Hosts;
  readonly #pager: Awaited<ReturnType<typeof serveWebhook>>;
  readonly #port: number;
  /** By their folders. */
  readonly #running = new Set<string>();
  #product: Product | null = null;
  #isOver = false;

  constructor(
    secured: readonly Secured[],
    hosts: Hosts,
    pager: Awaited<ReturnType<typeof serveWebhook>>,
    port: number,
  ) {
    this.systems = secured.map((create) => create(this.#secrets));
    [this.#hosts, this.#pager, this.#port] = [hosts, pager, port];
  }

  static async create(secured: readonly Secured[]): Promise<Site> {
    return new Site(secured, await createHosts(3), await serveWebhook(), await freePort());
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
    this.#secrets.issue(
      this.hosts.map(({ address }) => address),
      YEAR_MS,
    );
    writeFileSync(this.#secrets.passwordFile, PASSWORD);
    for (const system of this.systems) {
      const members = this.#membersOf(system);
      for (const host of this.hosts) await this.boot(host, [system]);
      await insist(`${system.id} forms`, () => system.join?.(members));
      await insist(`${system.id} has our user`, () => system.setPassword?.(PASSWORD, members));
      await insist(`${system.id} accepts writes`, () => system.write(members));
    }
    await this.restartQuorate();
    for (const system of this.systems) void this.#keepWriting(system);
  }

  async boot(host: Host, systems = this.systems): Promise<void> {
    for (const system of systems) {
      const member = this.#memberOn(host, system);
      mkdirSync(member.folder, { recursive: true });
      for (const command of await system.programs(member, this.#membersOf(system)))
        host.start(command, member.folder);
      this.#running.add(member.folder);
    }
  }

  async shutDown(host: Host): Promise<void> {
    for (const system of this.systems) this.#running.delete(this.#memberOn(host, system).folder);
    await host.signal('SIGTERM');
  }

  async kill(host: Host, system: SecuredSystem): Promise<void> {
    const { folder } = this.#memberOn(host, system);
    this.#running.delete(folder);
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
      command: FROM_SOURCE,
      port: this.#port,
      dataDir: path.join(this.#secrets.folder, 'quorate'),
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
    rmSync(this.#secrets.folder, { recursive: true, force: true, maxRetries: 5 });
  }

  #memberOn(host: Host, { id }: SecuredSystem): Member {
    const name = `${id.charAt(0)}${this.hosts.indexOf(host) + 1}`;
    return { name, address: host.address, folder: path.join(this.#secrets.folder, name) };
  }

  #membersOf(system: SecuredSystem): Member[] {
    return this.hosts.map((host) => this.#memberOn(host, system));
  }

  async #keepWriting(system: SecuredSystem): Promise<void> {
    while (!this.#isOver) {
      const from = Date.now();
      const running = this.#membersOf(system).filter(({ folder }) => this.#running.has(folder));
      const isAccepted = await system.write(running).then(
        () => true,
        () => false,
      );
      this.writes.push({ system: system.id, from, to: Date.now(), isAccepted });
      await pause(WRITE_AGAIN_MS);
    }
  }
}
