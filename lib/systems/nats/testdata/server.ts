import { once } from 'node:events';
import { createServer } from 'node:net';
import type { AddressInfo } from 'node:net';
import { after } from 'node:test';

/** JSON to reply with, a line of the protocol, or null for no reply. */
export type Answer = object | string | null;

export interface NatsBehavior {
  readonly info?: object;
  /** What it says in place of accepting a login, or of the TLS that it requires. */
  readonly refusal?: string;
  readonly answer?: (subject: string, body: string) => Answer;
}

/** A client port of NATS. @returns its port, the logins, and the subjects that got a message */
export const serveNats = async ({ info, refusal, answer = () => ({ stream: 'a', seq: 1 }) }: NatsBehavior = {}) => {
  const logins: Record<string, unknown>[] = [];
  const subjects: string[] = [];
  const server = createServer((socket) => {
    const greeting = { version: '2.15.0', proto: 1, headers: true, max_payload: 1e6, nonce: 'abc', ...info };
    socket.on('error', () => undefined).write(`INFO ${JSON.stringify(greeting)}\r\n`);
    if (Reflect.get(greeting, 'tls_required') === true)
      return void socket.once('data', () => socket.end(`-ERR '${refusal}'\r\n`));
    let text = '';
    let sid = '';
    socket.on('data', (bytes: Buffer) => {
      text += bytes.toString();
      for (let end = text.indexOf('\r\n'); end >= 0; end = text.indexOf('\r\n')) {
        const [verb = '', ...words] = text.slice(0, end).split(' ');
        const size = verb.endsWith('PUB') ? Number(words.at(-1)) + 2 : 0;
        if (text.length < end + 2 + size) return;
        const body = text.slice(end + 2, end + size);
        text = text.slice(end + 2 + size);
        if (verb === 'CONNECT') logins.push(JSON.parse(words.join(' ')));
        if (verb === 'SUB') sid = words.at(-1) ?? '';
        if (verb === 'PING' && refusal !== undefined) socket.end(`-ERR '${refusal}'\r\n`);
        else if (verb === 'PING') socket.write('PONG\r\n');
        if (size === 0) continue;
        const [subject = '', inbox] = words;
        subjects.push(subject);
        const found = answer(subject, body);
        const json = JSON.stringify(found);
        if (typeof found === 'string') socket.write(`${found}\r\n`);
        else if (found !== null) socket.write(`MSG ${inbox} ${sid} ${json.length}\r\n${json}\r\n`);
      }
    });
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  after(() => server.close());
  return { port: (server.address() as AddressInfo).port, logins, subjects };
};
