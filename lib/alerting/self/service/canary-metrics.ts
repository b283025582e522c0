import { Gauge } from 'prom-client';
import type { Registry } from 'prom-client';

import { CANARY_STAGES } from '#lib/model/alerts/canary.ts';
import type { CanaryStatus } from '#lib/model/alerts/canary.ts';

/** Exposes the age of the canary, and where it is stuck, at `/metrics`. */
export const createCanaryMetrics = (registry: Registry, status: () => CanaryStatus): void => {
  new Gauge({
    name: 'quorate_canary_age_seconds',
    help: 'How long ago the canary was delivered; NaN before the first one.',
    registers: [registry],
    collect() {
      const { at, deliveredAt } = status();
      this.set(deliveredAt === null ? Number.NaN : (at - deliveredAt) / 1000);
    },
  });
  new Gauge({
    name: 'quorate_canary_stuck',
    help: '1 for the first stage from scrape to delivery that the canary has not passed in time.',
    labelNames: ['stage'],
    registers: [registry],
    collect() {
      const { stuck } = status();
      for (const stage of CANARY_STAGES) this.set({ stage }, Number(stage === stuck));
    },
  });
};
