import { refusal } from '#lib/model/refusal.ts';
import type { Scope } from '#lib/model/rights/role.ts';
import type { Ms } from '#lib/model/time.ts';

import { hashSecret, newId, newSecret } from './store.ts';
import type { Store, Token } from './store.ts';

/** Makes tokens recognizable, for example to programs that search repositories for secrets. */
const PREFIX = 'quorate_';
const MAX_TOKENS = 1000;

export interface NewToken {
  readonly name: string;
  readonly scope: Scope;
  /** The only cluster that it may read; null: all. */
  readonly cluster: string | null;
  /** The clusters in which it may also make changes; absent: none. */
  readonly editorOf?: readonly string[];
  /** Null: never. */
  readonly expiresAt: Ms | null;
  readonly createdBy: string;
}

/** API tokens, for programs. */
export const createTokens = (store: Store, now: () => Ms) => ({
  /** Also those that have expired, so that users find out why a program is rejected. */
  list: (): readonly Token[] => store.read().tokens,
  create: store.transaction((given: NewToken): { readonly token: Token; readonly secret: string } => {
    const { tokens } = store.read();
    if (tokens.length >= MAX_TOKENS)
      throw refusal('too-large', `there are ${MAX_TOKENS} tokens already; delete those that nobody uses`);
    if (tokens.some(({ name }) => name === given.name))
      throw refusal('conflict', `there is a token "${given.name}" already`);
    const secret = `${PREFIX}${newSecret()}`;
    const token = {
      editorOf: [],
      ...given,
      id: newId(),
      hash: hashSecret(secret),
      createdAt: now(),
      lastUsedAt: null,
    };
    store.change({ tokens: [...tokens, token] });
    return { token, secret };
  }),
  revoke: store.transaction((id: string): void => {
    const { tokens } = store.read();
    if (!tokens.some((token) => token.id === id)) throw refusal('not-found', `no token has the id "${id}"`);
    store.change({ tokens: tokens.filter((token) => token.id !== id) });
  }),
});
