/** The result of one check. `unknown`: it couldn't be made. */
export type Finding =
  | { readonly level: 'ok'; readonly text: string }
  | { readonly level: 'unknown' | 'warning' | 'error'; readonly text: string; readonly remedy: string };

export const ok = (text: string): Finding => ({ level: 'ok', text });
export const unknown = (text: string, remedy: string): Finding => ({ level: 'unknown', text, remedy });
export const warning = (text: string, remedy: string): Finding => ({ level: 'warning', text, remedy });
export const error = (text: string, remedy: string): Finding => ({ level: 'error', text, remedy });
