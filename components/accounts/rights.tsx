import { useInstant } from '#components/shell/instant.tsx';
import { isWithin } from '#lib/model/rights/cluster-scope.ts';
import type { ClusterScope } from '#lib/model/rights/cluster-scope.ts';

import { useReader } from './reader.tsx';

/** What the reader may change. Pages hide what the server would reject. */
export const useRights = () => {
  const { accounts, user } = useReader();
  const isEditor = !accounts || (user !== null && user.role !== 'viewer');
  const editorOf = user?.editorOf ?? [];
  return {
    /** Whether they may change all clusters, and what belongs to none. */
    isEditor,
    isAdministrator: !accounts || user?.role === 'administrator',
    /** The clusters in which a viewer may make changes. */
    editorOf,
    isAnyEditor: isEditor || editorOf.length > 0,
    mayChange: (scope: ClusterScope): boolean => isEditor || isWithin(scope, editorOf),
  };
};

/** Whether settings that belong to no cluster can't be changed: by this reader, or at the page's time. */
export const useIsReadOnly = (): boolean => {
  const { isPast } = useInstant();
  return !useRights().isEditor || isPast;
};

/** Shown only to editors of all clusters. */
export const ForEditors = ({ children }: { children: React.ReactNode }) =>
  useRights().isEditor ? children : null;
