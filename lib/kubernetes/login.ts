import type { Access } from '#lib/model/targets/access.ts';

import type { FoundCluster } from './found-clusters.ts';
import { ownerKindOf } from './owners.ts';

/** The content of a cluster's Secrets, by key. */
export type SecretData = Readonly<Record<string, string>>;

/** For a cluster whose Secrets haven't been read. */
export const UNVERIFIED: Access = {
  authorization: null,
  tls: {
    ca: null,
    cert: null,
    key: null,
    serverName: null,
    insecure: true,
    minVersion: null,
    maxVersion: null,
  },
};

const authorizationIn = (data: SecretData, { preset }: FoundCluster): string | null => {
  const { user = '', userKey = 'username', passwordKey = 'password' } = preset?.login ?? {};
  const [only, another] = Object.keys(data).filter((key) => key.endsWith('-password'));
  const password =
    data[passwordKey] ?? data['password'] ?? (another === undefined ? data[only ?? ''] : undefined);
  // `kubectl create secret --from-file` keeps the end of the line.
  const line = (text: string): string => text.replace(/\r?\n$/, '');
  if (password === undefined) return data['token'] === undefined ? null : `Bearer ${data['token'].trim()}`;
  const name = line(data[userKey] ?? data['username'] ?? user);
  return `Basic ${Buffer.from(`${name}:${line(password)}`).toString('base64')}`;
};

/**
 * How to connect to the members of a cluster. Operators make their own certificate authorities, so a certificate is only
 * verified if a Secret has its authority.
 */
export const accessOf = (cluster: FoundCluster, data: SecretData): Access => {
  const { scheme, annotated, preset, name, namespace, pods } = cluster;
  const { 'ca.crt': ca = null, 'tls.crt': cert = null, 'tls.key': key = null } = data;
  const service = pods[0]?.pod.dnsName?.split('.')[1] ?? name;
  const usualName =
    preset?.serverNameSuffix === undefined ? `${service}.${namespace}.svc` : name + preset.serverNameSuffix;
  const tls = {
    // Without a key, the certificate is that of the authority or of the server.
    ca: ca ?? (key === null ? cert : null),
    cert: key === null ? null : cert,
    key: cert === null ? null : key,
    serverName: annotated['server-name'] ?? usualName,
    minVersion: null,
    maxVersion: null,
  };
  return {
    authorization: authorizationIn(data, cluster),
    tls: scheme === 'http' ? null : { ...tls, insecure: tls.ca === null },
  };
};

/**
 * The commands that give Quorate a login for a cluster. Kubernetes has validated all names in them.
 * @param account Quorate's service account as `NAMESPACE:NAME`; null: it uses a kubeconfig, whose user has its own rights
 */
export const loginCommands = (
  { id, namespace, name, preset, annotated, pods }: FoundCluster,
  account: string | null,
): string[] => {
  const pod = pods[0]?.pod;
  if (pod === undefined) return [];
  const kubectl = `kubectl -n ${namespace}`;
  const role = `quorate-${id
    .slice(namespace.length + 1)
    .replaceAll(/[^a-z\d]+/g, '-')
    .replace(/-$/, '')}`;
  const usualName = preset?.login?.secret?.(name, pod.owner?.name ?? name);
  const usual = usualName && (pod.secrets.find((each) => each === usualName) ?? pod.passwordSecret);
  const existing = annotated.secret ?? (usual && /^[a-z\d][a-z\d.-]*$/.test(usual) ? [usual] : null);
  const secrets = existing ?? [role];
  const kind = ownerKindOf(pod);
  const annotatedObject =
    kind === undefined ? `pod/${pod.name}` : `${kind.plural}.${kind.group}/${pod.owner?.name}`;
  const content =
    preset?.login?.isCertificate === true
      ? '--from-file=ca.crt --from-file=tls.crt --from-file=tls.key'
      : '--from-literal=username=USER --from-literal=password=PASSWORD';
  return [
    ...(existing === null ? [`${kubectl} create secret generic ${role} ${content}`] : []),
    ...(account === null
      ? []
      : [
          `${kubectl} create role ${role} --verb=get --resource=secrets --resource-name=${secrets.join(',')}`,
          `${kubectl} create rolebinding ${role} --role=${role} --serviceaccount=${account}`,
        ]),
    ...(annotated.secret === undefined
      ? [`${kubectl} annotate ${annotatedObject} quorate/secret=${secrets.join(',')}`]
      : []),
  ];
};
