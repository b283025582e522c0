import { z } from 'zod';

import type { Projection } from '#lib/events/projection.ts';
import type { NewEvent } from '#lib/model/event.ts';
import type { StateLog } from '#lib/storage/state-log.ts';

const acknowledged = z.object({ alerts: z.array(z.string()) });

/**
 * Repeats the acknowledgements that another replica couldn't store. An alert is left out if it began later, or has a later
 * acknowledgement, so that a second call changes nothing.
 */
export const adoptAcknowledgements = async (
  log: StateLog,
  projection: () => Projection,
  events: readonly NewEvent[],
): Promise<void> => {
  for (const left of events.filter(({ kind }) => kind === 'alert.acknowledged'))
    await log.apply((_at, event) => {
      const alerts = acknowledged.parse(left.detail).alerts.filter((id) => {
        const alert = projection().alerts.get(id);
        return alert !== undefined && alert.since <= left.at && (alert.acknowledgement?.at ?? 0) < left.at;
      });
      const repeated = event({ ...left, detail: { ...left.detail, alerts } }, left.actor);
      return { change: { events: alerts.length > 0 ? [repeated] : [] }, result: undefined };
    });
};
