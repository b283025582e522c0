import type { MemberAccess } from '#lib/consensus/adapter.ts';
import { querySeed, requestByProbe } from '#lib/detection/service/query-seed.ts';
import type { Ms } from '#lib/model/time.ts';
import type { Connector } from '#lib/runtime/network/connector.ts';
import type { Answer } from '#lib/runtime/network/request-once.ts';
import { etcd } from '#lib/systems/etcd/etcd.ts';
import { redis } from '#lib/systems/redis/redis.ts';

/** What an address wants before it can be read, and how it said so. */
export interface MissingAccess {
  readonly what: 'ca' | 'certificate' | 'login';
  readonly reason: string;
}

const SIGNS = [
  ['ca', /self.signed certificate[a-z ]*|unable to (?:verify|get)[a-z ]*certificate/],
  ['certificate', /alert (?:certificate required|bad certificate|unknown ca|handshake failure)/],
  [
    'login',
    /^(?:NOAUTH|WRONGPASS|NOPERM) .{0,100}|etcdserver: (?:user name|auth|invalid auth|permission).*|^HTTP 40[13]$/,
  ],
] as const;

const missingIn = (error: string): MissingAccess | undefined =>
  SIGNS.flatMap(([what, sign]) => (sign.exec(error) ?? []).map((reason) => ({ what, reason })))[0];

/** @param answers to plain HTTP requests, by which etcd and Redis don't show that they want a login */
export const missingAccess = async (
  member: MemberAccess,
  answers: readonly Answer[],
  connector: Connector,
  now: () => Ms,
): Promise<MissingAccess | undefined> => {
  const [shown] = answers.flatMap((each) => missingIn(each.ok ? `HTTP ${each.status}` : each.error) ?? []);
  if (shown !== undefined) return shown;
  const answer = await querySeed({
    origin: `${member.scheme}://${member.address}`,
    adapters: [answers.some(({ ok }) => ok) ? etcd : redis],
    request: requestByProbe(member, connector, { wall: now, mono: now }),
  });
  return answer.ok ? undefined : missingIn(answer.error);
};
