import { LineCounter } from 'yaml';

import { ALL_ALIASES, limitedDocuments } from '#lib/model/yaml/limits.ts';
import { errorsIn } from '#lib/model/yaml/place.ts';

/**
 * Parses an exported dashboard. Grafana writes JSON or YAML.
 * @throws Error with the place of the first fault
 */
export const parseFile = (text: string): unknown => {
  if (/^\s*[{[/]/.test(text)) return JSON.parse(text.trim());
  const lines = new LineCounter();
  const [document, second] = limitedDocuments(text, lines, { schema: 'core' });
  if (document === undefined) return null;
  const [error] =
    second === undefined
      ? errorsIn(document)
      : [{ offset: second.range?.[0] ?? 0, message: 'more than one document; remove one' }];
  if (error !== undefined)
    throw new SyntaxError(`line ${lines.linePos(error.offset).line}: ${error.message}`);
  return document.toJS(ALL_ALIASES);
};
