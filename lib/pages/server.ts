import { perProcess } from '#lib/runtime/per-process.ts';

import type { SERVER_CODE } from './server-code.ts';

export type ServerCode = typeof SERVER_CODE;

const slot = perProcess<{ code?: ServerCode }>('server-code', {});

export const shareWithPages = (code: ServerCode): void => {
  slot.code = code;
};

/**
 * Code that the server has loaded already. If pages imported it, Next.js would bundle a second copy, and loading that
 * would stall the main thread.
 * @throws Error during a build, so first wait for `headers()` or `connection()`
 */
export const server = (): ServerCode => {
  if (slot.code === undefined) throw new Error('pages only work within `quorate serve`');
  return slot.code;
};
