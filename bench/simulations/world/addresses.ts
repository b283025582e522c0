import type { Naming, Scenario } from './scenario.ts';

const addressOf = (i: number): string => `10.0.${Math.floor(i / 250)}.${(i % 250) + 1}`;

/** The processes as the configuration has them: with an address, a label `host` or none, and what it calls their host. */
export const addressedSeats = ({ seats, namings }: Scenario) =>
  seats.map((seat, i) => {
    const naming = namings?.get(seat.id);
    const ip = addressOf(naming === undefined ? i : seats.findIndex(({ host }) => host === seat.host));
    const names: Record<Naming, string> = {
      ip,
      label: ip,
      name: seat.host,
      alias: `node-${seat.host}.example`,
    };
    const name = names[naming ?? 'label'];
    const host = (naming ?? 'label') === 'label' ? seat.host : undefined;
    return { ...seat, host, ip, name, at: `${name}:${naming === undefined ? 80 : 7000 + i}` };
  });
