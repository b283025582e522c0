export const code = (text: string): string => `\`${text}\``;

export const codes = (texts: readonly string[]): string => texts.map(code).join(', ');

const row = (cells: readonly string[]): string =>
  `| ${cells.map((cell) => cell.replaceAll('|', '\\|').replaceAll(/\s+/g, ' ')).join(' | ')} |`;

export const table = (head: readonly string[], rows: readonly (readonly string[])[]): string =>
  [head, head.map(() => '---'), ...rows].map(row).join('\n');

/** A generated page of paragraphs, headings and tables. */
export const page = (title: string, blocks: readonly string[]): string =>
  `${['<!-- Written by `npm run docs`. Edit bin/docs instead. -->', `# ${title}`, ...blocks].join('\n\n')}\n`;
