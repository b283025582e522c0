import { spawn } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { text } from 'node:stream/consumers';

import { RULES } from './servers.ts';

export interface Ran {
  readonly code: number | null;
  readonly out: string;
}

export const run = async (
  command: string,
  args: readonly string[],
  { cwd, input = '' }: { readonly cwd: string; readonly input?: string },
): Promise<Ran> => {
  const child = spawn(command, args, { cwd, stdio: ['pipe', 'pipe', 'pipe'] });
  child.stdin.end(input);
  const ended = new Promise<number | null>((resolve) => child.once('exit', resolve));
  const [stdout, stderr, code] = await Promise.all([text(child.stdout), text(child.stderr), ended]);
  return { code, out: stdout + stderr };
};

/** A command of `promtool` for both servers: SERVER in its arguments stands for an address. */
export interface Step {
  readonly args: readonly string[];
  /** Given to its input: what the server responds for this path. */
  readonly inputFrom?: string;
}

const PUSHED = '# TYPE pushed counter\npushed_total{by="promtool"} 3\n# TYPE weight gauge\nweight 2.5\n';

/** Writes the files that the commands read. */
export const writeFiles = (folder: string): void => {
  mkdirSync(folder);
  writeFileSync(path.join(folder, 'pushed.txt'), PUSHED);
  writeFileSync(
    path.join(folder, 'backfill.yml'),
    'groups: [{ name: g, interval: 15s, rules: [{ record: "code:requests:sum", expr: sum by (code) (requests_total) }] }]\n',
  );
};

export const steps = (from: number, to: number): readonly Step[] => {
  const times = [`--start=${from}`, `--end=${to}`];
  return [
    { args: ['check', 'healthy', '--url=SERVER'] },
    { args: ['check', 'ready', '--url=SERVER'] },
    { args: ['check', 'metrics'], inputFrom: '/metrics' },
    ...[
      'requests_total',
      '1 + 1',
      'latency',
      'requests_total[1m]',
      'scalar(one)',
      'odd',
      'nothing',
      'sum(',
    ].map((query) => ({ args: ['query', 'instant', `--time=${to}`, 'SERVER', query] })),
    { args: ['query', 'instant', '--format=json', `--time=${to}`, 'SERVER', 'latency'] },
    ...['sum by (code) (rate(requests_total[1m]))', 'latency', 'requests_total and on () nothing'].map(
      (query) => ({
        args: ['query', 'range', ...times, '--step=1m', 'SERVER', query],
      }),
    ),
    { args: ['query', 'range', '--format=json', ...times, '--step=5m', 'SERVER', 'requests_total'] },
    { args: ['query', 'range', '--header=X-Any=thing', ...times, '--step=0', 'SERVER', 'requests_total'] },
    { args: ['query', 'series', ...times, '--match=requests_total', '--match=odd', 'SERVER'] },
    { args: ['query', 'series', '--match={', 'SERVER'] },
    { args: ['query', 'labels', ...times, 'SERVER', 'code'] },
    { args: ['query', 'labels', '--match=temperature', 'SERVER', 'room'] },
    { args: ['query', 'labels', 'SERVER', 'a..b'] },
    ...['latency', 'slow_bucket', 'requests_total'].map((name) => ({
      args: [
        'query',
        'analyze',
        '--server=SERVER',
        '--type=histogram',
        '--duration=5m',
        `--time=${to}`,
        `--match=${name}`,
      ],
    })),
    { args: ['push', 'metrics', '--label=site=lab', 'SERVER', 'pushed.txt'] },
    { args: ['query', 'instant', 'SERVER', 'sum by (site, by, job) ({__name__=~"pushed_total|weight"})'] },
    {
      args: [
        'tsdb',
        'create-blocks-from',
        'rules',
        '--url=SERVER',
        `--start=${from}`,
        `--end=${to}`,
        '--eval-interval=15s',
        '--output-dir=blocks',
        'backfill.yml',
      ],
    },
    { args: ['tsdb', 'dump', 'blocks'] },
    { args: ['debug', 'metrics', 'SERVER'] },
    { args: ['debug', 'pprof', 'SERVER'] },
    { args: ['debug', 'all', 'SERVER'] },
  ];
};

/** Files for the commands that need no server: rules and unit tests, some of them wrong. */
export const OFFLINE: readonly { readonly command: 'config' | 'rules' | 'tests'; readonly text: string }[] = [
  { command: 'rules', text: RULES },
  { command: 'rules', text: 'groups: [{ name: g, rules: [{ record: a, expr: sum( }] }]' },
  { command: 'rules', text: 'groups: [{ name: g, rules: [{ record: a-b, expr: 1 }] }]' },
  {
    command: 'rules',
    text: 'groups: [{ name: g, rules: [{ alert: A, expr: 1, annotations: { a: "{{ $x }}" } }] }]',
  },
  { command: 'rules', text: 'groups: [{ name: g }, { name: g }]' },
  { command: 'rules', text: 'groups: [{ name: g, rules: [{ expr: 1 }] }]' },
  { command: 'rules', text: 'groups: [{ name: g, rule: [] }]' },
  { command: 'config', text: 'scrape_configs: [{ job_name: a, static_configs: [{ targets: [b:1] }] }]' },
  { command: 'config', text: 'scrape_configs: [{ job_name: a }, { job_name: a }]' },
  { command: 'config', text: 'scrape_configs: [{ job_name: a, scrape_intervall: 1m }]' },
  { command: 'config', text: 'global: { scrape_interval: 5s, scrape_timeout: 10s }' },
  { command: 'config', text: 'remote_write: [{ url: "http://a", write_relabel_configs: [{ regex: "(" }] }]' },
  ...[
    { values: '1+1x5', expected: 6 },
    { values: '1 _ 3 stale', expected: 5 },
    { values: '{{schema:0 count:3 sum:4 buckets:[1 2]}}x5', expected: 1 },
  ].map(({ values, expected }) => ({
    command: 'tests' as const,
    text: `rule_files: [rules.yml]
evaluation_interval: 1m
tests:
  - interval: 1m
    input_series: [{ series: 'temperature{room="attic"}', values: '${values}' }]
    alert_rule_test:
      - { eval_time: 5m, alertname: Warm, exp_alerts: [] }
    promql_expr_test:
      - { eval_time: 5m, expr: temperature, exp_samples: [{ labels: 'temperature{room="attic"}', value: ${expected} }] }
`,
  })),
];
