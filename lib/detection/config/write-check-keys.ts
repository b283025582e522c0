import { z } from 'zod';

import { accessKeys } from '#lib/config/access.ts';
import type { AccessReader, Path } from '#lib/config/access.ts';
import type { Access } from '#lib/model/targets/access.ts';
import type { WriteCheck } from '#lib/model/targets/client-check.ts';
import { hostPort } from '#lib/model/targets/host-port-schema.ts';
import { timerMs } from '#lib/model/time.ts';
import { positive } from '#lib/model/yaml/duration-schema.ts';
import { flag } from '#lib/model/yaml/scalar.ts';
import { SYSTEMS, systemOf } from '#lib/systems/registry.ts';

import { saslMechanismKey, withSaslMechanism } from './sasl-keys.ts';

const settings = z.strictObject({
  interval: positive.default(5000).describe('The time between writes; at least 1s.'),
  timeout: positive.default(5000).describe('A write that takes longer fails. The time includes connecting.'),
  slow_after: positive.default(300).describe('Writes that keep taking longer raise `WritesSlow`.'),
  address: hostPort
    .optional()
    .describe('Where clients connect, such as a load balancer; by default the members.'),
  name: z
    .string()
    .regex(/^(?!.*\.\.)[\w./:-]{1,200}$/, 'a name is 1–200 of a–z A–Z 0–9 _ . / : - without ..')
    .optional()
    .describe('The key, table or topic to write to, in place of the system’s default.'),
  path: z
    .string()
    .regex(/^\/[!-~]*$/, 'a path begins with /, and has no spaces')
    .optional()
    .describe('For `raft` and `paxos`: the path of a request that writes.'),
  method: z
    .enum(['PUT', 'POST', 'PATCH', 'DELETE'])
    .optional()
    .describe('The method of that request; by default `PUT`.'),
  body: z.string().optional().describe('The JSON body of that request.'),
  sasl_mechanism: saslMechanismKey.describe('For `kafka`: replaces the cluster’s `sasl_mechanism`.'),
  ...accessKeys,
});

/** `true` and an empty value stand for the defaults. */
export const writeCheckKeys = z
  .preprocess((value) => {
    const isOn = value === null || flag.safeParse(value).data;
    if (isOn === undefined) return value;
    return isOn ? {} : undefined;
  }, settings.optional())
  .optional()
  .describe(
    'Confirms by a [small write](../write-check.md) that the cluster works. Write `{}` for the defaults.',
  );

const SUPPORTED = SYSTEMS.flatMap(({ id, clients }) => (clients?.write === undefined ? [] : id));

/** Reports to `reader` what couldn't act. @param inherited the cluster's access, for what the check doesn't set itself */
export const writeCheckOf = (
  keys: z.infer<typeof settings>,
  system: string,
  inherited: Access,
  at: Path,
  reader: AccessReader,
): WriteCheck => {
  const { interval, timeout, slow_after: slowMs, address = null, name = null, path, method, body } = keys;
  const write = systemOf(system)?.clients?.write;
  if (write === undefined)
    reader.report(
      at,
      `write_check needs one of the systems ${SUPPORTED.join(', ')}; set system, or remove it`,
    );
  if (write === 'own' && (path ?? method ?? body) !== undefined)
    reader.report(at, `${system} has its own write; remove path, method and body`);
  if (write === 'request' && (path === undefined || name !== null))
    reader.report(at, `the write_check of ${system} is an HTTP request; give its path, and no name`);
  if (interval < 1000) reader.report([...at, 'interval'], 'the interval of write_check is at least 1s');
  const own = reader.read(keys, at);
  const access: Access = {
    ...inherited,
    authorization: own.authorization ?? inherited.authorization,
    tls: own.tls ?? inherited.tls,
  };
  return {
    intervalMs: interval,
    timeoutMs: timerMs(timeout),
    slowMs,
    address,
    access: withSaslMechanism(access, keys.sasl_mechanism, system, at, reader),
    name,
    request: path === undefined ? null : { method: method ?? 'PUT', path, body: body ?? null },
  };
};
