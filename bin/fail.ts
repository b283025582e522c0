/** Ends a command with a readable message instead of a stack trace. */
export const fail = (message: string, code = 1): never => {
  console.error(`quorate: ${message}`);
  process.exit(code);
};
