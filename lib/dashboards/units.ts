import type { Unit } from '#lib/model/series/unit.ts';
import { UNIT_IDS } from '#lib/model/units/scales.ts';

import type { Panel } from './dashboard.ts';

const BASIC: ReadonlyMap<string, Unit> = new Map([
  ['s', 'seconds'],
  ['dtdurations', 'seconds'],
  ['ms', 'milliseconds'],
  ['bytes', 'bytes'],
  ['decbytes', 'bytes'],
  ['percentunit', 'ratio'],
  ['percent', 'percent'],
]);

/** What a panel's `unit` is for one of Grafana's ids. */
export const basicUnitOf = (id = ''): Unit | null => BASIC.get(id) ?? null;

/** The id of a panel's unit; empty: none. `unit` wins if it contradicts the style, as a program may have changed only that. */
export const unitIdOf = ({ unit, style }: Panel): string =>
  unit === null || unit === basicUnitOf(style?.unit) ? (style?.unit ?? '') : UNIT_IDS[unit];
