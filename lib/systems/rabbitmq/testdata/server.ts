import { once } from 'node:events';
import { createServer } from 'node:net';
import type { AddressInfo } from 'node:net';
import { after } from 'node:test';

const short = (value: number): Buffer => Buffer.of(value >> 8, value & 0xff);
const long = (value: number): Buffer => Buffer.concat([short(0), short(value)]);
const text = (value: string): Buffer => Buffer.concat([Buffer.of(value.length), Buffer.from(value)]);
const longText = (value: string): Buffer => Buffer.concat([long(value.length), Buffer.from(value)]);

const frame = (type: number, channel: number, ...parts: readonly Buffer[]): Buffer => {
  const payload = Buffer.concat(parts);
  return Buffer.concat([Buffer.of(type), short(channel), long(payload.length), payload, Buffer.of(0xce)]);
};
/** @param id the numbers of a class and a method of AMQP 0-9-1, such as `10.40` */
const method = (channel: number, id: string, ...fields: readonly Buffer[]): Buffer =>
  frame(1, channel, ...id.split('.').map((part) => short(Number(part))), ...fields);
const closing = (code: number, reason: string): Buffer[] => [short(code), text(reason), long(0)];

export interface AmqpBehavior {
  /** The step at which it closes the connection, with the code and the text. */
  readonly refuses?: readonly [step: 'login' | 'open' | 'declare', code: number, reason: string];
  /** Absent: it has. */
  readonly hasQueue?: boolean;
  /** Whether a declaration has the arguments of the queue that is there at first. Absent: any has. */
  readonly matches?: (declaration: string) => boolean;
  readonly messages?: number;
  readonly consumers?: number;
  readonly confirms?: boolean;
  /** It never answers a message, except to say that it has an alarm. */
  readonly hangs?: 'silently' | 'blocked';
}

/** A port for AMQP. @returns its port, the steps that clients have taken, and the bytes of each step */
export const serveAmqp = async ({ refuses, hasQueue = true, confirms = true, hangs, matches, messages = 0, consumers = 0 }: AmqpBehavior = {}) => {
  const steps: string[] = [];
  const bytesOf = new Map<string, string>();
  let isDeclared = hasQueue;
  const server = createServer((socket) => {
    let published = 0;
    const publish = (): Buffer[] => {
      if (hangs !== undefined) return hangs === 'blocked' ? [method(0, '10.60', text('low on memory'))] : [];
      const returned = [
        method(1, '60.50', short(312), text('NO_ROUTE'), text(''), text('')),
        frame(2, 1, short(60), short(0), long(0), long(0), short(0)),
      ];
      const confirm = method(1, confirms ? '60.80' : '60.120', long(0), long((published += 1)), Buffer.of(0));
      return [...(isDeclared ? [] : returned), confirm];
    };
    const replies: Readonly<Record<string, readonly [string, () => Buffer[]]>> = {
      '10.11': ['login', () => [method(0, '10.30', short(10), long(8192), short(0))]],
      '10.40': ['open', () => [method(0, '10.41', text(''))]],
      '10.50': ['close', () => [method(0, '10.51')]],
      '20.10': ['channel', () => [method(1, '20.11', longText(''))]],
      '85.10': ['confirm', () => [method(1, '85.11')]],
      '50.10': ['declare', () => [method(1, '50.11', text('a'), long(messages), long(consumers))]],
      '50.30': ['purge', () => [method(1, '50.31', long(0))]],
      '50.40': ['delete', () => [method(1, '50.41', long(0))]],
      '60.40': ['publish', publish],
    };
    let rest = Buffer.alloc(0);
    socket.on('error', () => undefined).once('data', () => {
      socket.write(method(0, '10.10', Buffer.of(0, 9), long(0), longText('PLAIN'), longText('en_US')));
      socket.on('data', (bytes: Buffer) => {
        rest = Buffer.concat([rest, bytes]);
        while (rest.length >= 8 && rest.length >= 8 + rest.readUInt32BE(3)) {
          const one = rest.subarray(0, 8 + rest.readUInt32BE(3));
          rest = rest.subarray(one.length);
          const [step, reply] = (one[0] === 1 && replies[`${one.readUInt16BE(7)}.${one.readUInt16BE(9)}`]) || [];
          if (step === undefined || reply === undefined) continue;
          steps.push(step);
          bytesOf.set(step, one.toString('latin1'));
          isDeclared ||= step === 'declare';
          if (refuses?.[0] === step) socket.end(method(0, '10.50', ...closing(refuses[1], refuses[2])));
          else if (step === 'declare' && !steps.includes('delete') && matches?.(one.toString('latin1')) === false)
            socket.write(method(1, '20.40', ...closing(406, 'PRECONDITION_FAILED - inequivalent arg')));
          else socket.write(Buffer.concat(reply()));
        }
      });
    });
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  after(() => server.close());
  return { port: (server.address() as AddressInfo).port, steps, bytesOf };
};
