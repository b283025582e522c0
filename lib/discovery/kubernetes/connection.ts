import { readFileSync } from 'node:fs';
import path from 'node:path';

import type { KubeConfig } from '@kubernetes/client-node';

import { messageOf } from '#lib/model/message-of.ts';
import type { Access } from '#lib/model/targets/access.ts';
import { replaceDefaultLookup } from '#lib/runtime/network/names/lookup.ts';
import { proxyFor } from '#lib/runtime/network/proxy.ts';

import { openApi } from './network/api.ts';
import type { KubernetesApi } from './network/api.ts';

const NAME = 'api';

interface Settings {
  readonly api_server?: string | undefined;
  readonly kubeconfig_file?: string | undefined;
}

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

/** The library's error quotes the lines around a mistake, which may have a token. */
const loadFile = (empty: KubeConfig, file: string): void => {
  try {
    empty.loadFromFile(file);
  } catch (cause) {
    throw new Error(`the kubeconfig ${file} can’t be read: ${messageOf(cause).split('\n')[0]}`, { cause });
  }
};

/**
 * How to reach the Kubernetes API: at the given address, as in a kubeconfig file, or as a pod's service account.
 * @throws Error if the file can't be read
 */
export const connectionOf = (
  empty: KubeConfig,
  settings: Settings,
  access: Access,
  folder: string,
): KubeConfig => {
  if (settings.kubeconfig_file !== undefined) loadFile(empty, path.resolve(folder, settings.kubeconfig_file));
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

/** The same, ready for requests. The library is loaded only where Kubernetes is configured. */
export const connect = async (settings: Settings, access: Access, folder: string): Promise<KubernetesApi> => {
  replaceDefaultLookup();
  const { KubeConfig: Empty } = await import('@kubernetes/client-node');
  return openApi(connectionOf(new Empty(), settings, access, folder));
};

/** The namespace of the pod that Quorate runs in. @throws Error if it runs in none */
export const ownNamespace = (): string =>
  readFileSync('/var/run/secrets/kubernetes.io/serviceaccount/namespace', 'utf8').trim();
