/** The result of one check. `unknown`: it couldn't be made. */
export type CheckResult =
  | { readonly level: 'ok'; readonly text: string }
  | { readonly level: 'unknown' | 'warning' | 'error'; readonly text: string; readonly remedy: string };

export const ok = (text: string): CheckResult => ({ level: 'ok', text });
export const unknown = (text: string, remedy: string): CheckResult => ({ level: 'unknown', text, remedy });
export const warning = (text: string, remedy: string): CheckResult => ({ level: 'warning', text, remedy });
export const error = (text: string, remedy: string): CheckResult => ({ level: 'error', text, remedy });
