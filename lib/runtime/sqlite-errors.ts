const CORRUPT = 11;
/** Officially an I/O error, but it means that the file was cut. */
const SHORT_READ = 522;

/** SQLite's primary result code; null: the error isn't one of SQLite. */
const codeOf = (cause: unknown): number | null => {
  if (!(cause instanceof Error && 'errcode' in cause && typeof cause.errcode === 'number')) return null;
  return cause.errcode === SHORT_READ ? CORRUPT : cause.errcode & 0xff;
};

const among =
  (...codes: readonly (number | null)[]) =>
  (cause: unknown): boolean =>
    codes.includes(codeOf(cause));

/** Whether another connection holds a lock. */
export const isLocked: (cause: unknown) => boolean = among(5, 6);

/** Whether the content of a file is malformed, or no database at all. */
export const isCorrupt: (cause: unknown) => boolean = among(CORRUPT, 26);

/**
 * Whether a file may be intact but can't be used: no permission, busy, locked, no memory, read-only, interrupted, I/O
 * error, full, cannot open, protocol.
 */
export const isUnavailable: (cause: unknown) => boolean = among(3, 5, 6, 7, 8, 9, 10, 13, 14, 15);
