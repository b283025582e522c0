import path from 'node:path';

import type { KubeConfig } from '@kubernetes/client-node';

import type { Access } from '#lib/model/targets/access.ts';
import { proxyFor } from '#lib/runtime/network/proxy.ts';

const NAME = 'api';

const userOf = ({ authorization, tls }: Access) => {
  const [type = '', credentials = ''] = (authorization ?? '').split(' ');
  const [username, password] =
    type === 'Basic' ? Buffer.from(credentials, 'base64').toString().split(/:(.*)/s) : [];
  const base64 = (text: string | null | undefined): string | undefined =>
    text == null ? undefined : Buffer.from(text).toString('base64');
  return {
    name: NAME,
    ...(type === 'Bearer' ? { token: credentials } : {}),
    ...(username === undefined || password === undefined ? {} : { username, password }),
    ...(tls?.cert == null ? {} : { certData: base64(tls.cert), keyData: base64(tls.key) }),
  };
};

/**
 * How to reach the Kubernetes API: at the given address, as in a kubeconfig file, or as a pod's service account.
 * @throws Error if the file can't be read
 */
export const connectionOf = (
  empty: KubeConfig,
  settings: { readonly api_server?: string | undefined; readonly kubeconfig_file?: string | undefined },
  access: Access,
  folder: string,
): KubeConfig => {
  if (settings.kubeconfig_file !== undefined)
    empty.loadFromFile(path.resolve(folder, settings.kubeconfig_file));
  else if (settings.api_server === undefined) empty.loadFromCluster();
  else {
    const proxyUrl = proxyFor(new URL(settings.api_server), access.http?.proxy ?? null);
    const { ca = null, insecure = false, serverName = null } = access.tls ?? {};
    empty.loadFromOptions({
      clusters: [
        {
          name: NAME,
          server: settings.api_server.replace(/\/$/, ''),
          // The library refuses HTTP otherwise, as `kubectl proxy` serves it.
          skipTLSVerify: insecure || settings.api_server.startsWith('http:'),
          ...(ca === null ? {} : { caData: Buffer.from(ca).toString('base64') }),
          ...(serverName === null ? {} : { tlsServerName: serverName }),
          ...(proxyUrl === null ? {} : { proxyUrl }),
        },
      ],
      users: [userOf(access)],
      contexts: [{ name: NAME, cluster: NAME, user: NAME }],
      currentContext: NAME,
    });
  }
  return empty;
};
