import { parseScrapeAddress } from '#lib/model/targets/host-port.ts';

import type { DiscoveredGroup } from './discovery.ts';

type Report = (path: readonly (string | number)[], message: string) => void;

const isMapping = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

const readGroup = (group: unknown, areAddresses: boolean, report: Report): DiscoveredGroup[] => {
  const leaveOut = (path: readonly string[], message: string): [] => {
    report(path, `this group is left out: ${message}`);
    return [];
  };
  if (!isMapping(group)) return leaveOut([], 'it must be a mapping with targets and labels');
  const keys = Object.keys(group);
  // Go writes the fields of a struct with capitals, and reads them in any case.
  const keyOf = (name: string): string => keys.find((key) => key.toLowerCase() === name) ?? name;
  const [targetsKey, labelsKey] = [keyOf('targets'), keyOf('labels')];
  const [listed, given] = [group[targetsKey] ?? [], group[labelsKey] ?? {}];
  if (!Array.isArray(listed)) return leaveOut([targetsKey], 'targets must be a list');
  if (!isMapping(given)) return leaveOut([labelsKey], 'labels must be a mapping of names to values');
  if (!keys.includes(targetsKey) && keys.some((key) => key !== labelsKey))
    return leaveOut([], 'it has no targets; check the spelling');
  for (const key of keys.filter((each) => each !== targetsKey && each !== labelsKey))
    report([key], `unknown key ${key} has no effect; remove it or correct the spelling`);
  const labels = Object.entries(given).flatMap(([name, value]) => {
    if (typeof value !== 'object') return [[name, String(value)] as const];
    if (value !== null) report([labelsKey, name], `label ${name} is left out: its value must be a text`);
    return [];
  });
  const targets = listed.flatMap((written: unknown, i) => {
    const target = typeof written === 'string' ? written.trim() : written;
    const parsed = typeof target === 'string' && areAddresses ? parseScrapeAddress(target) : null;
    if (typeof target === 'string' && parsed?.ok !== false) return target;
    report(
      [targetsKey, i],
      `this target is left out: ${parsed?.ok === false ? parsed.error : 'write host:port'}`,
    );
    return [];
  });
  return [{ targets, labels: Object.fromEntries(labels) }];
};

/**
 * Reads the target groups of a file or an HTTP response. Null counts as absent. An invalid group, target or label is
 * reported, and costs only itself.
 * @param areAddresses whether targets must be addresses
 */
export const readTargetGroups = (
  groups: readonly unknown[],
  areAddresses: boolean,
  report: Report,
): DiscoveredGroup[] =>
  groups.flatMap((group, i) =>
    readGroup(group ?? {}, areAddresses, (path, message) => report([i, ...path], message)),
  );
