import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import type { AddressInfo } from 'node:net';
import { isMainThread, parentPort, Worker } from 'node:worker_threads';

/** Prints what Node's report says about a worker that holds a connection. */
if (isMainThread) {
  await once(new Worker(import.meta.filename), 'message');
  const { workers } = process.report.getReport() as { workers: { libuv: { remoteEndpoint?: object }[] }[] };
  console.log(JSON.stringify(workers.flatMap(({ libuv }) => libuv.flatMap((each) => each.remoteEndpoint ?? []))));
  process.exit();
} else {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  await once(connect((server.address() as AddressInfo).port, '127.0.0.1'), 'connect');
  parentPort?.postMessage('connected');
}
