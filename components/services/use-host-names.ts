import { useCallback, useMemo } from 'react';

import type { NodeRowDto } from '#lib/status/schema.ts';
import { hostOf, parseHostPort } from '#lib/model/targets/host-port.ts';

import { useInfrastructure } from './use-infrastructure.ts';

const MAX_HOSTS = 1000;

const addressOf = (text: string): string => {
  const parsed = parseHostPort(text);
  return parsed.ok ? hostOf(parsed.address) : text;
};

/** Returns a function that names the machine of a node: as its node exporter does, or else by its label. */
export const useHostNames = (): ((node: NodeRowDto) => string | undefined) => {
  const { data } = useInfrastructure({ only: 'hosts', limit: MAX_HOSTS });
  const hosts = data?.hosts;
  const names = useMemo(
    () => new Map(hosts?.map(({ instance, name }) => [addressOf(instance), name])),
    [hosts],
  );
  return useCallback(({ id, labels }) => names.get(labels.host ?? addressOf(id)) ?? labels.host, [names]);
};
