import type { ForwardStatus } from './network/forwarder.ts';
import type { PushListeners } from './network/push-listeners.ts';
import type { PushReceiver } from './push-receiver.ts';

export type PushService = PushReceiver &
  Pick<PushListeners, 'listeners'> & {
    /** The servers that also get what was received. */
    destinations(): readonly ForwardStatus[];
  };
