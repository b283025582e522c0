import { message } from '#lib/messages/message.ts';
import type { Text } from '#lib/model/text.ts';
import {
  changeText,
  differenceRows,
  rowsOf,
  sharedQuotes,
  successionTexts,
  titleOf,
} from '#lib/view/format/evidence.ts';
import type { Evidence, ShownAnswer } from '#lib/view/format/evidence.ts';

interface Writer {
  /** Both return Markdown in which nothing is markup. */
  readonly write: (text: Text) => string;
  readonly escaped: (text: string) => string;
  readonly time: (at: string) => string;
}

const tableOf = (answer: ShownAnswer, { write, escaped }: Writer): string[] => {
  if (answer.table === undefined) return [];
  const line = (cells: readonly string[]): string =>
    `| ${cells
      .map((cell) =>
        escaped(cell)
          .replaceAll('|', '\\|')
          .replaceAll(/[\r\n]+/g, ' '),
      )
      .join(' | ')} |`;
  const { columns } = answer.table;
  return [
    `**${write(titleOf(answer))}**`,
    [columns, columns.map(() => '---'), ...rowsOf(answer.table)].map(line).join('\n'),
  ];
};

/** The blocks of a report that tell what was found about one cluster: what the page shows without a click. */
export const evidenceMarkdown = (evidence: Evidence, writer: Writer): string[] => {
  const { write, escaped, time } = writer;
  const { looks, best, quotes, changes, differences, succession } = evidence;
  const list = (title: Text, items: readonly string[]): string[] =>
    items.length === 0 ? [] : [`**${write(title)}**`, items.map((item) => `- ${item}`).join('\n')];
  const names = (nodes: readonly string[]): string =>
    write(message('found.nodes', { nodes: nodes.join(', ') }));
  return [
    ...list(message('found.succession'), succession === null ? [] : successionTexts(succession).map(write)),
    ...(looks[best]?.answers ?? [])
      .filter(({ isTelling }) => isTelling)
      .flatMap((answer) => tableOf(answer, writer)),
    ...list(
      message('found.quotes'),
      sharedQuotes(quotes).map(
        ({ firstAt, nodes, line, isOld }) =>
          `${time(firstAt)} ${names(nodes)}: ${escaped(line)}${isOld === true ? ` (${write(message('found.old'))})` : ''}`,
      ),
    ),
    ...list(
      message('found.changes'),
      changes.map(
        (change) =>
          `${time(change.at)} ${write(changeText(change))}${change.isNamed ? '' : ` (${write(message('found.coincident'))})`}`,
      ),
    ),
    ...list(
      message('found.differences'),
      differenceRows(differences, '***').map(
        ({ name, values }) =>
          `${escaped(name)}: ${values.map(({ value, nodes }) => `${escaped(value)} (${names(nodes)})`).join('; ')}`,
      ),
    ),
  ];
};
