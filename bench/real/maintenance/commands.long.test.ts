import assert from 'node:assert/strict';
import { request } from 'node:http';
import { after, describe, test } from 'node:test';

import { FROM_SOURCE } from '#bench/harness/cluster/quorate.ts';
import { startProduct } from '#bench/harness/product.ts';
import { eventually } from '#bench/harness/wait.ts';
import { serve, startRaft } from '#lib/engine/testdata/servers.ts';
import { MaintenancesSchema, StopAnswerSchema } from '#lib/maintenance/api/schema.ts';
import type { ClusterRowDto } from '#lib/status/schema.ts';

import { startScript, WORK } from './script.ts';
import type { Script } from './script.ts';

// Each test has its own cluster, so that all can wait at the same time.
const raft = (name: string) => startRaft(name, [`${name}0`, `${name}1`, `${name}2`], '7');
const clusters = await Promise.all([
  raft('a'),
  raft('b'),
  raft('c'),
  raft('d'),
  raft('e'),
  raft('f'),
  raft('g'),
  raft('h'),
]);
const [, b, c, d, , , , h] = clusters;
const locked = await serve((_request, response) => response.writeHead(401).end());
const product = await startProduct({
  command: FROM_SOURCE,
  config: `clusters: [${clusters.map(({ config }) => config).join()},
    { name: locked, system: raft, members: [{ node: locked0, address: "${locked.address}" }] }]`,
});
const scripts: Script[] = [];
after(async () => {
  for (const { child } of scripts) child.kill();
  await Promise.all([product, locked, ...clusters].map((each) => each.stop()));
});

const quorate = (line: string, ...more: readonly string[]): Script => {
  const script = startScript(product.url, line, ...more);
  scripts.push(script);
  return script;
};
/** @returns its standard output */
const ends = async ({ exited, output }: Script, code: number, pattern: RegExp): Promise<string> => {
  assert.equal(await exited, code, output.stdout + output.stderr);
  assert.match(output.stdout + output.stderr, pattern);
  return output.stdout.trim();
};
const statesOf = async (node: string): Promise<string[]> =>
  MaintenancesSchema.parse(await product.get('/api/maintenance')).maintenances.flatMap(({ nodes, state }) =>
    nodes.includes(node) ? state : [],
  );

void describe('commands for maintenance', { concurrency: true }, () => {
  void test('only a yes has the exit code 0', async () => {
    const json = await ends(quorate('ok-to-stop --node a0 --wait 2m --json'), 0, /"yes"/);
    assert.deepEqual(StopAnswerSchema.parse(JSON.parse(json)).nodes, ['a0']);
    await ends(quorate('ok-to-stop --node locked0'), 4, /^unknown/);
    await ends(quorate('ok-to-stop --node a9 --wait 1h'), 2, /no node is named "a9"/);
    await ends(quorate('ok-to-stop --node a0 a1'), 2, /a1 has no effect/);
    await ends(quorate('ok-to-stop -h h0'), 2, /has no effect/);
    await ends(quorate('maintenance run --node a0 a1 -- true'), 2, /write it as/);
    await ends(quorate('ok-to-stop --node a0 --node a1'), 3, /^no\n.*1 member short/);
  });

  void test('a reboot that begins after its command is waited for, and the next script says why it waits', async () => {
    const first = quorate('maintenance run --node b1 --grace 20m -- echo', '$HOME; --help');
    await first.says(/no node was seen to stop/);
    const next = quorate('maintenance begin --node b2');
    await next.says(/b1 is in maintenance/);
    await b.kill('b1');
    await first.says(/b1 is down/);
    assert.deepEqual([await statesOf('b1'), await statesOf('b2')], [['active'], []]);
    await b.revive('b1');
    assert.equal(await ends(first, 0, /released b1/), '$HOME; --help');
    await ends(next, 0, /reserved b2/);
    assert.doesNotMatch(next.output.stderr, /(quorate: waiting:\n.*\n)\1/);
  });

  void test('a node that its command stops at once counts as stopped, without the grace', async (t) => {
    // Once the command runs, each look waits until the node is known to be down.
    const down = Promise.withResolvers<void>();
    const proxy = await serve((incoming, outgoing) => {
      const { method, url, headers } = incoming;
      const pass = (): unknown =>
        incoming.pipe(
          request(product.url + url, { method, headers, agent: false }, (response) =>
            response.pipe(outgoing.writeHead(response.statusCode ?? 500)),
          ),
        );
      if (script.output.stdout === '') pass();
      else void down.promise.then(pass);
    });
    t.after(() => proxy.stop());
    const script = quorate(`maintenance run --url http://${proxy.address} --node h1 --grace 20m`, ...WORK);
    await script.says(/^working/);
    await h.kill('h1');
    await eventually('h1 is down', async () => {
      const { verdict } = await product.get<ClusterRowDto>('/api/clusters/h');
      return verdict.findings?.some(({ subjects }) => subjects.includes('h1'));
    });
    down.resolve();
    script.finish();
    await script.says(/h1 is down/);
    await h.revive('h1');
    await script.says(/released h1|no node was seen to stop/);
    assert.doesNotMatch(script.output.stderr, /no node was seen to stop/);
  });

  void test('a failed command leaves its dead node reserved', async () => {
    const script = quorate('maintenance run --node c1 --grace 0s', ...WORK);
    await script.says(/^working/);
    await c.kill('c1');
    script.finish(7);
    await ends(script, 5, /exit code 7.*stay reserved/s);
    assert.deepEqual(await statesOf('c1'), ['active']);
  });

  void test('end releases only nodes that are back, if it is to wait', async () => {
    const id = await ends(
      quorate('maintenance begin --node d1 --node d2 --force --title Disks'),
      0,
      /forcing/,
    );
    await d.kill('d1');
    await ends(quorate(`maintenance end ${id} --wait 1s`), 6, /stay reserved/);
    await ends(quorate('maintenance list'), 0, new RegExp(`${id} active .* Disks, forced by .*: d1, d2`));
    await d.revive('d1');
    await ends(quorate(`maintenance end ${id} --wait 2m`), 0, /released/);
    assert.deepEqual(await statesOf('d1'), []);
  });

  void test('a command that can’t start releases its node, and a signal doesn’t', async () => {
    await ends(quorate('maintenance run --node e1 -- /no/such/program'), 2, /released e1.*can’t start/s);
    const script = quorate('maintenance run --node e1', ...WORK);
    await script.says(/^working/);
    script.child.kill('SIGTERM');
    await ends(script, 143, /SIGTERM.*stay reserved/s);
    assert.deepEqual(await statesOf('e1'), ['active']);
  });

  void test('a command that passes the end keeps its node reserved', async () => {
    const script = quorate('maintenance run --node f1 --for 6s --grace 0s', ...WORK);
    await script.says(/--for is over/);
    await ends(quorate('ok-to-stop --node f2 --wait 3s'), 3, /f1 is in maintenance/);
    const { maintenances } = MaintenancesSchema.parse(await product.get('/api/maintenance'));
    await product.change(
      `POST /api/maintenance/${maintenances.find(({ title }) => title === 'f1')?.id}/hold`,
    );
    script.finish();
    await ends(script, 0, /released f1/);
  });

  void test('lost responses and 503s leave no second reservation', async (t) => {
    const spoiled = new Set<string | undefined>();
    const proxy = await serve((incoming, outgoing) => {
      const { method, url, headers } = incoming;
      const passed = request(product.url + url, { method, headers, agent: false }, (response) => {
        const { statusCode = 500 } = response;
        if (spoiled.has(method) || statusCode >= 300)
          return void response.pipe(outgoing.writeHead(statusCode));
        spoiled.add(method);
        response.resume();
        if (method === 'GET') outgoing.writeHead(503).end();
        else outgoing.destroy();
      });
      incoming.pipe(passed);
    });
    t.after(() => proxy.stop());
    await ends(
      quorate(`maintenance run --url http://${proxy.address} --node g1 --grace 0s -- true`),
      0,
      /trying again/,
    );
    assert.deepEqual([[...spoiled], await statesOf('g1')], [['GET', 'POST', 'DELETE'], []]);
  });
});
