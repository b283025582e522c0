/** The `code` of a thrown value; undefined if it has none. */
export const codeOf = (cause: unknown): unknown =>
  cause instanceof Error && 'code' in cause ? cause.code : undefined;
