import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs } from 'node:util';

import { enterNamespace, isInNamespace } from '#bench/harness/namespace.ts';
import { Random } from '#bench/harness/random.ts';
import type { Ms } from '#lib/model/time.ts';
import { ROOT } from '#lib/runtime/installation.ts';

import { createFleet } from './fleet.ts';
import { startMonitors } from './monitors.ts';
import { reportOf } from './report.ts';
import type { Fault } from './report.ts';
import { NOISE, OUTAGES, PARTIAL_FAULTS } from './roles.ts';
import type { Role } from './roles.ts';

/**
 * Quorate and Prometheus watch the same 39 HTTP nodes, of which 24 break. Who reports what, and how soon?
 * The seed decides everything except which packets the kernel drops.
 */

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { seed: { type: 'string', default: '1' }, seconds: { type: 'string', default: '510' } },
});
const checkout = path.resolve(positionals[0] ?? ROOT);
const runMs: Ms = Number(values.seconds) * 1000;
enterNamespace(true);
if (!isInNamespace() || !(runMs >= 60_000) || !/^\d+$/.test(values.seed)) {
  console.error(
    'usage: npm run prove -- race [BUILT_CHECKOUT] [--seed N] [--seconds N]\nIt needs network namespaces, and at least 60 s.',
  );
  process.exit(2);
}
/** Two minutes by default: the time before the first fault, and the length of an outage. Partial faults last twice as long. */
const phaseMs: Ms = (runMs * 120) / 510;

const random = new Random(Number(values.seed));
const folder = mkdtempSync(path.join(tmpdir(), 'quorate-race-'));
const addNode = await createFleet(folder);
const cast = (role: Role) => ({ ...role, node: addNode(role.usual ?? {}, random.below(2 ** 32)) });

/** Each fault begins at a random time within a slot of its own. */
const stagger = (roles: readonly Role[], lastsMs: Ms) => {
  const slots = random.shuffled([...roles.keys()]);
  const slotMs = (runMs - phaseMs - lastsMs) / roles.length;
  return roles.map((role, i) => ({
    ...cast(role),
    lastsMs,
    afterMs: phaseMs + ((slots[i] ?? 0) + random.next()) * slotMs,
  }));
};
const faulty = [...stagger(OUTAGES, phaseMs), ...stagger(PARTIAL_FAULTS, 2 * phaseMs)];
const healthy = NOISE.map(cast);
const all = [...faulty, ...healthy];
const kinds = new Map(all.map(({ node, kind }) => [node.address, kind]));

await Promise.all(all.map(({ node }) => node.start()));
const messages = await startMonitors(checkout, folder, [...kinds.keys()]);
const began = Date.now();
for (const { node, play } of healthy) void play?.(node, runMs, new Random(random.below(2 ** 32)));
const playing = faulty.map(async ({ node, kind, play, afterMs, lastsMs }): Promise<Fault> => {
  await sleep(afterMs);
  const played = play?.(node, lastsMs, random); // the fault is in place when this returns
  const from = Date.now();
  await played;
  return { node: node.address, kind, from, to: Date.now() };
});
await sleep(runMs);

const { text, isMet } = reportOf({ began, kinds, faults: await Promise.all(playing), messages });
console.log(`${all.length} HTTP nodes in one job for ${values.seconds} s, seed ${values.seed}.\n\n${text}`);
if (isMet) rmSync(folder, { recursive: true, maxRetries: 5 });
else console.error(`The logs and data are in ${folder}.`);
process.exit(isMet ? 0 : 1); // ends all processes of the namespace
