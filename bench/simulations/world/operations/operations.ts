import type { Random } from '#bench/harness/random.ts';
import type { Ms } from '#lib/model/time.ts';

import type { Server, Site } from './site.ts';

/** Changes a working cluster of at least three, and leaves it as one. Yields how long to wait after each step. */
type Operation = (site: Site, random: Random, acceptSize: () => void) => Generator<Ms>;

/** Long enough for the monitor to be judged. */
export const STEP_MS: Ms = 13_000;

/** Often the first one, which may be the seed. */
const pick = ({ main, servers }: Site, random: Random): Server =>
  (random.chance(0.5) ? servers.find((server) => main.running.includes(server)) : undefined) ??
  random.pick(main.running);

function* join(site: Site, server: Server): Generator<Ms> {
  site.main.add(server, site.newId());
  yield STEP_MS;
  server.start();
  site.missing = Math.max(0, site.missing - 1);
  yield STEP_MS;
}

function* lose(site: Site, server: Server): Generator<Ms> {
  server.stop();
  yield STEP_MS;
  site.main.remove(server);
  site.missing += 1;
  yield STEP_MS;
}

function* refill(site: Site): Generator<Ms> {
  while (site.main.entries.length < 3 || site.missing > 0) yield* join(site, site.newServer());
}

function* secede(site: Site, server: Server, start: () => void): Generator<Ms> {
  server.stop();
  yield 1000;
  start();
  yield STEP_MS;
  yield* lose(site, server);
  yield* join(site, server);
}

export const OPERATIONS: Readonly<Record<string, Operation>> = {
  *'rolling-restart'({ main }) {
    for (const server of main.running.toReversed()) {
      server.stop();
      yield 3000;
      server.start();
      yield STEP_MS;
    }
  },
  *replace(site, random) {
    const server = pick(site, random);
    yield* lose(site, server);
    yield* join(site, random.chance(0.7) ? server : site.newServer());
  },
  *'add-then-remove'(site, random) {
    yield* join(site, site.newServer());
    const server = pick(site, random);
    server.stop();
    yield STEP_MS;
    yield* join(site, site.newServer());
    site.main.remove(server);
    yield STEP_MS;
  },
  *shrink(site, random) {
    const server = pick(site, random);
    site.main.remove(server);
    server.stop();
    yield STEP_MS;
    yield* refill(site);
  },
  *autopilot(site, random, acceptSize) {
    while (site.main.entries.length > 2) yield* lose(site, pick(site, random));
    acceptSize();
    site.missing = 0;
    yield STEP_MS;
    yield* refill(site);
  },
  *'never-started'(site) {
    const server = site.newServer();
    site.main.add(server, site.newId());
    yield STEP_MS;
    site.main.remove(server);
    yield STEP_MS;
  },
  *restore(site) {
    const servers = site.main.running;
    for (const server of servers) server.stop();
    yield STEP_MS;
    site.main = site.found(servers);
    site.rebuilds += 1;
    yield STEP_MS;
  },
  *'forced-recovery'(site, random) {
    const [survivor, servers] = [pick(site, random), site.main.running];
    for (const server of servers) server.stop();
    yield STEP_MS;
    site.main = site.force(survivor);
    site.missing = servers.length - 1;
    yield STEP_MS;
    yield* refill(site);
  },
  *'forced-split'(site, random) {
    const server = pick(site, random);
    yield* secede(site, server, () => site.force(server));
  },
  *'lost-data'(site, random) {
    const server = pick(site, random);
    yield* secede(site, server, () => site.found([server]));
  },
};
