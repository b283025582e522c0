import { networkInterfaces } from 'node:os';

/** Some networks of pods give each such an address besides its real one. */
const LINK_LOCAL = /^(?:169\.254\.|fe[89ab])/;

/** The first address of a family at which other machines may reach this one; null: it has none. */
export const ownAddress = (family: 'IPv4' | 'IPv6'): string | null =>
  Object.values(networkInterfaces())
    .flatMap((addresses) => addresses ?? [])
    .find((each) => each.family === family && !each.internal && !LINK_LOCAL.test(each.address))?.address ??
  null;
