import { z } from 'zod';

import { accessKeys } from '#lib/config/access.ts';
import type { AccessReader, Path } from '#lib/config/access.ts';
import { httpKeys, httpOptionsOf } from '#lib/config/http-keys.ts';
import { answersProblem, DNS_RCODES, DNS_TYPES, dnsName } from '#lib/model/targets/dns-check.ts';
import { hostOf } from '#lib/model/targets/host-port.ts';
import type { HostPort } from '#lib/model/targets/host-port.ts';
import { NO_ICMP } from '#lib/model/targets/target-kinds.ts';
import { flag, numeric } from '#lib/model/yaml/scalar.ts';

import type { PullConfig } from '../monitor-config.ts';
import { pullConfig, pullKeys } from './pull-keys.ts';

const tcpKeys = z.strictObject({
  basic_auth: accessKeys.basic_auth.describe(
    'The [login](../heartbeats.md#mysql-and-mariadb) for MySQL or MariaDB.',
  ),
  tls: flag.optional().describe('Whether that login uses TLS; by default only with `tls_config`.'),
  tls_config: accessKeys.tls_config,
});

const grpcKeys = z.strictObject({
  service: z.string().optional().describe('The service to ask about; by default the whole server.'),
  tls: flag.optional().describe('Whether to use TLS; by default only with `tls_config`.'),
  ...accessKeys,
  http_headers: httpKeys.http_headers,
  oauth2: httpKeys.oauth2,
});

const dnsKeys = z.strictObject({
  name: dnsName.describe('The full name to ask for.'),
  type: z.enum(DNS_TYPES).default('A').describe('The type of its records.'),
  answers: z
    .array(z.string().min(1))
    .default([])
    .describe('Records that must all be in the response; by default any one of the type.'),
  rcode: z.enum(DNS_RCODES).default('NOERROR').describe('The expected response code.'),
  transport: z
    .enum(['udp', 'tcp'])
    .default('udp')
    .describe('With `udp`, only a truncated response is requested again over TCP.'),
});

/** The keys of a heartbeat job that say how its targets are probed. */
export const checkKeys = {
  pull: pullKeys.optional(),
  tcp: tcpKeys.nullish(),
  grpc: grpcKeys.nullish().describe('Probe by a [gRPC health check](../heartbeats.md#grpc-checks).'),
  dns: dnsKeys
    .optional()
    .describe('Probe by a [DNS query](../heartbeats.md#dns-checks). The targets are the DNS servers.'),
  icmp: z
    .never(NO_ICMP)
    .optional()
    .describe('Not supported: [ping with the blackbox exporter](../heartbeats.md#ping-a-host).'),
  ip_version: numeric(z.number().refine((version) => version === 4 || version === 6, 'must be 4 or 6'))
    .optional()
    .describe(
      '4 or 6: use only the addresses of that IP version. By default, any address of a name will do.',
    ),
};
type CheckKeys = z.infer<z.ZodObject<typeof checkKeys>>;

/** The names that gRPC allows, without those that it or HTTP/2 reserves. */
const METADATA_NAME = /^(?!grpc-|(?:te|upgrade|transfer-encoding|proxy-connection|http2-settings)$)[\w.-]+$/i;

const usesTls = (
  keys: Omit<z.infer<typeof tcpKeys>, 'basic_auth'>,
  at: Path,
  reader: AccessReader,
): boolean => {
  const { tls: isTls = keys.tls_config !== undefined } = keys;
  if (!isTls && keys.tls_config !== undefined)
    reader.report([...at, 'tls'], 'tls_config needs TLS; remove it, or set tls: true');
  return isTls;
};

const tcpConfig = (tcp: z.infer<typeof tcpKeys>, at: Path, reader: AccessReader): PullConfig => {
  const isTls = usesTls(tcp, at, reader);
  if (tcp.basic_auth === undefined) {
    if (isTls)
      reader.report(
        at,
        'a TCP check uses TLS only to log in to MySQL; add basic_auth, or remove the TLS settings',
      );
    return { kind: 'tcp' };
  }
  if ((tcp.basic_auth.username ?? tcp.basic_auth.username_file) === undefined)
    reader.report([...at, 'basic_auth'], 'the login for MySQL has no user; give username');
  const mysql = reader.read(tcp, at);
  return { kind: 'tcp', mysql, ...(isTls && { tls: mysql }) };
};

const grpcConfig = (grpc: z.infer<typeof grpcKeys>, at: Path, reader: AccessReader): PullConfig => {
  const { service = '' } = grpc;
  const isTls = usesTls(grpc, at, reader);
  for (const name of Object.keys(grpc.http_headers))
    if (!METADATA_NAME.test(name))
      reader.report([...at, 'http_headers', name], `gRPC metadata can’t have the name ${name}; remove it`);
  const direct = { follow_redirects: false, proxy_from_environment: false, proxy_connect_header: {} };
  const http = httpOptionsOf({ ...grpc, ...direct }, at, reader);
  return { kind: 'grpc', service, isTls, access: { ...reader.read(grpc, at), http } };
};

const protocolConfig = ({ pull, tcp, grpc, dns }: CheckKeys, at: Path, reader: AccessReader): PullConfig => {
  if (tcp !== undefined) return tcpConfig(tcp ?? {}, [...at, 'tcp'], reader);
  if (grpc !== undefined) return grpcConfig(grpc ?? grpcKeys.parse({}), [...at, 'grpc'], reader);
  if (dns === undefined) return pullConfig(pull ?? pullKeys.parse({}), [...at, 'pull'], reader);
  const problem = answersProblem(dns);
  if (problem !== null) reader.report([...at, 'dns', 'answers'], problem);
  return { kind: 'dns', check: dns };
};

/** How a job probes its targets. Reports settings that contradict each other, or one of `addresses`, to `reader`. */
export const checkConfig = (
  job: CheckKeys,
  addresses: readonly HostPort[],
  at: Path,
  reader: AccessReader,
): PullConfig => {
  const config = protocolConfig(job, at, reader);
  if (job.ip_version === undefined) return config;
  const ipVersion = job.ip_version === 4 ? 4 : 6;
  const otherVersion = ipVersion === 4 ? z.ipv6() : z.ipv4();
  const other = addresses.find((address) => otherVersion.safeParse(hostOf(address)).success);
  if (other !== undefined)
    reader.report(
      [...at, 'ip_version'],
      `${other} isn’t an IPv${ipVersion} address; use a host name, or change the IP version`,
    );
  if (config.kind === 'http' && config.access?.http?.proxy != null)
    reader.report(
      [...at, 'ip_version'],
      'a proxy chooses the IP version itself; remove ip_version or the proxy',
    );
  return { ...config, ipVersion };
};
