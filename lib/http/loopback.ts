import 'server-only';

import { isLoopbackAddress } from './client-address.ts';
import { isForwarded } from './forwarded.ts';
import { isLoopbackHost } from './guard.ts';
import { Problem } from './problem.ts';
import { currentResponse } from './server.ts';

const SAMPLE_CLUSTER =
  'the sample cluster is started, broken and stopped only on the machine that runs Quorate: open it there by a loopback address';

/**
 * Rejects requests from other machines, and those that a proxy has forwarded.
 * @param reason what to tell the client
 * @throws Problem `loopback-only`
 */
export const requireLoopback = ({ headers }: Request, reason = SAMPLE_CLUSTER): void => {
  const origin = headers.get('origin');
  const isLocal =
    isLoopbackAddress(currentResponse()?.req.socket.remoteAddress ?? '') &&
    !isForwarded(headers) &&
    (origin === null || isLoopbackHost(URL.parse(origin)?.host ?? ''));
  if (!isLocal) throw new Problem('loopback-only', reason);
};
