/**
 * A pattern as Grafana writes it: `/part/flags`, or without slashes one for the whole text.
 * @throws SyntaxError
 */
export const patternOf = (text: string): RegExp => {
  const [, source, flags] = /^\/(.*)\/([gimsy]*)$/s.exec(text) ?? [];
  return source === undefined ? new RegExp(`^${text}$`) : new RegExp(source, flags);
};

/** A regular expression that matches only this text. */
export const literal = (text: string): string => text.replace(/[\\^$.*+?()[\]{}|]/g, String.raw`\$&`);
