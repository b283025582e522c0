/** As many different loopback addresses. */
export const loopbackHosts = (count: number): string[] =>
  Array.from({ length: count }, (_, i) => `127.1.${Math.floor(i / 250)}.${1 + (i % 250)}`);
