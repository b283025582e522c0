import 'server-only';

import { engineOrNull } from '#lib/engine/handle.ts';
import type { Engine } from '#lib/engine/handle.ts';
import { Problem } from '#lib/http/problem.ts';

/** The running engine. @throws Problem `not-ready` */
export const live = (): Engine => {
  const engine = engineOrNull();
  if (engine === null) throw new Problem('not-ready', 'the engine is not running yet');
  return engine;
};
