import { refusal } from '#lib/model/refusal.ts';
import type { Scope } from '#lib/model/rights/role.ts';
import type { Ms } from '#lib/model/time.ts';

import type { Grants } from './grants.ts';
import type { Grant, Maker, Right } from './ownership.ts';
import { hashSecret, newId, newSecret } from './store.ts';
import type { Store, Token } from './store.ts';

/** Makes tokens recognizable, for example to programs that search repositories for secrets. */
const PREFIX = 'quorate_';
const MAX_TOKENS = 1000;

const newTokenSecret = (): string => `${PREFIX}${newSecret()}`;

const rightTo = ({ scope, editorOf }: Token): Right =>
  editorOf.length > 0 ? { permission: 'write', clusters: editorOf } : { permission: scope };

const known = (store: Store, id: string): Token => {
  const token = store.read().tokens.find((each) => each.id === id);
  if (token === undefined) throw refusal('not-found', `no token has the id "${id}"`);
  return token;
};

export const tokenGrants = (store: Store): Grant[] =>
  store.read().tokens.map((token) => ({
    kind: 'token',
    id: token.id,
    name: token.name,
    record: token,
    needs: () => rightTo(token),
    assign: (owner) => store.putToken({ ...token, owner }),
    stop: (owner) => store.putToken({ ...token, owner, isStopped: true, hash: hashSecret(newSecret()) }),
  }));

export interface NewToken extends Maker {
  readonly name: string;
  readonly scope: Scope;
  /** The only cluster that it may read; null: all. */
  readonly cluster: string | null;
  /** The clusters in which it may also make changes; absent: none. */
  readonly editorOf?: readonly string[];
  /** Null: never. */
  readonly expiresAt: Ms | null;
}

/** API tokens, for programs. */
export const createTokens = (store: Store, grants: Grants, now: () => Ms) => ({
  /** Also those that have expired, so that users find out why a program is rejected. */
  list: (): readonly Token[] => store.read().tokens,
  create: store.transaction((given: NewToken): { readonly token: Token; readonly secret: string } => {
    const { tokens } = store.read();
    if (tokens.length >= MAX_TOKENS)
      throw refusal('too-large', `there are ${MAX_TOKENS} tokens already; delete those that nobody uses`);
    if (tokens.some(({ name }) => name === given.name))
      throw refusal('conflict', `there is a token "${given.name}" already`);
    const secret = newTokenSecret();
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
  /** Gives a token a new owner and a new secret, because the former owner knows the old one. @returns the secret */
  takeOver: store.transaction((id: string, maker: Maker): string => {
    const token = known(store, id);
    const secret = newTokenSecret();
    grants.handOver(token);
    const renewed = { hash: hashSecret(secret), isStopped: false, createdAt: now(), lastUsedAt: null };
    store.putToken({ ...token, ...maker, ...renewed });
    return secret;
  }),
  revoke: store.transaction((id: string): void => {
    const token = known(store, id);
    grants.handOver(token);
    store.change({ tokens: store.read().tokens.filter((each) => each !== token) });
  }),
});
