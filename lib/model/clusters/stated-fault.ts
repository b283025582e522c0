/**
 * Faults that a server or a connection names in its error, whatever the system. Errors never quote a body, so they
 * repeat only these words of it.
 */
export const STATED_FAULTS = {
  sealed: { pattern: /"sealed": ?true|\b(?:Vault|it) is sealed/, words: 'it is sealed' },
  'disk-full': {
    pattern: /no space left on device|disk quota exceeded|\bENOSPC\b/i,
    words: 'no space left on device',
  },
  'disk-failed': {
    pattern: /read-only file system|input\/output error|\b(?:EROFS|EIO)\b/i,
    words: 'input/output error or read-only file system',
  },
  // Only Quorate's own words for Vault's error, which is too vague to be looked for in any body.
  'audit-failed': { pattern: /as when no audit device can be written/, words: null },
  // A server that rejects our own certificate says "alert certificate expired".
  'certificate-expired': { pattern: /: certificate has expired$|^certificate has expired$/, words: null },
  // Limits "for" a role or a database, and Node's `EMFILE`, are about Quorate itself.
  'connection-limit': {
    pattern:
      /too many connections(?! for)|too many clients|max number of clients|(?:max_connections|node connection limit \(\d+\)) is reached|remaining connection slots|(?<!EMFILE: )too many open files/i,
    words: 'too many connections or open files',
  },
} as const;
export type StatedFault = keyof typeof STATED_FAULTS;

const isStatedFault = (name: string): name is StatedFault => Object.hasOwn(STATED_FAULTS, name);
const NAMES = Object.keys(STATED_FAULTS).filter(isStatedFault);

/** The fault that an error names; undefined: none that is known. */
export const faultIn = (error: string): StatedFault | undefined =>
  NAMES.find((name) => STATED_FAULTS[name].pattern.test(error));

/** What an error may say about the fault that a server's response names; undefined: it names none. */
export const faultWordsIn = (body: string): string | undefined => {
  const fault = faultIn(body);
  return (fault && STATED_FAULTS[fault].words) ?? undefined;
};
