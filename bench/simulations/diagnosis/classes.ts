import { keyOf } from '#lib/diagnosis/inference/cause.ts';
import type { Cause } from '#lib/diagnosis/inference/cause.ts';

import type { Monitor } from './monitor.ts';

const textOf = (keys: readonly string[]): string => keys.toSorted().join();

/**
 * The nodes of a cause that only means "unreachable" to the monitors. Null if the cause is more specific or of
 * another kind.
 */
const silentIn = (
  { kind, subjects, others }: Cause,
  monitors: readonly Monitor[],
): readonly string[] | null => {
  const seesHosts = monitors.some(({ offers }) => offers.exporter || offers.connects);
  if (kind === 'host-gone' || kind === 'cut-off' || kind === 'zone-outage') return subjects;
  if (kind === 'frozen') return seesHosts ? null : subjects;
  if (kind !== 'partition') return null;
  // A side is silent if all monitors are on the other one.
  return (
    [subjects, others].find((_side, i) => monitors.every(({ id }) => [others, subjects][i]?.includes(id))) ??
    null
  );
};

/**
 * The class of causes that the monitors can't tell apart. Nodes that no monitor reaches look the same whether they
 * are down or cut off, alone or together. Frozen nodes do too if nothing shows whether their host responds.
 */
export const classOf = (causes: readonly Cause[], monitors: readonly Monitor[]): string => {
  const silent = causes.flatMap((cause) => silentIn(cause, monitors) ?? []);
  const others = causes.filter((cause) => silentIn(cause, monitors) === null).map(keyOf);
  return `${textOf(others)} | ${textOf(silent)}`;
};

export const exactly = (causes: readonly Cause[]): string => textOf(causes.map(keyOf));
