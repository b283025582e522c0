import { fork } from 'node:child_process';
import { once } from 'node:events';
import { mkdir, mkdtempDisposable } from 'node:fs/promises';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';

import { freePort } from '#bench/harness/ports.ts';
import { startProduct } from '#bench/harness/product.ts';
import type { Product } from '#bench/harness/product.ts';
import { eventually } from '#bench/harness/wait.ts';
import type { AlertsDto } from '#lib/alerting/api/schema.ts';
import type { IncidentsDto } from '#lib/incidents/api/schema.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import { DAY_MS } from '#lib/model/time.ts';
import type { ClustersDto } from '#lib/status/schema.ts';

import { FAILING_ZONE, membersOf } from '../clusters/fleet.ts';
import type { FleetSpec, Member } from '../clusters/fleet.ts';
import { writeEvents } from '../year/events.ts';
import { writeSamples } from '../year/samples.ts';

export interface Size {
  readonly clusters: number;
  readonly days: number;
  /** So many clusters have lost their members in one zone. */
  readonly broken: number;
}

export interface Installation {
  readonly product: Product;
  /** For the files of commands. */
  readonly folder: string;
  /** A server that accepts everything, for what Quorate is asked to probe or notify. */
  readonly sink: string;
  /** A cluster that is broken, a member of it that is down, and so on, by the names of parameters in paths. */
  readonly subjects: Readonly<Record<string, string>>;
  /** A member of a healthy cluster, unless all are broken. */
  readonly spare: string;
}

const MONITOR = 'bench';
/** Five short outages. */
const EVENTS_PER_CLUSTER_AND_DAY = 50;
const SAMPLE_STEP_MS = 300_000;
/** New clusters are asked at the fast pace for 15 s. */
const WARM_UP_MS = 15_000;
/** A read of all clusters takes time from their probes. */
const POLL_MS = 3000;
const TRACE = 'a1'.repeat(16);
const SPAN = 'b2'.repeat(8);

const nameOf = (index: number): string => `kv${index}`;

/** The series that the pages of nodes and clusters draw, among Quorate's own. */
const drawnSeries = (members: readonly Member[], cluster: string): Labels[] => [
  { __name__: 'quorate_cluster_quorum_margin', cluster },
  ...members.flatMap(({ node, zone, host }) =>
    ['quorate_probe_success', 'quorate_probe_duration_seconds', 'quorate_node_suspicion_phi'].map(
      (__name__) => ({ __name__, node, zone, host, monitor: MONITOR }),
    ),
  ),
];

const writePast = async (dataDir: string, fleet: readonly Member[][], days: number): Promise<void> => {
  const now = Date.now();
  const named = fleet.map((members, i) => ({ name: nameOf(i), nodes: members.map(({ node }) => node) }));
  await mkdir(dataDir);
  await writeEvents(
    dataDir,
    named,
    fleet.length * days * EVENTS_PER_CLUSTER_AND_DAY,
    now - days * DAY_MS,
    now,
  );
  await writeSamples(dataDir, days, now, {
    lasting: fleet
      .flatMap((members, i) => drawnSeries(members, nameOf(i)))
      .map((labels, ref) => ({ ref, labels, clock: null, report: false })),
    ofDay: () => [],
    valueOf: ({ labels }, _at, random) =>
      /margin|success/.test(labels.__name__ ?? '') ? 1 : random.next() / 50,
    leastStepMs: SAMPLE_STEP_MS,
  });
};

/** One failed request, and a line of each member of the first cluster. */
const pushTelemetry = async (product: Product, members: readonly Member[]): Promise<void> => {
  const span = { traceId: TRACE, name: 'get', timestamp: Date.now() * 1000, duration: 9000 };
  await product.change('POST /api/v2/spans', [
    { ...span, id: SPAN, kind: 'SERVER', localEndpoint: { serviceName: 'shop' }, tags: { error: 'timeout' } },
  ]);
  await product.change('POST /loki/api/v1/push', {
    streams: members.map(({ node }) => ({ stream: { node }, values: [[`${Date.now()}000000`, 'started']] })),
  });
};

/** Starts Quorate on its history and on simulated Raft clusters, of which some then lose a zone. */
export const startInstallation = async (
  { clusters, days, broken }: Size,
  running: AsyncDisposableStack,
): Promise<Installation> => {
  const serve = async (count: number) => {
    const spec: FleetSpec = { system: 'raft', clusters: count, sizes: [3, 5], port: await freePort() };
    const script = path.join(import.meta.dirname, '../clusters/servers.ts');
    const child = running.use(
      fork(script, [JSON.stringify(spec)], { execArgv: ['--conditions=react-server'] }),
    );
    await once(child, 'message');
    return { spec, child };
  };
  const [calm, failing] = [await serve(clusters), await serve(broken)];
  const fleet = membersOf(calm.spec);
  const sinkPort = await freePort();
  const sink = createServer((request, response) => request.resume().on('end', () => response.end('{}')));
  await once(running.use(sink).listen(sinkPort, '127.0.0.1'), 'listening');

  const folder = running.use(await mkdtempDisposable(path.join(tmpdir(), 'quorate-calls-'))).path;
  const dataDir = path.join(folder, 'data');
  await writePast(dataDir, fleet, days);
  const product = await startProduct({
    dataDir,
    command: [process.env.QUORATE ?? 'bin/quorate.ts', 'serve', '--web.enable-admin-api'],
    config: JSON.stringify({
      self: { name: MONITOR },
      storage: { retention: { time: '100d' } },
      heartbeats: [{ name: 'workers', push: { interval: '1h' } }],
      clusters: fleet.map((members, i) => ({
        name: nameOf(i),
        system: 'raft',
        members: members.map(({ node, host, zone }) => ({
          node,
          zone,
          address: `${host}:${(i < broken ? failing : calm).spec.port}`,
        })),
      })),
    }),
  });
  running.defer(async () => void (await product.stop()));
  const untilHealthy = async (count: number): Promise<void> => {
    let levels: string[] = [];
    const countOf = (level: string): number => levels.filter((each) => each === level).length;
    await eventually(
      () =>
        `${count} clusters are healthy, not ${[...new Set(levels)].map((each) => `${countOf(each)} ${each}`).join()}`,
      async () => {
        const found = (await product.get<ClustersDto>('/api/clusters')).clusters;
        levels = found.flatMap(({ system, verdict }) => (system === 'raft' ? verdict.level : []));
        return countOf('healthy') === count;
      },
      undefined,
      POLL_MS,
    );
  };
  await untilHealthy(clusters);
  const settled = sleep(WARM_UP_MS);
  failing.child.send('killed');
  const [members = []] = fleet;
  await pushTelemetry(product, members);
  await untilHealthy(clusters - broken);
  const [incident, alert] = await eventually(
    'an incident is open, and an alert active',
    async () => {
      const [open] = (await product.get<IncidentsDto>('/api/incidents?state=open')).incidents;
      const [active] = (await product.get<AlertsDto>('/api/alerts')).alerts;
      return open && active && ([open.id, active.id] as const);
    },
    undefined,
    POLL_MS,
  );
  await settled;
  const { node = '', host = '' } = members.find(({ zone }) => zone === FAILING_ZONE) ?? {};
  return {
    product,
    folder,
    sink: `127.0.0.1:${sinkPort}`,
    spare: fleet.at(-1)?.[2]?.node ?? '',
    subjects: {
      cluster: nameOf(0),
      node,
      host,
      incident,
      alert,
      rule: 'ready-NodeDown',
      trace: TRACE,
      span: SPAN,
      service: 'shop',
    },
  };
};
