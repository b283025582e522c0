import { z } from 'zod';

import type { ClusterScope } from '#lib/model/rights/cluster-scope.ts';
import type { Permission } from '#lib/model/rights/principal.ts';
import type { GrantKind } from '#lib/model/rights/role.ts';
import type { Ms } from '#lib/model/time.ts';

/** The stored fields that tie a secret to the account of its maker. */
export const ownershipFields = {
  /** The account's ID. Null: it was made without one, as by a token of the configuration. Absent: only `createdBy` is known. */
  owner: z.string().nullable().optional(),
  /** Its secret was dropped, because its maker lost their rights. It is kept, so that somebody can take it over. */
  isStopped: z.boolean().optional(),
};

export interface Maker {
  /** The name of an account or an API token. */
  readonly createdBy: string;
  readonly owner?: string | null | undefined;
}

export interface Owned extends Pick<Maker, 'owner'> {
  /** Absent: it is older than the record of makers. */
  readonly createdBy?: string | undefined;
  readonly createdAt?: Ms;
  readonly expiresAt?: Ms | null;
  readonly isStopped?: boolean | undefined;
}

/** What an account must be allowed to keep a secret. */
export interface Right {
  readonly permission: Permission;
  /** An editor of these clusters may, too. */
  readonly clusters?: ClusterScope;
}

/** A secret that opens something, in the terms that all kinds share. */
export interface Grant {
  readonly kind: GrantKind;
  readonly id: string;
  readonly name: string;
  readonly record: Owned;
  readonly needs: () => Right;
  /** Records the owner, within a transaction. */
  readonly assign: (owner: string) => void;
  /** Makes its secret useless, within a transaction. */
  readonly stop: (owner: string) => void;
}
