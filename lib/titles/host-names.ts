import { isLoopback } from '#lib/model/clusters/place.ts';
import type { Labels } from '#lib/model/series/labels.ts';

/** What hosts call themselves, by the `instance` of their node exporters. */
export type HostNames = ReadonlyMap<string, string>;

/** Every page gets all of them. */
const MAX_NAMES = 1000;
const IP_AND_PORT = /^(?:[\d.]+|\[[\da-f:.]+\]):\d+$/i;
/** An exporter may report any text, and it goes into messages. */
const HOST_NAME = /^\w[\w.-]{0,63}$/;

/**
 * Names the exporters that are known only by an IP address. A name or an address that several share names nothing.
 * @param series those of `node_uname_info`
 * @param known a host that is down keeps its name, until another one reports it
 */
export const hostNamesOf = (series: readonly Labels[], known: HostNames): HostNames => {
  const reports = series.map(
    ({ instance = '', host, nodename = '' }) => [instance, host ?? nodename] as const,
  );
  const byInstance = Map.groupBy(reports, ([instance]) => instance);
  const byName = Map.groupBy(reports, ([, name]) => name);
  const current = reports.filter(
    ([instance, name]) =>
      HOST_NAME.test(name) &&
      !isLoopback(name) &&
      IP_AND_PORT.test(instance) &&
      byName.get(name)?.every(([other]) => other === instance) &&
      byInstance.get(instance)?.every(([, other]) => other === name),
  );
  const silent = [...known].filter(([instance, name]) => !byInstance.has(instance) && !byName.has(name));
  return new Map([...current, ...silent].slice(0, MAX_NAMES));
};
