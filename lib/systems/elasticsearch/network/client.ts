import { faultWordsIn } from '#lib/model/clusters/stated-fault.ts';
import { ClientError, readError, requestHttp, statusError } from '#lib/probes/client-attempt.ts';
import type { Attempt, ClientRequest } from '#lib/probes/client-attempt.ts';
import { runStep } from '#lib/probes/client-step.ts';
import type { SystemClient } from '#lib/systems/service/clients.ts';

import { MASTER_PATH } from '../master.ts';

const NAME = 'quorate-write-check';

/** Errors don't quote bodies, only their type. */
const TYPE = /"type":\s*"(\w{1,60})"/;
/** As in `blocked by: [TOO_MANY_REQUESTS/12/disk usage exceeded…`. */
const BLOCK = /\b[A-Z_]+\/(\d+)\//;

/** The blocks that affect clients too, by id. Any other is about the index of the check. */
const BLOCKS: Readonly<Record<string, string>> = {
  1: 'the cluster hasn’t recovered its state yet',
  2: 'it has no elected master',
  6: 'the cluster is read-only',
  12: 'a disk has passed the flood stage',
  13: 'the cluster is read-only',
};

class Blocked extends ClientError {}

const errorOf = (create: typeof readError, status: number, text: string): ClientError => {
  const type = TYPE.exec(text)?.[1];
  if (type === 'cluster_block_exception') {
    const reason = BLOCKS[BLOCK.exec(text)?.[1] ?? ''];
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

/** Replicas only where there are nodes for them, so that the index never turns a small cluster yellow. */
const INDEX = JSON.stringify({
  settings: { number_of_shards: 1, auto_expand_replicas: '0-2', 'translog.flush_threshold_size': '1mb' },
  mappings: { dynamic: false },
});

/** A write to a missing index would create it with the default settings, so this comes before each. */
const ensureIndex = async (attempt: Attempt, index: string): Promise<void> => {
  const found = await requestHttp(attempt, { method: 'GET', path: `/${index}/_doc/none`, body: null });
  if (found.text.includes('"found"')) return;
  if (!found.text.includes('index_not_found_exception')) throw errorOf(statusError, found.status, found.text);
  const { status, text } = await requestHttp(attempt, { method: 'PUT', path: `/${index}`, body: INDEX });
  if (status !== 200 && !text.includes('resource_already_exists_exception'))
    throw errorOf(statusError, status, text);
};

/** The primary answers once all copies in sync have stored the document. */
const store: ClientRequest = async (attempt) => {
  const index = encodeURIComponent(attempt.target.write?.name ?? NAME);
  await ensureIndex(attempt, index);
  const request = { method: 'PUT', path: `/${index}/_doc/${NAME}?timeout=2s`, body: '{"value":1}' };
  const { status, text, durationMs } = await requestHttp(attempt, request);
  if ((status !== 200 && status !== 201) || !text.includes('"result"'))
    throw errorOf(statusError, status, text);
  return { durationMs };
};

/** Only a block speaks for more than the shard of the check. */
const write: ClientRequest = async (attempt) => {
  try {
    return { ...(await runStep(attempt, store)), isPartial: true };
  } catch (cause) {
    const isOfShard =
      cause instanceof ClientError && cause.outcome === 'failed' && !(cause instanceof Blocked);
    if (!isOfShard) throw cause;
    return { outcome: 'failed', error: cause.message, isPartial: true };
  }
};

export const client: SystemClient = { read, write };
