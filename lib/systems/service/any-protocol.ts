import { createExchangeProber } from '#lib/probes/exchange-probe.ts';
import type { Exchange } from '#lib/probes/exchange-probe.ts';

import type { WireProtocol } from './driver.ts';

/**
 * Web servers, Redis and MongoDB each answer this in their own way. It has no `Host` header and isn't a `POST`, either of
 * which Redis logs as an attack.
 */
const TO_ANY_SERVER: Exchange = {
  send: 'GET /quorate-detection HTTP/1.0\r\n\r\n',
  readReply: (received) => (received.length > 4 ? received : null),
};

/** The first request to a server whose protocol isn't known. */
export const anyProtocol: WireProtocol = {
  createProber: ({ host, port, isTls, access }, options) =>
    createExchangeProber({ host, port, ...(isTls ? { tls: access } : {}) }, TO_ANY_SERVER, options),
  loginPause: 'never',
};
