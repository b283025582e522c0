/** A sentence names this many things, and counts the rest. */
export const MAX_LISTED = 3;

/** As `a, b, c, +2`. */
export const listed = (names: readonly string[], most = MAX_LISTED): string =>
  (names.length > most ? [...names.slice(0, most), `+${names.length - most}`] : names).join(', ');
