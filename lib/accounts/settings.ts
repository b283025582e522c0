import type { CommonConfig } from '#lib/config/common.ts';
import { isLoopbackListen } from '#lib/config/listen.ts';
import { BASE_PATH } from '#lib/model/base-path.ts';
import { ownOrigin } from '#lib/runtime/flags.ts';
import { ownAddress } from '#lib/runtime/network/own-addresses.ts';

import type { Accounts, AccountSettings } from './accounts.ts';
import type { AuthConfig } from './config/keys.ts';

interface WithAuth {
  readonly auth: AuthConfig;
}

/** How Quorate was started. */
export interface Start {
  /** `host:port` */
  readonly listen: string;
  /** Whether other machines may reach it without accounts (`--insecure`). */
  readonly isInsecure: boolean;
}

/** Whether the operator has chosen that nobody logs in, wherever they come from. */
export const isOpenToAll = ({ auth }: WithAuth, { listen, isInsecure }: Start): boolean =>
  isInsecure ? auth.accounts !== true : auth.accounts === false && isLoopbackListen(listen);

/** Whether other machines are known to reach Quorate, directly or through a reverse proxy. */
export const isReachedByOthers = ({ self }: Pick<CommonConfig, 'self'>, { listen }: Start): boolean =>
  !isLoopbackListen(listen) ||
  (self.externalUrl !== null && !isLoopbackListen(`${new URL(self.externalUrl).hostname}:0`));

/** Whoever isn't on this machine needs an account. The configuration can require one here, too. */
export const accountSettings = (config: WithAuth, start: Start): AccountSettings => {
  const { auth } = config;
  const isRequired = (!isLoopbackListen(start.listen) && !start.isInsecure) || auth.accounts === true;
  return {
    isRequired,
    isRequiredIfForwarded: !isRequired && !isOpenToAll(config, start),
    isAnonymousReader: auth.anonymousReading,
    tokens: auth.tokens,
    trustedProxies: auth.trustedProxies,
  };
};

/** A warning if the address turns accounts on, and so `embed.allow_unsigned` off. The file alone doesn't show that. */
export const unsignedWarnings = (
  config: WithAuth & { readonly embed: { readonly allowUnsigned: boolean } },
  start: Start,
): string[] =>
  config.embed.allowUnsigned && config.auth.accounts !== true && accountSettings(config, start).isRequired
    ? [`embed.allow_unsigned has no effect: people log in at ${start.listen}, so every embed needs a token`]
    : [];

/** Why Quorate can't start with this configuration; null: it can. */
export const accountsProblem = ({ auth }: WithAuth, start: Start): string | null =>
  auth.accounts === false && !isLoopbackListen(start.listen) && !start.isInsecure
    ? `other machines can reach ${start.listen}, but the configuration has auth.accounts: false. Remove this key, so that people log in; or listen on 127.0.0.1; or add --insecure, if everybody who reaches it may change everything`
    : null;

/** A warning if people come through a reverse proxy on this machine, and the configuration doesn't say who asks for the login. */
export const proxyWarning = (config: WithAuth & Pick<CommonConfig, 'self'>, start: Start): string | null =>
  accountSettings(config, start).isRequiredIfForwarded === true && isReachedByOthers(config, start)
    ? `people who open ${config.self.externalUrl} must log in, as long as the reverse proxy sets X-Forwarded-For or passes on Host. Add auth: { accounts: true } to the configuration, so that nothing depends on that; or accounts: false, if the proxy asks for the login`
    : null;

/** An address that other machines can open. */
export const reachable = (listen: string): string => {
  const { hostname, port } = new URL(`http://${listen}`);
  if (hostname !== '0.0.0.0' && hostname !== '[::]') return ownOrigin(listen);
  const v6 = hostname === '[::]' ? ownAddress('IPv6') : null;
  return ownOrigin(`${ownAddress('IPv4') ?? (v6 === null ? '127.0.0.1' : `[${v6}]`)}:${port || 80}`);
};

/**
 * Returns a function that prints the link for the first administrator, once it is needed. The secret is in the fragment,
 * which browsers don't send, so that no proxy logs it.
 */
export const createAnnouncement = (
  {
    isInUse,
    users,
  }: Pick<Accounts, 'isInUse'> & { readonly users: Pick<Accounts['users'], 'firstInvitation'> },
  listen: string,
): ((externalUrl: string | null) => void) => {
  let isPrinted = false;
  return (externalUrl) => {
    const secret = isPrinted || !isInUse() ? null : users.firstInvitation();
    if (secret === null) return;
    isPrinted = true;
    const url = (externalUrl ?? reachable(listen) + BASE_PATH).replace(/\/$/, '');
    console.log(
      `There is no administrator yet. Create the first account by this link, which is valid once, at any address of Quorate: ${url}/login#${secret}`,
    );
  };
};
