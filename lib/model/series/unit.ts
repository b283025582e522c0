/** What values are measured in, where it changes how they are written. A ratio is from 0 to 1. */
export const UNITS = ['seconds', 'milliseconds', 'bytes', 'ratio', 'percent'] as const;
export type Unit = (typeof UNITS)[number];
