import { createExchangeProber } from '#lib/probes/exchange-probe.ts';
import type { WireProtocol } from '#lib/systems/service/driver.ts';

import { PING, readPong } from '../ping.ts';

export const cephProtocol: WireProtocol = {
  createProber: (target, options) =>
    createExchangeProber(target, { send: PING, readReply: readPong }, options),
  greets: true,
  loginPause: 'never',
};
