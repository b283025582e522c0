/** 1 and 2 are errors, as for all commands. A signal gives 128 and its number. */
export const EXIT = { yes: 0, no: 3, unknown: 4, commandFailed: 5, notBack: 6 } as const;
