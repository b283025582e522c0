/**
 * The header of our own requests. They belong to no trace, so neither proxies nor their targets should begin one for
 * each of them (B3 specification, "Sampling State").
 */
export const UNTRACED = { b3: '0' } as const;
