import { requestTo } from '#lib/consensus/readings/adapter.ts';
import { bodyOf } from '#lib/consensus/readings/body.ts';
import { queueFor } from '#lib/consensus/readings/endpoints.ts';
import type { JsonValue } from '#lib/consensus/readings/rules.ts';
import { probeKey } from '#lib/detection/plan-endpoints.ts';
import type { MonitorState } from '#lib/detection/state.ts';
import type { ClusterId, NodeId } from '#lib/model/clusters/node.ts';
import { faultIn } from '#lib/model/clusters/stated-fault.ts';
import type { Answer } from '#lib/model/evidence/evidence.ts';
import { cut, withoutSecrets } from '#lib/model/evidence/redact.ts';
import { CLIENT_ENDPOINT } from '#lib/model/targets/client-check.ts';
import { isHostPort } from '#lib/model/targets/host-port.ts';
import type { ProbeTarget } from '#lib/model/targets/probe-target.ts';
import type { ProbeAnswer, ProbeSpec } from '#lib/model/targets/probe.ts';
import { accessFor } from '#lib/model/targets/withheld-credentials.ts';
import type { Ms } from '#lib/model/time.ts';
import type { Inspected, Inspection } from '#lib/systems/inspection.ts';
import { systemOf } from '#lib/systems/registry.ts';

/** An inspection as it goes to one member. */
export interface Question {
  readonly name: string;
  readonly inspection: Inspection;
  readonly parse: Parameters<typeof bodyOf>[0];
  readonly spec: ProbeSpec;
}

const TIMEOUT_MS: Ms = 3000;
const MAX_BYTES = 2 ** 20;
const MAX_ERROR = 200;

const limited = (target: ProbeTarget): ProbeTarget =>
  target.kind === 'http' ? { maxBytes: MAX_BYTES, ...target } : target;

/** What a member can be asked. One that an observer probes, or that is only known by its series, has no questions. */
export const questionsFor = (state: MonitorState, cluster: ClusterId, node: NodeId): Question[] => {
  const group = state.groups.get(cluster);
  const config = state.config()?.clusters.find(({ name }) => name === cluster);
  const system = systemOf(group?.plan.adapter?.id ?? '');
  const { address = null, via } = state.nodes.get(node)?.runtime.plan ?? {};
  if (group === undefined || config === undefined || config.isInspected === false || via !== undefined)
    return [];
  if (system?.inspections === undefined || address === null || !isHostPort(address)) return [];
  // Each question would be one more failed login.
  const findings = state.projection().clusters.get(cluster)?.findings ?? [];
  if (findings.some(({ kind, subjects }) => kind === 'login-refused' && subjects.includes(node))) return [];
  const known = group.known(node);
  const own = { ...config, address, access: accessFor(system.expects, config.access) };
  const ofClients = state.probes().get(probeKey(cluster, node, CLIENT_ENDPOINT))?.target;
  return Object.entries(system.inspections).flatMap(([name, inspection]): Question[] => {
    const request = typeof inspection.request === 'function' ? inspection.request(known) : inspection.request;
    if (request === null) return [];
    if (request.needsLogin === true && config.access.authorization === null) return [];
    const sent = requestTo(own, request, known);
    if (sent === null) return [];
    let target = limited(sent.target);
    if (inspection.isOfClients === true) {
      if (target.kind !== 'wire' || ofClients?.kind !== 'client') return [];
      // A database of its own would refuse us, and log that.
      if (system.clients?.hasOwnLogin === true && config.database === undefined) return [];
      const { host, port, isTls, access, database } = ofClients;
      target = { ...target, host, port, isTls, access: { ...access, ...(database && { database }) } };
    }
    const spec: ProbeSpec = {
      key: probeKey(cluster, node, `inspection/${name}`),
      node,
      endpoint: 'inspection',
      reads: name,
      target,
      url: sent.url,
      job: cluster,
      intervalMs: TIMEOUT_MS,
      timeoutMs: TIMEOUT_MS,
      queue: queueFor(own, 'inspection'),
    };
    return [{ name, inspection, parse: request.parse, spec }];
  });
};

/** How servers that say it in an ordinary reply refuse a permission. */
const DENIED = /denied|permission|privilege|^NOPERM|not authorized|is not executed because/i;

/** Null: it is malformed. */
const valueOf = ({ parse }: Question, bytes: Uint8Array): JsonValue => {
  const body = bodyOf(parse, bytes, {});
  return body?.kind === 'json' ? body.value : body?.kind === 'text' ? body.text : null;
};

/** The error in a reply of a database, of Redis or of ZooKeeper. */
const refusalIn = (value: JsonValue, bytes: Uint8Array): string | undefined => {
  const { denial } = Object(value) as { readonly denial?: unknown }; // any value becomes an object
  if (typeof denial === 'string') return denial;
  const start = new TextDecoder().decode(bytes.subarray(0, MAX_ERROR));
  return /^(?:\+OK\r\n)?(?:-(?=[A-Z]{3})|(?=\w{4} is not executed because))(.*)/.exec(start)?.[1];
};

/** An answer, and what else its response tells. */
export interface Reply {
  readonly answer: Answer;
  readonly inspected: Inspected;
  /** It was held back, got no response in time, or found no free connection. */
  readonly isUnanswered?: boolean;
}

/** @param results one for each time that it was asked; all but the last are `ok` */
export const replyOf = (question: Question, results: readonly ProbeAnswer[], isHeld: boolean): Reply => {
  const { name, inspection, spec } = question;
  const about = { node: spec.node, inspection: name, command: inspection.command };
  const failure = (text: string, status: number | null = null): Reply => {
    const isDenied = status === 401 || status === 403 || (status === null && DENIED.test(text));
    const { grant } = inspection;
    const outcome = isDenied ? 'denied' : isHeld ? 'held' : 'failed';
    const error = cut(withoutSecrets(text), MAX_ERROR);
    return {
      answer: { ...about, outcome, error, ...(isDenied && grant && { grant }) },
      inspected: {},
      isUnanswered: results.at(-1)?.outcome === 'timeout' || faultIn(text) === 'connection-limit',
    };
  };
  const last = results.at(-1);
  if (last?.body == null) return failure(last?.error ?? 'it has sent nothing', last?.status);
  const value = valueOf(question, last.body);
  const refusal = refusalIn(value, last.body);
  if (refusal !== undefined) return failure(refusal);
  try {
    const earlier = results
      .slice(0, -1)
      .flatMap(({ body }) => (body === null ? [] : [valueOf(question, body)]));
    const inspected = inspection.read(value, [...earlier, value]);
    const { table, fault } = inspected;
    const isTelling = fault !== undefined || table?.depths !== undefined;
    return {
      answer: { ...about, outcome: 'answered', ...(table && { table }), ...(isTelling && { isTelling }) },
      inspected,
    };
  } catch {
    // The error of a parser would quote the response.
    return failure('its response has an unexpected form');
  }
};
