import type { Adapter } from '#lib/consensus/readings/adapter.ts';
import type { Fields } from '#lib/model/clusters/fields.ts';

import { haveOtherData } from './divergence.ts';
import { isBelowRequired, LAST_WRITE_MS, writeLagOf } from './member-numbers.ts';

/** Whether a member's measures, harmless by themselves, may show a fault beside those of its leader. */
export const standsOut = (own: Fields, leader: Fields, statesBeside: Adapter['statesBeside']): boolean =>
  haveOtherData(own, leader) ||
  isBelowRequired(own, leader) ||
  (writeLagOf(own, leader) ?? 0) > LAST_WRITE_MS ||
  (statesBeside?.(own, leader, true).length ?? 0) > 0;
