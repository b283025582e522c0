import type { ConfigStatus } from '#lib/config/config-status.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import type { Naming } from '#lib/model/titles.ts';
import { perProcess } from '#lib/runtime/per-process.ts';

import { Problem } from './problem.ts';

/** What every handler may use. A feature extends it in its `api/services.ts`, and `Engine` extends all of those. */
export interface ServerServices {
  readonly config: () => ConfigStatus;
  /** As in `config`, which is too much work for each request. */
  readonly externalUrl: () => string | null;
  readonly externalLabels: () => Labels;
  /** The settings of the configuration file as YAML, without secrets. */
  readonly configText: () => string;
  readonly reload: () => Promise<void>;
  /** It stays the same object until a title or a check changes. */
  readonly naming: () => Naming;
  readonly monitorName: string;
  /** Whether other processes may serve the same state. */
  readonly isReplica?: boolean;
  readonly version: string;
  /** Aborted when shutdown starts, which ends all streams. */
  readonly stopping: AbortSignal;
}

const slot = perProcess<{ engine?: ServerServices }>('engine', {});

export const publishServices = (services: ServerServices): void => {
  slot.engine = services;
};

/** The running engine; null before it has started, and during a build. */
export const servicesOrNull = <Services extends ServerServices = ServerServices>(): Services | null =>
  (slot.engine as Services | undefined) ?? null; // an `Engine` was published

/** The running engine. @throws Problem `not-ready` */
export const runningServices = <Services extends ServerServices = ServerServices>(): Services => {
  const services = servicesOrNull<Services>();
  if (services === null) throw new Problem('not-ready', 'the engine is not running yet');
  return services;
};

/** State that belongs to one engine, such as a thread's last answer. Each engine starts with a new one from `initial`. */
export const perEngine = <State>(
  name: string,
  initial: (engine: ServerServices) => State,
): ((engine: ServerServices) => State) => {
  const states = perProcess(name, new WeakMap<ServerServices, State>());
  return (engine) => {
    const state = states.get(engine) ?? initial(engine);
    states.set(engine, state);
    return state;
  };
};
