import type { Product } from '#bench/harness/product.ts';
import type { ReceiversDto } from '#lib/alerting/receivers/api/schema.ts';
import type { RulesDto } from '#lib/alerting/rules/api/schema.ts';
import type { AddedTargetsDto } from '#lib/targets/api/schema.ts';

/** Deletes every rule, receiver and target created through the API, and heals the sample cluster. Safe to retry. */
export const cleanUp = async (product: Product): Promise<true> => {
  const { targets } = await product.get<AddedTargetsDto>('/api/targets');
  const { receivers } = await product.get<ReceiversDto>('/api/receivers');
  const { groups } = await product.get<RulesDto>('/api/rules');
  const rules = groups.filter(({ source }) => source === 'ui').flatMap((group) => group.rules);
  const paths = [
    ...targets.map(({ id }) => `/api/targets/${encodeURIComponent(id)}`),
    ...receivers
      .filter(({ source }) => source === 'ui')
      .map(({ id }) => `/api/receivers/${encodeURIComponent(id)}`),
    ...rules.map(({ id }) => `/api/rules/${encodeURIComponent(id)}`),
    '/api/demo/faults',
  ];
  for (const path of paths) {
    const response = await fetch(`${product.url}${path}`, {
      method: 'DELETE',
      headers: { 'if-match': '*', connection: 'close' },
    });
    if (!response.ok) throw new Error(`DELETE ${path}: ${response.status} ${await response.text()}`);
  }
  return true;
};
