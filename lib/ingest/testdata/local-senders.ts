import type { PushAccess } from '../network/push-listeners.ts';

/** This machine may push, and needs no token. */
export const LOCAL_SENDERS: PushAccess = {
  isInsecure: false,
  needsToken: () => false,
  refusalOf: async () => null,
};
