import { useSnapshot } from '#components/shell/live.ts';
import { useTranslations } from '#components/translations.tsx';
import type { PartyDto } from '#lib/traces/api/schema.ts';

/** Returns a function that names a service and its node: `payment on kv-3`. Null is who sent the request. */
export const usePartyText = (): ((party: PartyDto | null) => string) => {
  const t = useTranslations();
  const { nodes } = useSnapshot();
  return (party) => {
    if (party === null) return t('traces.outside');
    const service = party.service || t('traces.unnamed');
    if (party.node === null) return service;
    const node = nodes.get(party.node)?.name ?? party.node;
    return node === service ? node : t('traces.on', { service, node });
  };
};
