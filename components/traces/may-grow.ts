import type { TraceDto } from '#lib/traces/api/schema.ts';
import type { Ms } from '#lib/model/time.ts';

/** Spans arrive for some time after the end of a request. */
const GROWS_MS = 30_000;

/** Whether more spans of a trace may arrive, which may change what it says. */
export const mayGrow = ({ startedAt, durationMs }: Pick<TraceDto, 'startedAt' | 'durationMs'>, now: Ms) =>
  now - Date.parse(startedAt) - durationMs < GROWS_MS;
