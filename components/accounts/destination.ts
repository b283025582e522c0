import { useSyncExternalStore } from 'react';

import { withBasePath } from '#lib/model/base-path.ts';
import { isHandlerPath, routedPath } from '#lib/model/handler-path.ts';
import { ownTarget } from '#lib/model/own-target.ts';

const KEPT = 'quorate-login-to';
/** Long enough to tell from an anchor, and short enough for a secret that a chat has cut off. */
const SECRET = /^#([\w-]{16,})/;

const onHashChange = (listener: () => void): (() => void) => {
  addEventListener('hashchange', listener);
  return () => removeEventListener('hashchange', listener);
};

/** The tab remembers its destination, because a Quorate that restarts during a login at the provider forgets it. */
export const keepDestination = (to: string): void => {
  try {
    sessionStorage.setItem(KEPT, to);
  } catch {
    // Storage may be turned off.
  }
};

const kept = (): string | null => {
  try {
    return sessionStorage.getItem(KEPT);
  } catch {
    return null;
  }
};

/**
 * What the address of the login page asks for. Its fragment is the secret of an invitation, or else the anchor of the
 * wanted page, which browsers keep through a redirect and never send.
 * @param wanted the parameter `to`
 * @param isLost whether the server has forgotten the destination
 */
export const useDestination = (
  wanted: string | null,
  isLost: boolean,
): { readonly to: string; readonly invitation: string | null } => {
  const hash = useSyncExternalStore(
    onHashChange,
    () => location.hash,
    () => null,
  );
  if (hash === null) return { to: wanted ?? '/', invitation: null };
  const invitation = wanted === null ? (SECRET.exec(hash)?.[1] ?? null) : null;
  const to = wanted ?? (isLost ? kept() : null) ?? '/';
  return { to: invitation !== null || to.includes('#') ? to : to + hash, invitation };
};

/** Opens the page that the user wanted. Only our own: `to` may come from a link elsewhere. */
export const goOn = (to: string): void => location.replace(withBasePath(ownTarget(to, location.origin)));

/** The same without a click of the user, so that a link on another site must not reach the API by it. */
export const goOnUnasked = (to: string): void =>
  goOn(isHandlerPath(routedPath(location.origin + ownTarget(to, location.origin))) ? '/' : to);
