const hasCode = (cause: unknown, codes: readonly string[]): boolean =>
  cause instanceof Error && 'code' in cause && codes.includes(String(cause.code));

/** Whether a file operation failed because there is no such file. */
export const isMissing = (cause: unknown): boolean => hasCode(cause, ['ENOENT']);

/** Whether the process is out of descriptors or memory, which says nothing about the file. */
export const isExhausted = (cause: unknown): boolean => hasCode(cause, ['EMFILE', 'ENFILE', 'ENOMEM']);

/** Whether the disk is full, read-only or broken. */
export const isDiskFault = (cause: unknown): boolean => hasCode(cause, ['ENOSPC', 'EDQUOT', 'EROFS', 'EIO']);

/** For `catch`: a file or folder that doesn't exist reads as `empty`. */
export const orIfMissing =
  <T>(empty: T) =>
  (cause: unknown): T => {
    if (isMissing(cause)) return empty;
    throw cause;
  };
