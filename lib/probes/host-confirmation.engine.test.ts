import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { connect } from 'node:net';
import type { Socket } from 'node:net';
import { test } from 'node:test';
import type { TestContext } from 'node:test';

import { HostConfirmation } from './host-confirmation.ts';
import { provisionalTimeout } from './probe-result.ts';

const TIMEOUT = provisionalTimeout({ wall: () => 0, mono: () => 0 }, 'no answer');

/** A stopped process with room for two connections in its backlog. */
const frozenPort = async (context: TestContext): Promise<number> => {
  const script = `net.createServer().listen(0, '127.0.0.1', 1, function () { process.send(this.address().port, () => process.kill(process.pid, 'SIGSTOP')) })`;
  const child = spawn(process.execPath, ['-e', script], { stdio: ['ignore', 'ignore', 'inherit', 'ipc'] });
  context.after(() => child.kill('SIGKILL'));
  const [port] = await once(child, 'message');
  return port;
};

const confirm = (context: TestContext, open: () => Socket) => {
  const sockets: Socket[] = [];
  const lost = Promise.withResolvers<void>();
  const confirmation = new HostConfirmation(
    () => sockets[sockets.push(open()) - 1] ?? assert.fail(),
    lost.resolve,
  );
  context.after(() => confirmation.end());
  const evidence = () => {
    const { accepted, isHostLost } = confirmation.follow(TIMEOUT);
    return [accepted, isHostLost];
  };
  assert.deepEqual(evidence(), [undefined, false], 'nothing was tried yet');
  return { evidence, sockets, first: sockets[0] ?? assert.fail(), lost: lost.promise };
};

test('the host of a frozen process accepts a connection, and gets no further ones', async (context) => {
  const port = await frozenPort(context);
  const { evidence, sockets, first } = confirm(context, () => connect(port, '127.0.0.1'));
  await once(first, 'connect');
  const { length } = sockets;
  for (let i = 0; i < 5; i += 1) assert.deepEqual(evidence(), [true, false]);
  assert.equal(sockets.length, length);
});

test('a host that drops twenty attempts is lost', async (context) => {
  const port = await frozenPort(context);
  // A full backlog drops packets, like a host that is down.
  const filling = [1, 2].map(() =>
    connect(port, '127.0.0.1')
      .on('error', () => undefined)
      .unref(),
  );
  await Promise.all(filling.map((socket) => once(socket, 'connect')));
  const { evidence, sockets, lost } = confirm(context, () => connect(port, '127.0.0.1'));
  await lost;
  assert.deepEqual([sockets.length, ...evidence()], [20, false, true]);
});

test('a name that doesn’t resolve says nothing about its host', async (context) => {
  const { evidence, first } = confirm(context, () =>
    connect({ host: 'hangs.test', port: 1, lookup: () => undefined }),
  );
  await once(first, 'close');
  assert.deepEqual(evidence(), [undefined, false]);
});
