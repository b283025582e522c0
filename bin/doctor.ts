import { setTimeout as pause } from 'node:timers/promises';

import type { ConfigManager } from '#lib/settings/config-manager.ts';
import { createConfigManager, readConfig } from '#lib/settings/config-manager.ts';
import type { Loaded } from '#lib/settings/load.ts';
import type { Ms } from '#lib/model/time.ts';
import { createConnector } from '#lib/runtime/network/connector.ts';
import { connectionsNeeded } from '#lib/targets/connections-needed.ts';

import { checkKubernetes } from './doctor/kubernetes.ts';
import { unknown } from './doctor/result.ts';
import type { CheckResult } from './doctor/result.ts';
import { checkHeld } from './doctor/held.ts';
import { checkClock, checkDisk, checkLimits } from './doctor/machine.ts';
import { checkReceivers, checkTargets } from './doctor/network.ts';
import { checkSettings, checkWebConfig } from './doctor/settings.ts';
import type { Options } from './options.ts';
import { environmentOf, listenOf } from './serve.ts';

type Section = readonly [title: string, findings: readonly CheckResult[]];

/** More passed checks in a section are only counted. */
const MAX_PASSED = 10;
const DISCOVERY_S = 10;

/** Discovery never says that it is complete. So this waits for targets or an error of each job, then for a second without news. */
const waitForDiscovery = async (manager: ConfigManager): Promise<void> => {
  const { scrapes, heartbeats, clusters, alerting } = manager.current();
  const jobs = [
    ...[...scrapes, ...heartbeats].filter(({ discoveries }) => discoveries.length > 0),
    ...clusters.filter(({ discovery }) => discovery !== undefined),
  ];
  if (jobs.length === 0 && alerting.alertmanagers.every(({ discoveries }) => discoveries.length === 0))
    return;
  let before = '';
  for (let second = 0; second < DISCOVERY_S; second += 1) {
    const found = manager.discovered();
    const lists = [
      ...found.scrapes,
      ...found.heartbeats,
      ...manager.current().clusters.map(({ name, members }) => [name, members] as const),
    ];
    const hasResult = (name: string): boolean =>
      lists.some(([job, list]) => job === name && list.length > 0) ||
      found.errors.some((text) => text.startsWith(`${name}: `));
    const now = JSON.stringify(lists);
    if (now === before && jobs.every(({ name }) => hasResult(name))) return;
    before = now;
    await pause(1000);
  }
};

async function* checkMonitoring(first: Extract<Loaded, { ok: true }>): AsyncGenerator<Section> {
  const connector = createConnector(first.config.unblockedAddresses);
  const discovery = new AbortController();
  const ignore = (): void => undefined;
  const manager = await createConfigManager({
    file: first.config.file,
    first,
    connector,
    now: Date.now,
    onChange: ignore,
    record: ignore,
    signal: discovery.signal,
  });
  await waitForDiscovery(manager);
  const [config, discovered] = [manager.current(), manager.discovered()];
  discovery.abort();
  const skews: Ms[] = [];
  yield ['Limits', checkLimits(connectionsNeeded(config, discovered))];
  yield ['Targets', await checkTargets(config, discovered, connector, (skew) => skews.push(skew))];
  if (config.kubernetes !== null)
    yield ['Kubernetes', await checkKubernetes(config.kubernetes, config, connector)];
  yield ['Clock', checkClock(skews)];
  yield ['Receivers', await checkReceivers(config, connector)];
}

async function* checkAll(options: Options): AsyncGenerator<Section> {
  const env = Object.assign(process.env, await environmentOf(options));
  const loaded = await readConfig(env.QUORATE_CONFIG ?? null);
  const start = { listen: listenOf(options), isInsecure: options.insecure === true };
  yield [
    'Configuration',
    [...(await checkSettings(loaded, start)), ...checkWebConfig(env.QUORATE_WEB_CONFIG)],
  ];
  yield ['Disk', checkDisk(env.QUORATE_DATA ?? (loaded.ok ? loaded.config.storage.path : null) ?? 'data')];
  if (loaded.ok && loaded.config.postgres !== null)
    yield [
      'PostgreSQL',
      [await (await import('./doctor/postgres.ts')).checkPostgres(loaded.config.postgres)],
    ];
  if (loaded.ok) yield* checkMonitoring(loaded);
  else
    yield [
      'Limits, targets, clock and receivers',
      [unknown('not checked', 'correct the configuration first')],
    ];
  yield ['Held requests', await checkHeld(options.url)];
}

const print = ([title, findings]: Section): void => {
  const line = (label: string, text: string): void =>
    console.log(`  ${label.padEnd(8)} ${text.replaceAll(/\p{Cc}+/gu, ' ')}`);
  const passed = findings.filter(({ level }) => level === 'ok');
  console.log(title);
  for (const { text } of passed.slice(0, MAX_PASSED)) line('ok', text);
  if (passed.length > MAX_PASSED) line('ok', `and ${passed.length - MAX_PASSED} more`);
  for (const finding of findings) {
    if (finding.level === 'ok') continue;
    line(finding.level, finding.text);
    line('', `→ ${finding.remedy}`);
  }
};

/** `quorate doctor`: checks what a server with these options would find. @returns the exit code: 1 after an error */
export const doctor = async (options: Options): Promise<number> => {
  const counts = { ok: 0, unknown: 0, warning: 0, error: 0 };
  for await (const section of checkAll(options)) {
    print(section);
    for (const { level } of section[1]) counts[level] += 1;
  }
  console.log(`\nErrors: ${counts.error}, warnings: ${counts.warning}, not checked: ${counts.unknown}`);
  return counts.error > 0 ? 1 : 0;
};
