import { spawn, spawnSync } from 'node:child_process';
import { mkdir, writeFile } from 'node:fs/promises';
import { availableParallelism } from 'node:os';
import path from 'node:path';

import { ensureBuild } from './build.ts';

const root = path.join(import.meta.dirname, '..');

/** Checks that take too long for every run of `npm run check`. Their output is saved in `reports/`. */
const PROOFS: Readonly<
  Record<
    string,
    {
      readonly args: readonly string[];
      readonly env?: Readonly<Record<string, string>>;
      /** Runs without a build of the pages. */
      readonly isUnbuilt?: true;
      /** Downloads Kafka first, unless `KAFKA_JARS` names its jars. */
      readonly needsKafka?: true;
      /** Prints Markdown. */
      readonly isMarkdown?: true;
    }
  >
> = {
  diagnosis: { args: ['bench/diagnosis.ts'], isUnbuilt: true },
  access: { args: ['--conditions=react-server', 'bench/access.ts'], isMarkdown: true },
  abuse: { args: ['bench/abuse.ts', '50000'] },
  alerts: { args: ['bench/alerts.ts'], isMarkdown: true },
  pushes: { args: ['bench/pushes.ts'], isMarkdown: true },
  'open-files': { args: ['bench/open-files.ts'] },
  busy: { args: ['bench/busy.ts'] },
  'first-minute': { args: ['bench/first-minute.ts'] },
  clusters: { args: ['bench/clusters.ts'] },
  names: { args: ['bench/names.ts'] },
  dependencies: { args: ['bench/dependencies.ts'] },
  delivery: { args: ['bench/delivery.ts'], isMarkdown: true },
  race: { args: ['bench/race.ts'], isMarkdown: true },
  pauses: { args: ['bench/pauses.ts'], isUnbuilt: true, isMarkdown: true },
  forecasts: { args: ['--conditions=react-server', 'bench/forecasts.ts'], isUnbuilt: true },
  explanations: { args: ['--conditions=react-server', 'bench/explanations.ts'] },
  sites: { args: ['--conditions=react-server', 'bench/sites.ts'] },
  'full-disk': { args: ['bench/full-disk.ts'] },
  failover: { args: ['bench/failover.ts'] },
  failsafe: { args: ['bench/failsafe.ts'], isMarkdown: true },
  harm: { args: ['bench/harm.ts'], isMarkdown: true },
  recovery: { args: ['bench/harm.ts', '--recovery'], isMarkdown: true },
  acknowledged: { args: ['bench/acknowledged.ts', '100'] },
  notifications: { args: ['bench/notifications.ts', '--built'], isMarkdown: true },
  alertmanager: { args: ['bench/alertmanager.ts', '--built'], isMarkdown: true },
  elections: { args: ['bench/elections.ts', '--built'] },
  conformance: { args: ['bench/conformance.ts', '--built'], isMarkdown: true },
  systems: { args: ['bench/systems.ts', '--built'], isMarkdown: true },
  requests: { args: ['bench/requests.ts'], isMarkdown: true },
  kafka: {
    args: ['--test', '--conditions=react-server', 'lib/systems/kafka/**/*.real.test.ts'],
    isUnbuilt: true,
    needsKafka: true,
  },
  kubernetes: { args: ['--conditions=react-server', 'bench/kubernetes/faults.ts'], isUnbuilt: true },
  pods: { args: ['--conditions=react-server', 'bench/kubernetes/many-pods.ts'] },
  'page-cost': { args: ['bench/page-cost.ts'], isMarkdown: true },
  'outage-pages': { args: ['--conditions=react-server', 'bench/outage-pages.ts'], isMarkdown: true },
  viewers: { args: ['bench/viewers.ts'], isMarkdown: true },
  'heavy-queries': { args: ['--conditions=react-server', 'bench/heavy-queries.ts'], isMarkdown: true },
  overview: { args: ['bench/overview.ts'] },
  timeline: { args: ['bench/timeline.ts'], isMarkdown: true },
  traces: { args: ['--conditions=react-server', 'bench/traces.ts'], isMarkdown: true },
  year: { args: ['bench/year.ts'], isMarkdown: true },
  'large-start': { args: ['bench/large-start.ts'], isMarkdown: true },
  load: { args: ['bench/load.ts', '600'] },
  prometheus: { args: ['bench/prometheus.ts'], isMarkdown: true },
  logs: { args: ['bench/logs.ts', '1000000'], isUnbuilt: true, isMarkdown: true },
  groups: { args: ['bench/groups.ts', '60'], isUnbuilt: true },
  promql: { args: ['bench/promql.ts', '100000'], isUnbuilt: true },
  promtool: {
    args: ['--conditions=react-server', 'bench/promtool.ts'],
    isUnbuilt: true,
    isMarkdown: true,
  },
  gate: { args: ['bench/gate.ts'], isUnbuilt: true },
  truth: { args: ['bench/truth.ts'], isUnbuilt: true },
  membership: { args: ['bench/membership.ts'], isUnbuilt: true },
  stops: { args: ['bench/stops.ts'], isUnbuilt: true },
  maintenance: { args: ['bench/maintenance.ts'], needsKafka: true },
  senders: { args: ['bench/senders.ts'], isUnbuilt: true, isMarkdown: true },
  durability: {
    args: ['node_modules/@playwright/test/cli.js', 'test', 'e2e/durability.spec.ts'],
    env: { QUORATE_KILLS: '20' },
  },
  install: {
    args: ['node_modules/@playwright/test/cli.js', 'test', 'e2e/package.spec.ts'],
    env: { QUORATE_GIT_INSTALL: '1' },
  },
  stalls: {
    args: ['node_modules/@playwright/test/cli.js', 'test', 'e2e/stalls.spec.ts'],
    env: { QUORATE_STALLS: '3' },
  },
};

/** Downloads Kafka with Maven, because there is no Debian package of it. @returns the folder of its jars */
const downloadKafka = (): string => {
  const pom = path.join(root, 'lib/systems/kafka/testdata/pom.xml');
  const jars = path.join(root, 'node_modules/.cache/kafka');
  const copy = ['dependency:copy-dependencies', `-DoutputDirectory=${jars}`];
  if (spawnSync('mvn', ['-q', '-B', '-f', pom, ...copy], { stdio: 'inherit' }).status === 0) return jars;
  console.error('Kafka couldn’t be downloaded. Install Maven, or set KAFKA_JARS to a folder with its jars.');
  process.exit(1);
};

const name = process.argv[2] ?? '';
const proof = PROOFS[name];
if (proof === undefined) {
  console.error(`npm run prove -- <${Object.keys(PROOFS).join('|')}>`);
  process.exit(2);
}
if (proof.isUnbuilt !== true) await ensureBuild();
if (proof.needsKafka === true) process.env.KAFKA_JARS ??= downloadKafka();
const child = spawn(process.execPath, [...proof.args, ...process.argv.slice(3)], {
  cwd: root,
  stdio: ['ignore', 'pipe', 'inherit'],
  env: { PLAYWRIGHT_CHROMIUM_PATH: '/usr/bin/chromium', ...process.env, ...proof.env, FORCE_COLOR: '0' },
});
let output = '';
child.stdout.on('data', (chunk: Buffer) => {
  output += chunk.toString();
  process.stdout.write(chunk);
});
child.once('exit', (code) => {
  if (process.argv.length > 3) process.exit(code ?? 1); // runs with custom arguments don't update the report
  const body = proof.isMarkdown === true ? output.trim() : `\`\`\`text\n${output.trim()}\n\`\`\``;
  const report = `# ${name}\n\n\`npm run prove -- ${name}\`, ${new Date().toISOString().slice(0, 10)}, Node ${process.version}, ${availableParallelism()} cores, ${code === 0 ? 'passed' : 'failed'}.\n\n${body}\n`;
  void mkdir(path.join(root, 'reports'), { recursive: true })
    .then(() => writeFile(path.join(root, 'reports', `${name}.md`), report))
    .then(() => process.exit(code ?? 1));
});
