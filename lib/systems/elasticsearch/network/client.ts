import { faultWordsIn } from '#lib/model/clusters/stated-fault.ts';
import { ClientError, readError, requestHttp, statusError } from '#lib/probes/client-attempt.ts';
import type { Attempt, ClientRequest } from '#lib/probes/client-attempt.ts';
import { runStep } from '#lib/probes/queued-attempt.ts';
import type { SystemClient } from '#lib/systems/service/driver.ts';

import { MASTER_PATH } from '../master.ts';
import { definitionOf, OWN_INDEX } from '../own-index.ts';

/** Errors don't quote bodies, only their type. */
const TYPE = /"type":\s*"(\w{1,60})"/;
/** As in `blocked by: [TOO_MANY_REQUESTS/12/disk usage exceeded…`. */
const BLOCK = /\b[A-Z_]+\/(\d+)\//;

/** The blocks that affect clients too, by id. Any other is about the index of the check. */
const BLOCKS: Readonly<Record<string, string>> = {
  1: 'the cluster hasn’t recovered its state yet',
  2: 'it has no elected master',
  6: 'the cluster is read-only',
  13: 'the cluster is read-only',
};

/** Each index gets this one by itself. `refusals.ts` finds those of the clients. */
const FLOOD_BLOCK = '12';

class Blocked extends ClientError {}

const errorOf = (create: typeof readError, status: number, text: string): ClientError => {
  const type = TYPE.exec(text)?.[1];
  if (type === 'cluster_block_exception') {
    const id = BLOCK.exec(text)?.[1] ?? '';
    if (id === FLOOD_BLOCK)
      return new ClientError(
        'denied',
        'the index of the check is read-only, as when a disk has passed the flood stage',
      );
    const reason = BLOCKS[id];
    return reason === undefined
      ? new ClientError('denied', 'the index of the check is blocked, or may not be created')
      : new Blocked('failed', reason);
  }
  if (text.includes('shards open'))
    return new ClientError('denied', 'the cluster has reached its limit of shards');
  return create(status, faultWordsIn(text) ?? type);
};

/** Nodes serve their shards without the master, and a busy one answers late. So missing it only leaves the read unconfirmed. */
const read: ClientRequest = async (attempt) => {
  const { status, text, durationMs } = await requestHttp(attempt, {
    method: 'GET',
    path: MASTER_PATH,
    body: null,
  });
  if (status !== 200) throw errorOf(readError, status, text);
  return /"successful":\s*1\b/.test(text) ? { durationMs } : { did: 'connect' };
};

const NODE_LIMIT = 'cluster.routing.allocation.total_shards_per_node';

/** False also if our user may not read the settings. */
const limitsNodes = async (attempt: Attempt): Promise<boolean> => {
  const path = `/_cluster/settings?include_defaults=true&filter_path=*.${NODE_LIMIT}`;
  const { text } = await requestHttp(attempt, { method: 'GET', path, body: null });
  return /"total_shards_per_node":\s*"[1-9]/.test(text);
};

/** A write to a missing index would create it with the default settings, so this comes before each. */
const ensureIndex = async (attempt: Attempt, index: string): Promise<void> => {
  const found = await requestHttp(attempt, { method: 'GET', path: `/${index}/_doc/none`, body: null });
  if (found.text.includes('"found"')) return;
  if (!found.text.includes('index_not_found_exception')) throw errorOf(statusError, found.status, found.text);
  // `auto_expand_replicas` ignores that limit, and our copies could take the places of the application's.
  if (await limitsNodes(attempt))
    throw new ClientError(
      'denied',
      `${NODE_LIMIT} may leave no room for the index ${index}; create it yourself`,
    );
  const create = (isHidden: boolean) =>
    requestHttp(attempt, { method: 'PUT', path: `/${index}`, body: definitionOf(isHidden) });
  const first = await create(true);
  // Elasticsearch has it since 7.7.
  const { status, text } = first.text.includes('unknown setting [index.hidden]')
    ? await create(false)
    : first;
  if (status !== 200 && !text.includes('resource_already_exists_exception'))
    throw errorOf(statusError, status, text);
};

/** The primary answers once all copies in sync have stored the document. */
const store: ClientRequest = async (attempt) => {
  const index = encodeURIComponent(attempt.target.write?.name ?? OWN_INDEX);
  await ensureIndex(attempt, index);
  const request = { method: 'PUT', path: `/${index}/_doc/${OWN_INDEX}?timeout=2s`, body: '{"value":1}' };
  const { status, text, durationMs } = await requestHttp(attempt, request);
  if ((status !== 200 && status !== 201) || !text.includes('"result"'))
    throw errorOf(statusError, status, text);
  return { durationMs };
};

/** Only a block speaks for more than the shard of the check. */
const write: ClientRequest = async (attempt) => {
  try {
    return { ...(await runStep(attempt, 'write', store)), isPartial: true };
  } catch (cause) {
    const isOfShard =
      cause instanceof ClientError && cause.outcome === 'failed' && !(cause instanceof Blocked);
    if (!isOfShard) throw cause;
    return { outcome: 'failed', error: cause.message, isPartial: true };
  }
};

export const client: SystemClient = { read, write };
