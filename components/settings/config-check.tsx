import { useRef, useState } from 'react';
import useSWR from 'swr';

import { Marked } from '#components/marks/glyphs.tsx';
import { Failure } from '#components/shell/failure.tsx';
import { useDebounced } from '#components/shell/use-debounced.ts';
import { useTranslations } from '#components/translations.tsx';
import type { ConfigCheckDto } from '#lib/targets/api/schema.ts';
import { request } from '#lib/view/client/http.ts';

import { labelChanges, LabelChanges } from './label-changes.tsx';

type Problem = ConfigCheckDto['problems'][number];
type Change = ConfigCheckDto['changes'][number];

/** Errors or warnings with their lines. Those in the submitted text are links to their place. */
const Problems = ({
  problems,
  ink,
  onOpen,
}: {
  problems: readonly Problem[];
  ink: string;
  onOpen: (problem: Problem) => void;
}) => {
  const t = useTranslations();
  return (
    <ul className="grid gap-1" data-testid="problems">
      {problems.map((problem) => {
        const { file, line, column, message } = problem;
        return (
          <li key={`${file} ${line} ${column} ${message}`} className="wrap-anywhere">
            {file === null ? (
              <button type="button" className={`quiet font-strong ${ink}`} onClick={() => onOpen(problem)}>
                {t('config.line', { line: String(line) })}
              </button>
            ) : (
              <b className={ink}>{`${file}:${line}`}</b>
            )}{' '}
            {message}
          </li>
        );
      })}
    </ul>
  );
};

const seriesText = (labels: Readonly<Record<string, string>>): string => {
  const { __name__: name = '', ...others } = labels;
  const inside = Object.entries(others).map(([label, value]) => `${label}="${value}"`);
  return `${name}{${inside.join(', ')}}`;
};

const ChangedTarget = ({ change: { job, address, before, after, series } }: { change: Change }) => {
  const t = useTranslations();
  const kind = before === null ? 'added' : after === null ? 'removed' : 'changed';
  return (
    <li
      className="grid grid-cols-[76px_minmax(0,1fr)] gap-x-2 border-b border-line py-1.5"
      data-change={kind}
    >
      <span className="font-strong">{t(`config.${kind}`)}</span>
      <div>
        <span>{job}</span> <span className="font-mono text-12 wrap-anywhere text-ink-2">{address}</span>
        {before !== null && after !== null && <LabelChanges changes={labelChanges(before, after)} />}
        {series?.error != null && <p className="wrap-anywhere text-down-ink">{series.error}</p>}
        {series !== null && series.error === null && (
          <>
            <p>{t('config.series', { added: series.added, removed: series.removed })}</p>
            <LabelChanges
              changes={series.examples.map(({ isAdded, labels }) => [
                isAdded ? '+' : '−',
                seriesText(labels),
              ])}
            />
          </>
        )}
      </div>
    </li>
  );
};

const Result = ({ check, onOpen }: { check: ConfigCheckDto; onOpen: (problem: Problem) => void }) => {
  const t = useTranslations();
  const { problems, warnings, changes, count, undiscovered } = check;
  if (problems.length > 0)
    return (
      <>
        <Marked glyph="down" ink="text-down-ink" word={t('config.invalid')} />
        <Problems problems={problems} ink="text-down-ink" onOpen={onOpen} />
      </>
    );
  return (
    <>
      <Marked glyph="up" ink="text-ok-ink" word={t('config.valid', { count })} />
      {warnings.length > 0 && <Problems problems={warnings} ink="text-suspect-ink" onOpen={onOpen} />}
      {undiscovered.length > 0 && (
        <p className="text-ink-2">{t('config.undiscovered', { jobs: undiscovered.join(', ') })}</p>
      )}
      <ul>
        {changes.map((change) => (
          <ChangedTarget key={`${change.job} ${change.address}`} change={change} />
        ))}
      </ul>
      {count > changes.length && <p className="note">{t('ui.of-count', { shown: changes.length, count })}</p>}
    </>
  );
};

/** Shows what a configuration would change while it is typed or pasted, or once its file is chosen. */
export const ConfigCheck = () => {
  const t = useTranslations();
  const [text, setText] = useState('');
  const field = useRef<HTMLTextAreaElement>(null);
  const checked = useDebounced(text);
  const { data, error } = useSWR<ConfigCheckDto, Error>(
    checked.trim() === '' ? null : ['/api/config/check', checked],
    () => request('post /api/config/check', { body: { text: checked } }),
    { keepPreviousData: true, revalidateOnFocus: false, shouldRetryOnError: false },
  );
  const open = ({ line, column }: Problem): void => {
    const start =
      text
        .split('\n')
        .slice(0, line - 1)
        .join('\n').length + (line > 1 ? 1 : 0);
    field.current?.focus();
    field.current?.setSelectionRange(start + column - 1, start + (text.split('\n')[line - 1]?.length ?? 0));
  };
  return (
    <div className="grid gap-3">
      <textarea
        ref={field}
        className="field font-mono"
        rows={14}
        wrap="off"
        aria-label={t('ui.configuration')}
        spellCheck={false}
        placeholder={'scrape_configs:\n  - job_name: …'}
        value={text}
        onChange={(event) => setText(event.target.value)}
      />
      <label className="btn relative justify-self-start focus-within:shadow-(--focus-ring)">
        {t('config.choose')}
        <input
          type="file"
          accept=".yml,.yaml"
          className="absolute inset-0 cursor-pointer opacity-0"
          onChange={(event) => void event.target.files?.[0]?.text().then(setText)}
        />
      </label>
      <div role="status" className="grid gap-2" data-testid="config-check">
        <Failure message={error?.message} />
        {data !== undefined && checked.trim() !== '' && <Result check={data} onOpen={open} />}
      </div>
    </div>
  );
};
