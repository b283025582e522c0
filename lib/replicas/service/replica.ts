import { createHmac, randomBytes, randomUUID, timingSafeEqual } from 'node:crypto';
import { deserialize, serialize } from 'node:v8';

import { z } from 'zod';

import { codeOf } from '#lib/model/code-of.ts';
import { messageOf } from '#lib/model/message-of.ts';
import { refusal } from '#lib/model/refusal.ts';
import type { Ms } from '#lib/model/time.ts';
import type { Trouble } from '#lib/model/trouble.ts';
import { repeat } from '#lib/runtime/clock.ts';
import { VERSION } from '#lib/runtime/installation.ts';
import type { Connector } from '#lib/runtime/network/connector.ts';
import { reportFailureOf } from '#lib/runtime/task-failures.ts';
import { Objects } from '#lib/storage/objects.ts';
import type { PostgresSettings } from '#lib/storage/postgres/settings.ts';
import type { StateChange } from '#lib/storage/state/state-store.ts';

import { createGateway } from '../api/gateway.ts';
import type { ReplicaDto } from '../api/schema.ts';
import { createFaultCheck, whyLeaderless } from '../fitness.ts';
import { createPeerClient, fingerprintOf } from '../network/peer-client.ts';
import type { OwnTls } from '../network/peer-client.ts';
import { createWriteRelay } from '../network/write-relay.ts';
import { createReachCheck, reachOf } from '../reach.ts';
import type { Reach } from '../reach.ts';
import { statementOf } from '../role.ts';
import { openLastRead } from '../storage/last-read.ts';
import type { LastRead, Member } from '../storage/last-read.ts';
import { openSharedDatabase } from '../storage/shared-database.ts';
import type { SharedDatabase } from '../storage/shared-database.ts';
import { createElection } from './election.ts';
import { createPeers } from './peers.ts';
import type { OtherReplica } from './peers.ts';
import { processMs, standingBy } from './permit.ts';
import type { Leftovers, Term } from './term.ts';
import { Terms } from './terms.ts';

export interface ReplicaOptions {
  readonly folder: string;
  readonly name: string;
  /** Where the other replicas reach this one. */
  readonly url: string;
  readonly postgres: PostgresSettings;
  /** Must succeed before the lease is first taken. */
  readonly assertUsable: () => Promise<void>;
  readonly connector: Connector;
  readonly ownTls: () => OwnTls | null;
  readonly troubles: () => readonly Trouble[];
}

/** What a replica needs of the engine. */
export interface ReplicaThreads {
  /** Stops the threads that have state, calls `between`, and starts them again. */
  restart(between: (left: Leftovers | null) => void): Promise<void>;
  /** Loads the code for a restart that may come soon. */
  prepare(): void;
  /** Whether they have read their state. */
  isLoaded(): Promise<boolean>;
  /** Why they can't alert; null: nothing is known. It doesn't wait for them. */
  fault(): string | null;
  /** The stage at which the canary is stuck; null: none. */
  stuckStage(): Promise<string | null>;
  /** Why the thread that reads the state has died after a time of `performance.now()`; null: it hasn't. */
  crashSince(since: Ms): string | null;
  reach(): Promise<Reach>;
  adopt(left: StateChange): Promise<void>;
  /** Called when objects or the term have changed. */
  onChange(): void;
}

const ASK_MS: Ms = 500;
const TERM_MS: Ms = 100;
const FOLLOW_MS: Ms = 2000;
const CALL_MS: Ms = 5000;
/** As long as `/-/healthy` allows for a start. */
const LOAD_MS: Ms = 120_000;
/** A database that went back in time lacks the record of sent messages, so for this long all say that they may repeat. */
const REPEATS_MS: Ms = 600_000;

/** Troubles that a standby doesn't pass on, since the leader finds them itself. Only the leader's clock can be confirmed. */
const SEEN_BY_LEADER: ReadonlySet<Trouble['kind']> = new Set([
  'database',
  'replica',
  'metrics-copies',
  'clock',
]);

const ROLE_TEXTS = {
  leader: 'this replica is the leader',
  interim: 'this replica finds no leader and can’t use the database, so it notifies from what it last read',
  standby: 'this replica is a standby',
};

/** One of the processes that share a database: see DESIGN.md. It runs in the main thread. */
export class Replica {
  readonly objects: Objects;
  readonly audit: SharedDatabase['audit'];
  readonly gateway: ReturnType<typeof createGateway>;
  readonly writeRelay: ReturnType<typeof createWriteRelay>;
  /** What other replicas may call, by name. */
  readonly calls = new Map<string, (body: unknown) => unknown>();
  readonly #id = randomUUID();
  readonly #options: ReplicaOptions;
  readonly #database: SharedDatabase;
  readonly #lastRead: LastRead;
  readonly #terms = new Terms();
  readonly #election: ReturnType<typeof createElection>;
  readonly #peers: ReturnType<typeof createPeers>;
  readonly #key: () => string;
  readonly #closed = new AbortController();
  #electing: Promise<void> = Promise.resolve();
  #isLoaded = false;
  #reach = reachOf([]);
  #stuckStage: string | null = null;
  /** By `performance.now()`. */
  #termSince: Ms = performance.now();
  #repeatsUntil: Ms = 0;
  #leaderlessSince: Ms | null = null;

  constructor(options: ReplicaOptions) {
    this.#options = options;
    this.#database = openSharedDatabase(
      options.postgres,
      () => this.#self(),
      () => this.term.fence,
      options.assertUsable,
      { folder: options.folder, objects: () => this.objects.stored() },
    );
    this.audit = this.#database.audit;
    this.#lastRead = openLastRead(options.folder);
    this.#election = createElection(this.#id, this.#database, () => this.#permit());
    this.objects = new Objects(options.folder, this.#lastRead.objects.get(), this.#database.objects.commit);
    const keys = this.objects.collection({ name: 'replica_key', schema: z.string(), idOf: () => 'key' });
    this.#key = () => this.objects.ensure(keys, () => randomBytes(32).toString('base64url'));
    const proofFor = (url: string): string => createHmac('sha256', this.#key()).update(url).digest('hex');
    this.#peers = createPeers(this.#self(), createPeerClient(options.connector, options.ownTls, proofFor));
    this.writeRelay = createWriteRelay(() => this.isLeading(), this.#peers.upstream);
    this.gateway = createGateway({
      isLeading: () => this.isLeading(),
      upstream: this.#peers.upstream,
      isProof: (header) =>
        /^[\da-f]{64}$/.test(header) &&
        timingSafeEqual(Buffer.from(header), Buffer.from(proofFor(options.url))),
      calls: this.calls,
    });
    this.calls.set('status', () => ({
      ...statementOf(this.#election.state(), processMs()),
      isLoaded: this.#isLoaded && this.#terms.has(this.#election.office()),
      reach: this.#reach,
      troubles:
        this.term.role === 'standby'
          ? options.troubles().filter(({ kind }) => !SEEN_BY_LEADER.has(kind))
          : [],
    }));
  }

  get term(): Term {
    return this.#terms.current;
  }

  /** The same on all replicas that have read the database. It is no secret. */
  databaseId(): string {
    return createHmac('sha256', this.#key()).update('database').digest('hex');
  }

  /** A digest that is the same on all replicas. Without their key, nobody can test guesses of a secret in the text. */
  digestOf(text: string): string {
    return createHmac('sha256', this.#key()).update('digest ').update(text).digest('base64url').slice(0, 16);
  }

  others(): OtherReplica[] {
    return this.#peers.others();
  }

  /** Whether it has the leader's part, with or without the database. */
  isLeading(): boolean {
    return this.term.role !== 'standby' && this.#election.state().role !== 'standby';
  }

  /** Whether this replica notifies now. */
  isActing(): boolean {
    return standingBy(this.term.permit) !== 'quiet';
  }

  /** Why it fails a check for lack of a leader; null: it doesn't. */
  whyLeaderless(check: 'ready' | 'healthy'): string | null {
    const now = performance.now();
    return whyLeaderless(check, now - (this.#leaderlessSince ?? now), this.#election.isLeaseRenewed());
  }

  /** Finds its first role, before any thread starts. It doesn't wait for a database that is away. @throws if that is unusable */
  async start(): Promise<void> {
    const failure = await this.#election.turn();
    if (failure !== null && codeOf(failure) !== 'unavailable' && codeOf(failure) !== 'deadline')
      throw failure;
    this.#electing = repeat(ASK_MS, this.#closed.signal, this.#election.turn);
    await this.#follow().catch(() => undefined); // the election reports it
    await this.#changeTerm(async (between) => between(null)).catch(() => undefined); // `run` tries again
    if (this.term.role === 'standby') console.info(ROLE_TEXTS.standby);
    this.#key();
    await this.objects.maintain();
  }

  /** Follows the election until the signal aborts. The lease is renewed until `close`. */
  run(threads: ReplicaThreads, signal: AbortSignal): void {
    // Only replicas can call it, and they could write the same rows to the database.
    this.calls.set('adopt', (body) => {
      if (!this.isActing()) throw refusal('not-ready', 'this replica doesn’t lead');
      return threads.adopt(deserialize(Buffer.from(z.string().parse(body), 'base64')));
    });
    const loop = (task: string, ms: Ms, work: () => Promise<void>): void =>
      void repeat(ms, signal, () => work().catch(reportFailureOf(task, {}, signal)));
    loop('asking the other replicas', ASK_MS, async () => {
      const askedAt = processMs();
      const peers = await this.#peers.ask(this.#lastRead.members.get());
      this.#election.step({ kind: 'peers', askedAt, peers });
      this.#peers.review(this.#election.state().hasDatabase, this.isActing());
      const isLed = this.isActing() || this.#peers.upstream() !== null;
      this.#leaderlessSince = isLed ? null : (this.#leaderlessSince ?? performance.now());
      if (!this.isActing() && peers.every(({ isSole, isFaulty }) => !isSole || isFaulty)) threads.prepare();
    });
    loop('changing the role of this replica', TERM_MS, async () => {
      if (this.#terms.has(this.#election.office())) return;
      this.#election.step({ kind: 'unloaded' });
      await this.#changeTerm(threads.restart);
      threads.onChange();
    });
    loop('handing over the state of this replica', ASK_MS, () => this.#checkThreads(threads));
    const isFaultLasting = createFaultCheck();
    loop('checking this replica', ASK_MS, async () => {
      const fault = threads.fault() ?? this.#whyStuck();
      this.#election.step({ kind: 'checked', isFaulty: fault !== null });
      const { role, hasDatabase } = this.#election.state();
      const hasSuccessor = this.#peers.successors(hasDatabase).length > 0;
      if (isFaultLasting(role !== 'standby' && fault !== null, hasSuccessor, processMs()))
        this.#yield(String(fault));
    });
    const shouldYield = createReachCheck();
    loop('comparing the scrapes of the replicas', FOLLOW_MS, async () => {
      this.#reach = await threads.reach().catch(() => reachOf([]));
      this.#stuckStage = await threads.stuckStage().catch(() => null);
      const standbys =
        this.isActing() && processMs() < this.#election.state().soleUntil
          ? this.#peers.successors(true).map(({ reach }) => reach)
          : [];
      if (shouldYield(this.#reach, standbys, processMs()))
        this.#yield('most of its scrapes fail, unlike those of a standby');
    });
    loop('reading the shared objects', FOLLOW_MS, async () => {
      if (await this.#follow()) threads.onChange();
    });
  }

  /** Calls one of the leader's `calls`. @throws Error if it doesn't answer, and with the code `not-ready` if there is none */
  async callLeader(name: string, body: unknown): Promise<unknown> {
    const leader = this.#peers.upstream();
    if (leader === null) throw refusal('not-ready', 'no leader answers');
    return leader.client.call(leader.to, name, body, CALL_MS);
  }

  /** As the leader sees them, itself first. */
  list(): ReplicaDto[] {
    const { name, url, version } = this.#self();
    return [
      {
        name,
        url,
        version,
        role: 'leader',
        state: this.#election.state().hasDatabase ? 'ok' : 'no-database',
      },
      ...this.#peers
        .list()
        .map(({ id: _id, certificate: _certificate, ...peer }) => ({ ...peer, role: 'standby' as const })),
    ];
  }

  /** Forgets the silent replicas of a name. @returns whether there was one */
  async remove(name: string): Promise<boolean> {
    const gone = this.#peers.list().filter((peer) => peer.name === name && peer.state === 'silent');
    for (const member of gone) await this.#database.remove(member);
    await this.#follow();
    await this.#peers.ask(this.#lastRead.members.get());
    return gone.length > 0;
  }

  /** Releases the lease, so that a standby takes over at once. The threads must have stopped. */
  async close(): Promise<void> {
    this.#closed.abort();
    await this.#electing;
    this.#election.step({ kind: 'denied' });
    await this.#database.close();
  }

  #self(): Member {
    const { name, url, ownTls } = this.#options;
    return { id: this.#id, name, url, version: VERSION, certificate: fingerprintOf(ownTls()) };
  }

  #yield(reason: string): void {
    console.warn(`this replica gives up the lead: ${reason}`);
    this.#election.stepDown();
  }

  /** Why threads whose event loops run can't alert; null: they can. */
  #whyStuck(): string | null {
    if (!this.#isLoaded)
      return performance.now() - this.#termSince > LOAD_MS ? 'its threads haven’t read their state' : null;
    const stage = this.#stuckStage;
    return stage === null || stage === 'store' ? null : `its canary is stuck at the stage "${stage}"`;
  }

  /** Reads the objects for a term as leader. The second attempt is for a connection that has gone stale. */
  #loadObjects(): ReturnType<SharedDatabase['objects']['load']> {
    const { objects } = this.#database;
    return objects
      .load()
      .catch(() => objects.load())
      .catch((cause: unknown) => {
        this.#election.cannotRead(messageOf(cause));
        throw cause;
      });
  }

  #permit(): void {
    const state = this.#election.state();
    const mayRepeat = performance.now() < this.#repeatsUntil;
    this.#terms.permit(this.#election.office(), mayRepeat ? { ...state, soleUntil: 0 } : state);
  }

  /** Reads the other replicas and the objects. @returns whether objects in use have changed */
  async #follow(): Promise<boolean> {
    if (!this.#election.state().hasDatabase) return false;
    this.#lastRead.members.set(await this.#database.meet());
    const { term } = this;
    const rows = term.role === 'leader' ? this.objects.stored() : await this.#database.objects.load();
    this.#lastRead.objects.set(rows);
    return term.role === 'standby' && term === this.term && this.objects.reload(rows);
  }

  async #changeTerm(restart: ReplicaThreads['restart']): Promise<void> {
    const office = this.#election.office();
    if (this.#terms.has(office)) return;
    // Read under the lease, so no other replica changes them any more.
    const rows = office.role === 'leader' ? await this.#loadObjects() : null;
    await restart((left) => {
      if (rows !== null && this.#terms.continuesIn(office)) this.objects.rewrite(rows);
      else if (rows !== null) this.objects.reload(rows);
      this.#terms.begin(office, left, this.#election.ledUntil());
      if (rows !== null && this.#database.reportRollback(() => this.#terms.dropAlerts()))
        this.#repeatsUntil = performance.now() + REPEATS_MS;
      this.#isLoaded = false;
      this.#termSince = performance.now();
      this.#permit();
    });
    console.info(ROLE_TEXTS[office.role]);
  }

  /** A leader whose threads can't read the database would notify nobody. */
  async #checkThreads(threads: ReplicaThreads): Promise<void> {
    const { term } = this;
    if (!this.#isLoaded || !this.#election.state().hasDatabase) {
      const isLoaded = await threads.isLoaded();
      if (term !== this.term) return;
      this.#isLoaded = isLoaded;
      if (isLoaded) this.#terms.loaded();
      else this.#election.step({ kind: 'unloaded' });
      const crash = isLoaded || term.role !== 'leader' ? null : threads.crashSince(this.#termSince);
      if (crash !== null && this.#terms.has(this.#election.office())) this.#election.cannotRead(crash);
    }
    await this.#terms.handOver((change) =>
      term.role === 'standby'
        ? this.callLeader('adopt', serialize(change).toString('base64'))
        : threads.adopt(change),
    );
  }
}
