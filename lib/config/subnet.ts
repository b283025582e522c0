import { z } from 'zod';

import { parseSubnet } from '#lib/runtime/network/blocked-addresses.ts';

/** An IP address or a CIDR. */
export const subnet = z.string().refine((value) => parseSubnet(value) !== null, {
  error: 'is not an IP address or CIDR; write for example 10.0.0.7 or 10.0.0.0/24',
});
