import { isDeepStrictEqual } from 'node:util';

import { z } from 'zod';

import type { Ms } from '#lib/model/time.ts';
import { reportTrouble } from '#lib/runtime/troubles.ts';

import { affectsAlerts, differingParts, DISCOVERED_PART } from '../digests.ts';
import type { Digests } from '../digests.ts';
import type { OtherReplica } from './peers.ts';
import type { Replica } from './replica.ts';

const digests = z.record(z.string(), z.string());
const namedDigests = z.object({ name: z.string(), digests });

const ANSWER_MS: Ms = 1000;
/** Longer than it takes a rollout to reach all replicas. */
const LASTING_MS: Ms = 120_000;
const TROUBLE_MS: Ms = 15_000;

/**
 * Compares what the replicas have loaded, and reports lasting differences. The leader stores all digests, so that its
 * successor knows them even if the two never ran together.
 * @param now monotonic
 * @returns a function to call every few seconds with this replica's unkeyed digests. It says whether another replica,
 * silent or not, may have alerts that this one can't evaluate
 */
export const createComparison = (
  replica: Pick<Replica, 'objects' | 'calls' | 'others' | 'digestOf' | 'isActing'>,
  ownName: string,
  now: () => Ms,
): ((loaded: Digests) => Promise<boolean>) => {
  const stored = replica.objects.collection({
    name: 'replica_digests',
    schema: namedDigests,
    idOf: ({ name }) => name,
  });
  const heard = new Map<string, Digests>();
  let differsSince: ReadonlyMap<string, Ms> = new Map();
  let isStoring = false;
  replica.calls.set('digests', () => heard.get(ownName));

  const ask = async ({ name, call }: OtherReplica) => {
    const answer = digests.safeParse(await call('digests', null, ANSWER_MS).catch(() => null)).data;
    if (answer !== undefined && name !== ownName) heard.set(name, answer);
    const known = answer ?? stored.get(name)?.digests ?? heard.get(name);
    return known === undefined ? [] : { name, digests: known, isSilent: answer === undefined };
  };
  const store = (all: readonly z.infer<typeof namedDigests>[]): void => {
    if (isStoring || all.every((each) => isDeepStrictEqual(each, stored.get(each.name)))) return;
    isStoring = true;
    void replica.objects
      .change(() => stored.replace(all))
      .catch(() => undefined) // the database has its own alert
      .finally(() => (isStoring = false));
  };

  return async (loaded) => {
    const own = Object.fromEntries(
      Object.entries(loaded).map(([part, text]) => [part, replica.digestOf(text)]),
    );
    heard.set(ownName, own);
    const others = (await Promise.all(replica.others().map(ask))).flat();
    const found = others.flatMap((other) =>
      differingParts(own, other.digests).map((part) => ({ ...other, part })),
    );
    // A replica that is down can't follow discovery.
    const reportable = found.filter(({ part, isSilent }) => !(isSilent && part === DISCOVERED_PART));
    differsSince = new Map(reportable.map(({ part }) => [part, differsSince.get(part) ?? now()]));
    if (replica.isActing()) {
      const named = others.filter(({ name }) => name !== ownName);
      store([{ name: ownName, digests: own }, ...named.map(({ isSilent: _isSilent, ...other }) => other)]);
      for (const [part, since] of differsSince) {
        if (now() - since < LASTING_MS) continue;
        const names = reportable.filter((each) => each.part === part).map(({ name }) => name);
        reportTrouble({
          kind: 'replicas-differ',
          subject: part,
          reason: `The leader ${ownName} differs from ${names.join(', ')}.`,
          lastsMs: TROUBLE_MS,
        });
      }
    }
    return found.some(({ part }) => affectsAlerts(part));
  };
};
