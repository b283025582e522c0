import assert from 'node:assert/strict';
import { test } from 'node:test';
import { MessageChannel } from 'node:worker_threads';

import { createPeerLink } from './peer-link.ts';
import { link } from './rpc.ts';

interface Peer {
  name(): string;
  never(): Promise<void>;
}

test('a call before the other thread has started, or during its restart, rejects at once and works afterwards', async (t) => {
  const peer = createPeerLink<Peer>('data');
  const start = (name: string): void => {
    const { port1, port2 } = new MessageChannel();
    t.after(() => port1.close());
    link(port2, { name: () => name, never: () => new Promise(() => undefined) });
    peer.connect(port1);
  };
  assert.throws(() => peer.remote(), { code: 'not-ready', message: 'thread data is still starting' });
  start('first');
  assert.equal(await peer.remote().name(), 'first');
  const before = peer.remote();
  const inFlight = assert.rejects(before.never(), {
    code: 'thread-dead',
    message: 'thread data was restarted',
  });
  start('second');
  await inFlight;
  assert.equal(await peer.remote().name(), 'second');
  await assert.rejects(before.name(), { code: 'thread-dead' });
});
