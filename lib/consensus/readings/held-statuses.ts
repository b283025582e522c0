import type { ProbeAnswer, ProbeSpec } from '#lib/model/targets/probe.ts';

/** Counters grow by a digit now and then. */
const SLACK_BYTES = 32;

interface Held {
  spec: ProbeSpec;
  bytes: Uint8Array;
  /** Null: it holds none. */
  length: number | null;
  readonly answer: Pick<ProbeAnswer, 'sentAt' | 'at' | 'monoAt' | 'rttMs' | 'status'>;
}

/**
 * The latest status of each member that has only renewed the one before, until its measures are needed. It is copied in
 * place: as objects, the statuses of a large fleet would outlive a garbage collection, and cost more than reading them.
 */
export const createHeldStatuses = () => {
  const all = new Map<string, Held>();
  let isEmpty = true;
  return {
    hold: (spec: ProbeSpec, { sentAt, at, monoAt, rttMs, status }: ProbeAnswer, body: Uint8Array): void => {
      const answer = { sentAt, at, monoAt, rttMs, status };
      const held = all.getOrInsertComputed(spec.key, () => ({
        spec,
        bytes: new Uint8Array(),
        length: null,
        answer,
      }));
      if (body.length > held.bytes.length) held.bytes = new Uint8Array(body.length + SLACK_BYTES);
      held.bytes.set(body);
      [held.spec, held.length, isEmpty] = [spec, body.length, false];
      Object.assign(held.answer, answer);
    },
    /** Removes them. @returns oldest first */
    take: (): (readonly [ProbeSpec, ProbeAnswer])[] => {
      const taken: (readonly [ProbeSpec, ProbeAnswer])[] = [];
      for (const held of isEmpty ? [] : all.values()) {
        const { spec, bytes, length, answer } = held;
        if (length !== null)
          taken.push([spec, { ...answer, outcome: 'ok', error: null, body: bytes.slice(0, length) }]);
        held.length = null;
      }
      isEmpty = true;
      return taken.sort(([, a], [, b]) => a.monoAt - b.monoAt);
    },
  };
};
