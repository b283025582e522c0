import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';

import { ROOT } from '#lib/runtime/installation.ts';

import { hasPeer } from '../promql/peer.ts';
import { differences, shapeOf, withoutVolatile } from './compare.ts';
import type { Difference } from './compare.ts';
import { reasonOf } from './reasons.ts';
import { grafanaRequests, otherRequests } from './requests.ts';
import type { ApiRequest } from './requests.ts';
import { startServers } from './servers.ts';
import { OFFLINE, run, steps, writeFiles } from './session.ts';

/**
 * Sends Quorate and an installed Prometheus the same requests: those of `promtool`, those of Grafana, and the rest of
 * the HTTP API. Lists every difference with its reason, and fails if there is one without.
 */

if (!hasPeer()) {
  console.error('prometheus and promtool must be on the PATH; CONTRIBUTING.md says how to get them');
  process.exit(2);
}

/** Given to look into some of them: only these are compared, and every difference is shown. */
const only = process.argv[2] ?? null;
const isChosen = (what: string): boolean => only === null || what.includes(only);

const folder = mkdtempSync(path.join(tmpdir(), 'promtool-'));
const servers = await startServers(folder);
const { ours, theirs, from, to } = servers;
const quorate = path.join(ROOT, 'bin/quorate.ts');

/** Replaces what differs by nature: addresses, folders and the current time. */
const neutral = (text: string, base: string): string =>
  text
    .replaceAll(folder, 'FOLDER')
    .replaceAll(base, 'SERVER')
    .replaceAll(base.replace('http://', ''), 'SERVER')
    .replaceAll(/(?<=^time=)\S+/gm, 'NOW')
    .replaceAll(/(?<=@\[|^\S+\{.*\} \S+ )1\d{9}(?:\.\d+|\d{3})(?=\]|$)/gm, 'NOW');

const send = async (base: string, { line, form, isShape }: ApiRequest): Promise<unknown> => {
  const [method = '', address = ''] = line.split(' ', 2);
  const response = await fetch(base + address, {
    method,
    ...(form === undefined ? {} : { body: new URLSearchParams(form) }),
  });
  const type = (response.headers.get('content-type') ?? '').toLowerCase().replace(/;\s*/g, '; ');
  const text = await response.text();
  const isJson = type.startsWith('application/json');
  const parsed: unknown = isJson ? JSON.parse(neutral(text, base)) : neutral(text, base).split('\n');
  const body = isShape === true && response.ok ? shapeOf(parsed) : withoutVolatile(parsed);
  return { status: response.status, type, body };
};

const counts = { same: 0, explained: 0, unexplained: 0 };

const report = (what: string, found: readonly Difference[]): void => {
  if (found.length === 0) {
    counts.same += 1;
    return;
  }
  const reasons = Map.groupBy(found, (difference) => reasonOf(what, difference));
  counts[reasons.has(null) ? 'unexplained' : 'explained'] += 1;
  console.log(`- \`${what}\``);
  for (const [reason, [first, ...more]] of reasons) {
    if (first === undefined) continue;
    if (only !== null) console.log([first, ...more]);
    const example = `\`${first.place}\`: \`${first.ours}\` | \`${first.theirs}\``;
    console.log(
      `  - ${reason ?? 'NOT EXPLAINED'} (${example}${more.length === 0 ? '' : `, and ${more.length} more`})`,
    );
  }
};

const section = async (title: string, body: () => Promise<void>): Promise<void> => {
  const before = { ...counts };
  console.log(`\n### ${title}\n`);
  await body();
  const [same, explained, unexplained] = [
    counts.same - before.same,
    counts.explained - before.explained,
    counts.unexplained - before.unexplained,
  ];
  console.log(
    `\n${same} have equal responses, ${explained} differ for the reasons above, ${unexplained} without a reason.`,
  );
};

console.log(
  `Quorate and Prometheus ${servers.version} with the same configuration, rules, target and samples. Of each difference: where, ours, theirs.`,
);

const both = async (requests: readonly ApiRequest[]): Promise<void> => {
  for (const request of requests) {
    const form = request.form === undefined ? '' : ` ${new URLSearchParams(request.form)}`;
    const what = decodeURIComponent(request.line + form.replaceAll('+', ' '));
    if (!isChosen(what)) continue;
    const [own, other] = await Promise.all([send(ours, request), send(theirs, request)]);
    report(what, differences(own, other));
  }
};

try {
  await section('Grafana', () => both(grafanaRequests(from, to)));
  await section('The rest of the API', () => both(otherRequests(from, to)));
  await section('promtool with a server', async () => {
    const places = [ours, theirs].map((base, i) => ({ base, cwd: path.join(folder, `session-${i}`) }));
    for (const { cwd } of places) writeFiles(cwd);
    for (const { args, inputFrom } of steps(from, to)) {
      const what = `promtool ${args.join(' ')}`;
      if (!isChosen(what)) continue;
      const ran = await Promise.all(
        places.map(async ({ base, cwd }) => {
          const input = inputFrom === undefined ? '' : await (await fetch(base + inputFrom)).text();
          const { code, out } = await run(
            'promtool',
            args.map((arg) => arg.replace('SERVER', base)),
            { cwd, input },
          );
          return { code, out: neutral(out, base).split('\n') };
        }),
      );
      report(what, differences(ran[0], ran[1]));
    }
  });
  await section('Commands without a server', async () => {
    const cwd = path.join(folder, 'session-0');
    const COMMANDS = {
      config: [['check-config'], ['check', 'config']],
      rules: [['check-rules'], ['check', 'rules']],
      tests: [['test-rules'], ['test', 'rules']],
    } as const;
    writeFileSync(path.join(cwd, 'rules.yml'), OFFLINE[0]?.text ?? '');
    for (const [i, { command, text }] of OFFLINE.entries()) {
      const file = `${command}-${i}.yml`;
      writeFileSync(path.join(cwd, file), text);
      const [own, other] = COMMANDS[command];
      const what = `promtool ${other.join(' ')}\`, \`${text.trim().split('\n')[0]}`;
      if (!isChosen(what)) continue;
      // The promtool of version 2 rejects files that are valid now.
      const ran = await Promise.all([
        run(process.execPath, ['--conditions=react-server', quorate, ...own, file], { cwd }),
        run(path.join(process.env.NEWEST_PROMETHEUS ?? '', 'promtool'), [...other, file], { cwd }),
      ]);
      // Both print blank lines to the other output.
      const [mine, its] = ran.map(({ code, out }) => ({ code, out: out.split('\n').filter(Boolean) }));
      report(what, differences(mine, its));
    }
  });
} finally {
  await servers.stop();
  rmSync(folder, { recursive: true, force: true });
}
process.exit(counts.unexplained === 0 ? 0 : 1);
