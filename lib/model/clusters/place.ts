import type { Labels } from '../series/labels.ts';
import { hostIn } from '../targets/host-port.ts';

/** Where a node runs. Absent: unknown. */
export interface Place {
  readonly host?: string | undefined;
  readonly rack?: string | undefined;
  readonly zone?: string | undefined;
}

/** The name or IP address in a `host:port`. Parsing thousands of addresses as URLs would pause a thread. */
export const hostNamed = (address: string): string =>
  /^([a-z\d.-]+):\d+$/.exec(address)?.[1] ?? hostIn(address);

/** Whether a name or address means "this machine", and so may as well be a tunnel to any other. */
export const isLoopback = (name: string): boolean => /^(?:127\.0\.0\.1|::1|(?:.+\.)?localhost)$/.test(name);

interface Placed {
  readonly id: string;
  readonly labels: Labels;
  readonly address?: string | undefined;
  readonly place?: Place | undefined;
}

/** The place that a node's own labels and address give. */
const ownPlace = ({ id, labels: { host, rack, zone }, address = id }: Placed): Place => {
  const addressed = hostNamed(address);
  return { host: host ?? (addressed === id || isLoopback(addressed) ? undefined : addressed), rack, zone };
};

/** Where a node runs, with what other nodes tell about its host. */
export const placeOf = (node: Placed): Place => node.place ?? ownPlace(node);
