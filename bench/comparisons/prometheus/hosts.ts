/** A different loopback address for each number from 0 on. */
export const loopbackHost = (i: number): string => `127.1.${Math.floor(i / 250)}.${1 + (i % 250)}`;

/** As many different loopback addresses. */
export const loopbackHosts = (count: number): string[] =>
  Array.from({ length: count }, (_, i) => loopbackHost(i));
