import { withBasePath, withoutBasePath } from '#lib/model/base-path.ts';

/** How long the answer to a logout may take after a background read has noticed the end of the session. */
const LOGOUT_MS = 3000;

let logout: { timer?: ReturnType<typeof setTimeout>; isDone?: true } | null = null;

/** The login page, which leads back to the whole address of this page. */
export const loginPath = (): string =>
  `/login?to=${encodeURIComponent(withoutBasePath(location.pathname + location.search + location.hash))}`;

/** Opens the login page after the session has ended. It leads back to this page, unless the user logged out. */
export const logIn = (): void => {
  if (logout === null) location.replace(withBasePath(loginPath()));
  else if (logout.isDone !== true)
    logout.timer ??= setTimeout(() => location.assign(withBasePath('/login')), LOGOUT_MS);
};

/**
 * Logs out, and opens the login page or the provider's page for logouts.
 * @param end ends the session, and returns the address of that page, if there is one
 * @throws if the session couldn't be ended
 */
export const logOutBy = async (end: () => Promise<string | undefined>): Promise<void> => {
  logout = {};
  const next = await end().catch((cause: unknown) => {
    logout = null;
    throw cause;
  });
  clearTimeout(logout.timer);
  logout.isDone = true;
  location.assign(next ?? withBasePath('/login'));
};
