import 'server-only';

import { clusterEditorText, principals } from '#lib/http/principal.ts';
import { Problem } from '#lib/http/problem.ts';
import { queryOf } from '#lib/http/request.ts';
import { accessOf } from '#lib/http/route.ts';
import type { Description } from '#lib/http/route.ts';
import { currentResponse } from '#lib/http/server.ts';
import { servicesOrNull } from '#lib/http/services.ts';
import type { Permission, Principal } from '#lib/model/rights/principal.ts';

import { anonymous, loginNeeded } from '../principal.ts';
import { authenticate } from './authenticate.ts';
import type { AccountServices } from './services.ts';

type Params = Readonly<Record<string, string>>;

const NEEDED: Readonly<Record<Permission, string>> = {
  read: 'may not read',
  ingest: 'may not send data',
  write: 'may only read; changes need the role editor',
  administer: 'may not do this; it needs the role administrator',
};

/** Whether a request is only about one cluster. Routes without such a parameter consider `principal().cluster`. */
const isAbout = (
  cluster: string,
  route: Description,
  params: Params,
  request: Pick<Request, 'url'>,
): boolean => {
  if (route.isByCluster !== true) return false;
  if (route.path.includes('{cluster}')) return params.cluster === cluster;
  return route.query?.cluster === undefined || queryOf(request).get('cluster') === cluster;
};

/** Why a request may not use a route; null: it may. */
const refusalOf = (
  principal: Principal | null,
  route: Description,
  params: Params,
  request: Pick<Request, 'url'>,
): Problem | null => {
  const access = accessOf(route);
  // These routes check the sender themselves.
  if (access === 'open' || access === 'push' || access === 'embed') return null;
  // Nobody can be identified yet, and the engine may start before the whole body has arrived.
  const login = servicesOrNull<AccountServices>()?.accounts.settings();
  if (login === undefined) return new Problem('not-ready', 'the engine is not running yet');
  if (principal?.reportsAs !== undefined)
    return principal.reportsAs === access
      ? null
      : new Problem(
          'forbidden',
          `this token only lets the ${principal.reportsAs} "${principal.name}" report`,
        );
  if (access === 'site' || access === 'observer')
    return new Problem('unauthorized', `no ${access} has this token; Settings ▸ Instances creates one`);
  if (principal === null)
    return new Problem(
      'unauthorized',
      loginNeeded(
        login,
        'this API token isn’t valid: it is unknown, revoked or has expired. If it is the password of a proxy, let the proxy remove it',
      ),
    );
  if (access === 'user' && (principal.kind === 'user' || principal.kind === 'local')) return null;
  if (principal.cluster !== null && !isAbout(principal.cluster, route, params, request))
    return new Problem(
      'forbidden',
      `the API token "${principal.name}" may only read the cluster ${principal.cluster}`,
    );
  const needed = access === 'loopback' ? 'write' : access;
  if (needed !== 'user' && principal.permissions.includes(needed)) return null;
  // The route itself compares the clusters, once it has parsed the request.
  if (needed === 'write' && principal.editorOf.length > 0)
    return access === 'write' && route.isForClusterEditors === true
      ? null
      : new Problem('forbidden', `${clusterEditorText(principal)}; this needs an editor of all clusters`);
  if (principal.kind === 'anonymous')
    return new Problem(
      'login-needed',
      loginNeeded(login, 'log in, or send an API token as "Authorization: Bearer TOKEN"'),
    );
  return new Problem(
    'forbidden',
    needed === 'user'
      ? 'only people with an account can do this'
      : `${principal.kind === 'token' ? 'the API token' : 'the account'} "${principal.name}" ${NEEDED[needed]}`,
  );
};

/** Decides whether a request may use a route. @returns who sends it, or why it is refused */
export const admit = (
  request: Pick<Request, 'url'> & { readonly headers: Pick<Headers, 'get'> },
  route: Description,
  params: Params = {},
): Principal | Problem => {
  // Only the token of an embed decides what it shows, whoever else the reader is.
  if (route.access === 'embed') return anonymous(false);
  const sender = authenticate(request);
  return refusalOf(sender, route, params, request) ?? sender ?? anonymous(false);
};

/** Runs a handler for a principal. Its stream ends when the session or token does. */
export const runAs = async (
  principal: Principal,
  route: Description,
  run: () => Promise<Response>,
): Promise<Response> => {
  const connection = currentResponse();
  if (principal.credential !== null && route.answer === 'text/event-stream' && connection !== null) {
    const ended = servicesOrNull<AccountServices>()?.accounts.ended(principal.credential);
    const end = (): void => void connection.destroy();
    ended?.addEventListener('abort', end, { once: true });
    connection.once('close', () => ended?.removeEventListener('abort', end));
  }
  return principals.run(principal, run);
};
