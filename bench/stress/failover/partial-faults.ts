import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { setTimeout as pause } from 'node:timers/promises';
import { promisify } from 'node:util';

import { freePort } from '#bench/harness/ports.ts';
import { eventually } from '#bench/harness/wait.ts';

import type { Fault, Replica } from './faults.ts';
import type { World } from './world.ts';

const run = promisify(execFile);

const dump = async ({ databaseUrl }: World): Promise<string> =>
  (
    await run('pg_dump', ['--clean', '--if-exists', '--schema=quorate', databaseUrl()], {
      maxBuffer: Infinity,
    })
  ).stdout;

/** Feeds the beginning of a dump to `psql`. @returns what feeds it the rest */
const beginRestore = async (
  { databaseUrl }: World,
  sql: string,
  upTo: number,
): Promise<() => Promise<void>> => {
  const done = run('psql', ['--no-psqlrc', '--quiet', databaseUrl()]);
  let output = '';
  done.child.stdout?.on('data', (text: string) => (output += text));
  done.child.stdin?.write(`${sql.slice(0, upTo)}select 'paused';\n`);
  await eventually('the pause', () => output.includes('paused'));
  return async () => {
    done.child.stdin?.end(sql.slice(upTo));
    const { stderr } = await done;
    if (stderr !== '') console.error(`the restore says: ${stderr}`);
  };
};

/** A web server on a host of its own, which the given replicas probe. The leader comes first. */
const startTarget = async (world: World, part: string, replicas: readonly Replica[]) => {
  const port = await freePort();
  const start = async () => {
    const code = `http.createServer((_, response) => response.end()).listen(${port}, '${world.hosts.mortal}', console.log); process.stdin.resume().on('end', () => process.exit())`;
    const started = spawn(process.execPath, ['-e', code]);
    await once(started.stdout, 'data');
    return started;
  };
  world.mortals.set(`${world.hosts.mortal}:${port}`, part);
  let child = await start();
  const job = `{ name: ${part}, interval: 1s, pull: { path: / }, static_configs: [{ targets: ['${world.hosts.mortal}:${port}'] }] }`;
  for (const replica of replicas) replica.configure(job);
  await eventually('the target', async () =>
    (await (await replicas[0]?.ask('/api/nodes'))?.text())?.includes(part),
  );
  await pause(4000);
  return {
    kill: (): void => {
      world.broken.set(part, true);
      child.kill('SIGKILL');
    },
    /** Lets it recover, and removes it. */
    revive: async (): Promise<void> => {
      world.broken.set(part, false);
      child = await start();
      await world.arrival(part, 'resolved');
      for (const replica of replicas) replica.configure();
      await pause(3000);
      child.kill();
    },
  };
};

const hang = (thread: string): Fault => ({
  name: `thread ${thread} hung`,
  mustPageMeanwhile: true,
  cause: async ({ query }, leader, { standby }) => {
    leader.ask(`/-/stall?thread=${thread}&ms=60000`, 'POST').catch(() => undefined); // it never answers
    await pause(500);
    return () =>
      eventually(
        'the leader yields',
        async () => (await query('select name from quorate.lease'))[0]?.name === standby.name,
        10_000,
        200,
      );
  },
});

const pausedRestore = (name: string, isLeaderKilled: boolean): Fault => ({
  name,
  mustPageMeanwhile: true,
  lastsMs: 20_000,
  cause: async (world, leader) => {
    const sql = await dump(world);
    const finish = await beginRestore(world, sql, sql.indexOf('COPY quorate.event '));
    await pause(3000);
    if (isLeaderKilled) leader.process.kill('SIGKILL');
    return async () => {
      await finish();
      if (isLeaderKilled) leader.process = leader.start();
    };
  },
});

/** Faults in which a neighbour half works, or more than the leader is lost. */
export const PARTIAL_FAULTS: readonly Fault[] = [
  {
    name: 'commits wait',
    mustPageMeanwhile: true,
    lastsMs: 60_000,
    cause: async ({ query }) => {
      const waitFor = async (standby: string): Promise<void> => {
        await query(`alter system set synchronous_standby_names = '${standby}'`);
        await query('select pg_reload_conf()');
      };
      await waitFor('missing');
      return () => waitFor('');
    },
  },
  pausedRestore('restore paused', false),
  pausedRestore('leader lost in a restore', true),
  {
    name: 'older dump',
    mustPageMeanwhile: true,
    cause: async (world, _leader, { part }) => {
      const sql = await dump(world);
      world.broken.set(`${part}later`, true);
      await world.arrival(`${part}later`, 'firing');
      await pause(3000);
      const finish = await beginRestore(world, sql, 0);
      await finish();
      return () => undefined;
    },
  },
  hang('data'),
  hang('watch'),
  {
    name: 'different files',
    needsTakeover: true,
    mustPageMeanwhile: true,
    lastsMs: 50_000, // a new leader waits 30 s for its own series anyway
    cause: async (world, leader, { standby, part }) => {
      const rule = (kind: string, expr: string) => ({
        alert: `Own_${kind}`,
        expr,
        labels: { part: `${part}-${kind}` },
      });
      const parts = ['missing', 'changed', 'target'].map((kind) => `${part}-${kind}`);
      const newRules = [rule('changed', 'ticks_total < 0')];
      for (const each of parts) world.broken.set(each, true);
      leader.setRules([rule('changed', 'ticks_total > 0'), rule('missing', 'ticks_total > 0')]);
      standby.setRules(newRules);
      (await startTarget(world, `${part}-target`, [leader])).kill();
      for (const each of parts) await world.arrival(each, 'firing');
      await pause(1000);
      leader.process.kill('SIGKILL');
      // The rollout ends, and with it the alerts.
      return () => {
        for (const each of parts) world.broken.set(each, false);
        leader.setRules(newRules);
        leader.configure();
        leader.process = leader.start();
      };
    },
  },
  {
    name: 'target dies with the leader',
    needsTakeover: true,
    mustPageMeanwhile: true,
    cause: async (world, leader, { standby, part, paged }) => {
      const target = await startTarget(world, `${part}-target`, [leader, standby]);
      leader.process.kill('SIGKILL');
      target.kill();
      const page = world.arrival(`${part}-target`, 'firing');
      return async () => {
        const [taken] = await world.query(
          `select date_part('epoch', max(at)) * 1000 as at from public.takeovers`,
        );
        paged(((await page)?.at ?? Infinity) - Math.round(Number(taken?.at)));
        await target.revive();
        leader.process = leader.start();
      };
    },
  },
];
