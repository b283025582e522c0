import { setTimeout as pause } from 'node:timers/promises';

import type { Member } from '#bench/harness/cluster/system.ts';
import { eventually } from '#bench/harness/wait.ts';
import type { MaintenanceDto, StopAnswerDto } from '#lib/maintenance/api/schema.ts';
import type { Ms } from '#lib/model/time.ts';

import { ALERT_MS, gapsIn } from './outcome.ts';
import type { Stop } from './outcome.ts';
import type { Scene, Watcher } from './scene.ts';

/** Several servers in Java may start at once. */
const RECOVERY_MS: Ms = 150_000;
/** A margin must have stood for this long. */
const STEADY_MS: Ms = 5000;
const WRITES_IN_A_ROW = 4;

const askToStop = ({ address }: Member, { product }: Watcher): Promise<StopAnswerDto> =>
  product.get(`/api/ok-to-stop?host=${address}`);

/** A yes for a member that is down in an outage promises nothing. */
const isPromise = ({ answer, clusters }: StopAnswerDto): boolean =>
  answer === 'yes' && clusters.every(({ reason }) => reason.code !== 'stop.already-down');

/** The watchers whose ok-to-stop says yes to the host of a member. */
const allowing = async (member: Member, { watchers }: Scene): Promise<Watcher[]> => {
  const answers = await Promise.all(watchers.map((watcher) => askToStop(member, watcher)));
  const promises = answers.map(isPromise);
  return watchers.filter((_, i) => promises[i]);
};

const reasonsFor = async (members: readonly Member[], { watchers }: Scene): Promise<string> => {
  const answers = await Promise.all(
    members.flatMap((member) => watchers.map((each) => askToStop(member, each))),
  );
  return [...new Set(answers.flatMap(({ clusters }) => clusters.map(({ reason }) => reason.text)))].join(' ');
};

const hasMargin = ({ verdicts }: Watcher): boolean =>
  verdicts.filter(({ at }) => at > Date.now() - STEADY_MS).every(({ margin }) => (margin ?? 0) > 0);

/** Waits until writes go on after a stop, or have failed for longer than a failover takes. */
const watchWrites = async (stop: Omit<Stop, 'to'>, { operator, stops }: Scene): Promise<void> => {
  const patienceMs = ALERT_MS + (operator.system.failoverMs ?? 0);
  const stoppedAt = Date.now();
  await eventually('writes go on or fail', () => {
    const writes = operator.writes.filter(({ from }) => from > stoppedAt);
    const last = writes.slice(-WRITES_IN_A_ROW);
    return (
      (last.length === WRITES_IN_A_ROW && last.every(({ isAccepted }) => isAccepted)) ||
      gapsIn(writes).some(({ from, to }) => to - from >= patienceMs) ||
      Date.now() - stoppedAt > 2 * patienceMs
    );
  });
  stops.push({ ...stop, to: Date.now() });
};

/**
 * Takes Quorate at its word during a fault: kills the first member that ok-to-stop allows, or else the first one if there is a margin.
 * @returns the member that is down now
 */
export const killIfPromised = async (given: readonly Member[], scene: Scene): Promise<Member | null> => {
  const { operator, watchers } = scene;
  if (operator.writes.at(-1)?.isAccepted !== true) return null;
  // Where nothing fails over, the margin counts only replicas.
  const [leader] = operator.system.switchOver === undefined ? [] : await operator.leaderFirst();
  const members = given.filter((member) => member !== leader);
  const withMargin = watchers.filter(hasMargin);
  const allowed = await Promise.all(members.map((member) => allowing(member, scene)));
  const index = Math.max(
    0,
    allowed.findIndex(({ length }) => length > 0),
  );
  const member = members[index];
  const by = [...new Set([...(allowed[index] ?? []), ...withMargin])].map(({ name }) => name);
  if (member === undefined || by.length === 0) return null;
  const from = Date.now();
  await (withMargin.length > 0 ? operator.kill(member) : operator.shutDown(member));
  await watchWrites({ member: member.name, by, from }, scene);
  return member;
};

/** @param by the watchers that have allowed it */
const restartInMaintenance = async (
  member: Member,
  by: Stop['by'],
  scene: Scene,
  first?: () => Promise<unknown>,
): Promise<void> => {
  const { operator, watchers } = scene;
  const maintenances = await Promise.all(
    watchers.map(async ({ product }) => {
      const body = { host: [member.address], force: true };
      const { id } = await product.change<MaintenanceDto>('POST /api/maintenance', body);
      return { product, path: `/api/maintenance/${id}` };
    }),
  );
  const from = Date.now();
  await first?.();
  await operator.shutDown(member);
  await watchWrites({ member: member.name, by, from }, scene);
  await operator.restart([member]);
  await pause(1000);
  for (const { product, path } of maintenances) {
    let waiting: readonly unknown[] = [];
    const isBack = async (): Promise<boolean> => {
      ({ waiting } = await product.get<{ waiting: unknown[] }>(`${path}/progress`));
      return waiting.length === 0;
    };
    await eventually(() => `the return of ${JSON.stringify(waiting)}`, isBack, RECOVERY_MS, 500);
    await product.change(`DELETE ${path}`);
  }
};

/**
 * Restarts the first of some members that gets a yes, as soon as it does, in a maintenance.
 * @throws Error if none gets one, or it doesn't catch up
 */
export const restartWhenAllowed = async (members: readonly Member[], scene: Scene): Promise<void> => {
  const findAllowed = async () => {
    for (const member of members) {
      const by = await allowing(member, scene);
      if (by.length > 0) return { member, by: by.map(({ name }) => name) };
    }
    return null;
  };
  const { member, by } = await eventually('a yes', findAllowed, RECOVERY_MS, 500).catch(async () => {
    throw new Error(`ok-to-stop gives no yes: ${await reasonsFor(members, scene)}`);
  });
  await restartInMaintenance(member, by, scene);
};

/** Restarts every member, the leader last. Where nothing fails over, ok-to-stop must refuse that one, so it hands over first. */
export const restartAll = async (scene: Scene): Promise<void> => {
  const { switchOver } = scene.operator.system;
  const all = await scene.operator.leaderFirst();
  const [leader, successor] = all;
  for (const member of all.slice(switchOver === undefined ? 0 : 1).toReversed())
    await restartWhenAllowed([member], scene);
  if (switchOver === undefined || leader === undefined || successor === undefined) return;
  if ((await allowing(leader, scene)).length > 0)
    throw new Error('ok-to-stop allows a leader that nothing replaces');
  await restartInMaintenance(leader, [], scene, () => switchOver(leader, successor, all));
};
