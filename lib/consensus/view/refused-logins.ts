import type { Fields } from '#lib/model/clusters/fields.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';
import type { Reading } from '#lib/model/clusters/reading.ts';
import type { ClientResult } from '#lib/model/targets/client-check.ts';
import type { ProbeAnswer, ProbeSpec } from '#lib/model/targets/probe.ts';

import { takesWrites } from '../readings/adapter.ts';
import type { Adapter } from '../readings/adapter.ts';

/** How systems say it whose responses have no status. */
const IN_A_DENIAL = /WRONGPASS|invalid password|invalid authentication token|authentication failed/i;

export const hasLogin = ({ target }: ProbeSpec): boolean =>
  target.kind === 'tcp'
    ? target.login !== undefined
    : 'access' in target && target.access.authorization !== null;

/** HashiCorp's systems answer an expired token with 403, so that counts where the member's status needs the endpoint. */
const refusalIn = ({ outcome, status, error }: ProbeAnswer, reading: Reading): string | null => {
  if (outcome !== 'ok' && status === 401) return error;
  return reading.isDenied && (status === 403 || IN_A_DENIAL.test(reading.error ?? '')) ? reading.error : null;
};

/** Follows which members refuse Quorate's credentials. The write check has a finding of its own. */
export const createRefusedLogins = (adapter: Adapter, known: (node: NodeId) => Fields) => {
  /** The probe of an endpoint of the leader moves from member to member. */
  const keyOf = ({ key, reads }: ProbeSpec): string =>
    reads !== null && adapter.endpoints[reads]?.ofLeader === true ? reads : key;
  const refused = new Map<string, { readonly node: NodeId; readonly error: string }>();
  const note = (spec: ProbeSpec, error: string | null): void =>
    void (error === null || !hasLogin(spec)
      ? refused.delete(keyOf(spec))
      : refused.set(keyOf(spec), { node: spec.node, error }));
  return {
    take: (spec: ProbeSpec, answer: ProbeAnswer, reading: Reading): void =>
      note(spec, refusalIn(answer, reading)),
    takeCheck: (spec: ProbeSpec, result: ClientResult | null): void =>
      note(spec, result?.isLoginRefused === true ? (result.error ?? '') : null),
    /** The error of each such member, verbatim. One that serves no clients, such as an arbiter, may know no users. */
    errors: (): ReadonlyMap<NodeId, string> =>
      new Map(
        refused
          .values()
          .filter(({ node }) => takesWrites(adapter, known(node)))
          .map(({ node, error }) => [node, error]),
      ),
  };
};
