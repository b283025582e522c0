import { useSyncExternalStore } from 'react';

import { BASE_PATH } from '#lib/model/base-path.ts';

const never = (): (() => void) => () => undefined;

/** The address at which the browser reaches Quorate; empty during server rendering. */
export const useBaseUrl = (): string =>
  useSyncExternalStore(
    never,
    () => location.origin + BASE_PATH,
    () => '',
  );
