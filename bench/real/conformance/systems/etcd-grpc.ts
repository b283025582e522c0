import type { Secured } from '#bench/harness/cluster/secured-system.ts';

import { secured as etcd } from './etcd.ts';

/** As k3s and Talos run it: the client port speaks only gRPC, so there is neither `/metrics` nor `/health`. Needs etcd 3.5.9 or later. */
export const secured: Secured = (secrets) => {
  const system = etcd(secrets);
  return {
    ...system,
    variant: 'only gRPC',
    programs: async (member, all) =>
      (await system.programs(member, all)).map((command) => [
        ...command,
        '--listen-client-http-urls=https://127.0.0.1:2382',
      ]),
  };
};
