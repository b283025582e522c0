import { Sentences } from '#components/summary/sentences.tsx';
import { useTranslate, useTranslations } from '#components/translations.tsx';
import { grantsIn, rowsOf, titleOf } from '#lib/view/format/evidence.ts';
import type { ShownAnswer } from '#lib/view/format/evidence.ts';

/** Cells that are longer than this wrap. */
const SHORT = 32;

/** What one member has answered to one inspection. */
export const AnswerTable = ({ answer }: { answer: ShownAnswer }) => {
  const t = useTranslations();
  const write = useTranslate();
  const { table, command, outcome, error = '', inspection } = answer;
  return (
    <div data-testid={`answer-${inspection}`}>
      <h3 className="font-medium">
        <Sentences texts={[titleOf(answer)]} />{' '}
        <code className="font-mono text-xs font-normal break-words text-ink-3">{command}</code>
      </h3>
      {table === undefined ? (
        <p className="text-ink-3">{t(outcome === 'held' ? 'found.held' : 'found.failed', { error })}</p>
      ) : (
        <div className="scroll-x" role="group" aria-label={write(titleOf(answer))} tabIndex={0}>
          <table className="grid-table">
            <thead>
              <tr>
                {table.columns.map((name) => (
                  <th key={name} scope="col">
                    {name}
                  </th>
                ))}
              </tr>
            </thead>
            <tbody className="font-mono text-xs [&_td]:h-6.5">
              {rowsOf(table).map((cells, row) => (
                // oxlint-disable-next-line react/no-array-index-key -- rows may be equal, and never move
                <tr key={row}>
                  {cells.map((cell, place) => (
                    <td key={table.columns[place]} className={cell.length > SHORT ? 'wrap min-w-64' : ''}>
                      {cell}
                    </td>
                  ))}
                </tr>
              ))}
            </tbody>
          </table>
        </div>
      )}
      {Number(table?.more) > 0 && (
        <p className="text-ink-3">{t('found.more', { count: table?.more ?? 0 })}</p>
      )}
    </div>
  );
};

/** What Quorate would have to be allowed, to see more. */
export const Grants = ({ answers }: { answers: readonly ShownAnswer[] }) => {
  const write = useTranslate();
  return grantsIn(answers).map(({ grant, text }) => (
    <p key={grant} className="text-ink-3" data-testid="grant">
      {write(text)} <code className="font-mono text-xs break-words text-ink-2 select-all">{grant}</code>
    </p>
  ));
};
