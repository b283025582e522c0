import type { Matcher } from './matcher.ts';

const quoted = (text: string): string =>
  `"${text.replaceAll(/[\\"]/g, '\\$&').replaceAll('\n', String.raw`\n`)}"`;

/** Formats a matcher as Alertmanager does: `severity="critical"`. Label names with special characters are quoted. */
export const matcherText = ({ name, op, value }: Matcher): string =>
  `${/^[a-zA-Z_][a-zA-Z0-9_]*$/.test(name) ? name : quoted(name)}${op}${quoted(value)}`;
