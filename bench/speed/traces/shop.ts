import type { Random } from '#bench/harness/random.ts';
import type { Attributes } from '#lib/model/attributes.ts';
import type { Span, SpanKind, SpanSource } from '#lib/traces/span.ts';

const SERVICES = [
  'gateway',
  'web',
  'cart',
  'checkout',
  'payment',
  'catalog',
  'user',
  'stock',
  'shipping',
].concat(['mail', 'search', 'offers']);
const ROUTES = ['/api/items/{id}', '/api/carts/{id}', '/api/orders/{id}', '/api/users/{id}/profile'];
const METHODS = ['GET', 'GET', 'GET', 'POST'] as const;
const TABLES = ['items', 'carts', 'orders', 'users', 'payments'];

const text = (random: Random, digits: number): string => {
  let id = '';
  while (id.length < digits)
    id += Math.floor(random.next() * 2 ** 32)
      .toString(16)
      .padStart(8, '0');
  return id;
};

/** What requests of a shop look like to OpenTelemetry: twelve services on two nodes each, about eleven spans per trace. */
export class Shop {
  readonly #random: Random;
  readonly #isHard: boolean;
  readonly #sources: readonly (readonly SpanSource[])[];
  /** @param isHard each span also has a UUID and a request id, queries have literals, and errors have stack traces */
  constructor(random: Random, isHard = false) {
    this.#random = random;
    this.#isHard = isHard;
    this.#sources = SERVICES.map((service) =>
      ['a', 'b'].map((node) => ({
        service,
        resource: [
          ['service.name', service],
          ['service.instance.id', `${service}-${node}`],
          ['host.name', `node-${service.length % 6}${node}`],
          ['telemetry.sdk.language', 'java'],
          ['telemetry.sdk.name', 'opentelemetry'],
          ['telemetry.sdk.version', '1.58.0'],
        ],
        scope: { name: 'io.opentelemetry.http', version: '2.24.0', attributes: [] },
      })),
    );
  }

  /** A trace whose first span begins then. */
  trace(startUs: number): Span[] {
    const traceId = text(this.#random, 32);
    const spans: Span[] = [];
    this.#serve(spans, traceId, null, 0, startUs, 0);
    return spans;
  }

  /** Adds a server's span and what it calls. @returns how long it took, in microseconds */
  #serve(
    spans: Span[],
    traceId: string,
    parentId: string | null,
    service: number,
    startUs: number,
    depth: number,
  ): number {
    const random = this.#random;
    const id = text(random, 16);
    const method = random.pick(METHODS);
    const route = random.pick(ROUTES);
    const path = route.replace('{id}', String(random.below(100_000)));
    const source = random.pick(this.#sources[service] ?? []);
    let spentUs = this.#latencyUs();
    for (let calls = depth < 3 ? 1 + random.below(3) : 0; calls > 0; calls -= 1) {
      const next = 1 + random.below(SERVICES.length - 1);
      const callId = text(random, 16);
      const at = startUs + spentUs;
      if (random.chance(0.45)) {
        const table = random.pick(TABLES);
        const query = `SELECT * FROM ${table} WHERE id = ${this.#isHard ? random.below(1e9) : '?'}`;
        const us = this.#latencyUs();
        this.#add(spans, traceId, callId, id, `SELECT ${table}`, 'client', at, us, source, false, [
          ['db.system.name', 'postgresql'],
          ['db.namespace', 'shop'],
          ['db.operation.name', 'SELECT'],
          ['db.collection.name', table],
          ['db.query.text', query],
          ['server.address', `db-${table}`],
          ['server.port', 5432],
        ]);
        spentUs += us;
      } else {
        const us = 200 + this.#serve(spans, traceId, callId, next, at + 100, depth + 1);
        this.#add(spans, traceId, callId, id, method, 'client', at, us, source, false, [
          ['http.request.method', method],
          ['url.full', `http://${SERVICES[next]}:8080${path}`],
          ['server.address', SERVICES[next] ?? ''],
          ['server.port', 8080],
          ['http.response.status_code', 200],
          ['network.protocol.version', '1.1'],
        ]);
        spentUs += us;
      }
    }
    const isFailed = random.chance(0.01);
    this.#add(
      spans,
      traceId,
      id,
      parentId,
      `${method} ${route}`,
      'server',
      startUs,
      spentUs,
      source,
      isFailed,
      [
        ['http.request.method', method],
        ['http.route', route],
        ['url.path', path],
        ['url.scheme', 'http'],
        ['server.address', SERVICES[service] ?? ''],
        ['server.port', 8080],
        ['client.address', `10.0.${random.below(4)}.${random.below(40)}`],
        ['user_agent.original', 'okhttp/5.3.0'],
        ['network.protocol.version', '1.1'],
        ['http.response.status_code', isFailed ? 500 : 200],
      ],
    );
    return spentUs;
  }

  /** Log-normal, about 1 ms. */
  #latencyUs(): number {
    const [a, b] = [1 - this.#random.next(), this.#random.next()];
    return Math.round(1000 * Math.exp(0.8 * Math.sqrt(-2 * Math.log(a)) * Math.cos(2 * Math.PI * b)));
  }

  #add(
    spans: Span[],
    traceId: string,
    id: string,
    parentId: string | null,
    name: string,
    kind: SpanKind,
    startUs: number,
    durationUs: number,
    source: SpanSource,
    isFailed: boolean,
    attributes: Attributes,
  ): void {
    const hard: Attributes = this.#isHard
      ? [
          ['session.id', text(this.#random, 32).replace(/(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-')],
          ['request.id', text(this.#random, 16)],
        ]
      : [];
    const stack = (): string =>
      `java.lang.IllegalStateException: order ${text(this.#random, 8)}\n${Array.from({ length: 20 }, (_, i) => `\tat shop.${source.service}.Handler${i}.handle(Handler${i}.java:${40 + i})`).join('\n')}`;
    spans.push({
      traceId,
      id,
      parentId,
      name,
      kind,
      start: { us: startUs, ns: 0 },
      durationNs: durationUs * 1000,
      status: isFailed ? 'error' : 'unset',
      statusMessage: '',
      attributes: [...attributes, ...hard],
      events:
        isFailed && this.#isHard
          ? [
              {
                at: { us: startUs + durationUs, ns: 0 },
                name: 'exception',
                attributes: [['exception.stacktrace', stack()]],
                droppedAttributes: 0,
              },
            ]
          : [],
      links: [],
      traceState: '',
      flags: 257,
      dropped: { attributes: 0, events: 0, links: 0 },
      source,
      zipkin: null,
    });
  }
}
