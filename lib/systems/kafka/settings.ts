import { listServing } from './brokers.ts';
import type { Call, Library } from './partitions.ts';

const BROKER = 4;

/** The settings of the broker that listens at an address. Kafka leaves out the values of secrets. */
export const describeBroker = async (
  library: Library,
  call: Call,
  { host, port }: { readonly host: string; readonly port: number },
): Promise<object> => {
  const { brokers } = await listServing(library, call);
  const own = brokers.find((each) => each.host === host && each.port === port);
  if (own === undefined) return { denial: 'it isn’t listed as a broker at this address' };
  const resource = { resourceType: BROKER, resourceName: String(own.brokerId) } as const;
  const [result] = (await call(library.describeConfigsV4.api, [resource], false, false)).results;
  if (result?.errorCode !== 0)
    return { denial: `DescribeConfigs is denied or has failed, with error ${result?.errorCode}` };
  return Object.fromEntries(result.configs.map(({ name, value }) => [name, value ?? '']));
};
