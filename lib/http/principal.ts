import 'server-only';

import { AsyncLocalStorage } from 'node:async_hooks';

import { isWithin } from '#lib/model/rights/cluster-scope.ts';
import type { ClusterScope } from '#lib/model/rights/cluster-scope.ts';
import { LOCAL } from '#lib/model/rights/principal.ts';
import type { Principal } from '#lib/model/rights/principal.ts';

import { Problem } from './problem.ts';

export const principals = new AsyncLocalStorage<Principal>();

/** Who makes the current request. */
export const principal = (): Principal => principals.getStore() ?? LOCAL;

/** The name that is recorded with a change. */
export const actor = (): string => principal().name;

/** Whether the sender may read only one cluster. */
export const isConfined = (): boolean => principal().cluster !== null;

/** Whether the sender may read something. A token for one cluster may only if it belongs to that cluster alone. */
export const mayRead = (scope: ClusterScope): boolean => {
  const { cluster } = principal();
  return cluster === null || isWithin(scope, [cluster]);
};

/** The start of the message that rejects an editor of some clusters. */
export const clusterEditorText = ({ kind, name, editorOf }: Principal): string =>
  `${kind === 'token' ? 'the API token' : 'the account'} "${name}" may only change what belongs to ${editorOf.join(', ')}`;

/**
 * Rejects a change by an editor of some clusters, unless it is confined to them.
 * @param findScope isn't called for those who may change everything
 * @throws Problem `forbidden`
 */
export const requireEditor = async (findScope: () => ClusterScope | Promise<ClusterScope>): Promise<void> => {
  const sender = principal();
  if (sender.permissions.includes('write')) return;
  const scope = await findScope();
  if (isWithin(scope, sender.editorOf)) return;
  const others = (scope ?? []).filter((cluster) => !sender.editorOf.includes(cluster));
  const reason =
    others.length > 0
      ? `this concerns ${others.join(', ')}`
      : `this isn’t confined to a cluster. Silences and charts need the matcher cluster="${sender.editorOf[0] ?? ''}", and alerting rules this label`;
  throw new Problem('forbidden', `${clusterEditorText(sender)}, but ${reason}`);
};
