/**
 * A time as in `2026-01-31 20:00 GMT+8`. An image doesn't know its reader's time zone, so it names its own.
 * @param timeZone undefined: the server's
 */
export const zonedText = (at: string, precision: 'minute' | 'second', timeZone: string | undefined): string =>
  new Date(at).toLocaleString('sv-SE', {
    year: 'numeric',
    month: '2-digit',
    day: '2-digit',
    hour: '2-digit',
    minute: '2-digit',
    ...(precision === 'second' ? { second: '2-digit' } : {}),
    timeZone,
    timeZoneName: 'shortOffset',
  });
