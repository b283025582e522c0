import { valueAt } from '#lib/config/empty-values.ts';

/** The roles of the selectors that a role of Kubernetes may have besides its own. */
const RELATED_ROLES: Readonly<Record<string, readonly string[]>> = {
  pod: ['node'],
  endpoints: ['pod', 'service'],
  endpointslice: ['pod', 'service'],
};

/** What Prometheus refuses about a combination of valid settings in an entry of `*_sd_configs`; null: nothing. */
export const discoveryFault = (key: string, settings: unknown): string | null => {
  const valueOf = (name: string): unknown => valueAt(settings, [name]);
  if (key === 'dns_sd_configs')
    return String(valueOf('type') ?? 'SRV').toUpperCase() !== 'SRV' && !valueOf('port')
      ? 'only SRV records have a port; add port'
      : null;
  if (key !== 'kubernetes_sd_configs') return null;
  if (valueOf('api_server') && valueOf('kubeconfig_file'))
    return 'give api_server or kubeconfig_file, not both';
  const role = String(valueOf('role'));
  const roles = [valueOf('selectors') ?? []].flat().map((each) => String(valueAt(each, ['role'])));
  if (new Set(roles).size < roles.length) return 'two selectors have the same role; join them';
  const foreign = roles.find((each) => each !== role && RELATED_ROLES[role]?.includes(each) !== true);
  return foreign === undefined ? null : `role ${role} can’t have a selector for ${foreign}; remove it`;
};
