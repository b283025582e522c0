import { X } from 'lucide-react';

import { Button } from '#components/marks/button.tsx';
import { SectionHead } from '#components/marks/section-head.tsx';
import { CopyButton } from '#components/shell/copy-button.tsx';
import { traceHref } from '#components/shell/hrefs.ts';
import { Link } from '#components/shell/link.tsx';
import { useTimes } from '#components/shell/use-times.ts';
import { useTranslations } from '#components/translations.tsx';
import type { LogLineDto } from '#lib/logs/api/schema.ts';

import { LevelMark } from './level-mark.tsx';
import { NodeThen } from './node-then.tsx';
import type { LogSearch } from './use-search.ts';

/** Everything that is known of a line. */
export const LinePanel = ({ line, search }: { line: LogLineDto; search: LogSearch }) => {
  const t = useTranslations();
  const { clock } = useTimes();
  return (
    <aside className="grid content-start gap-4" aria-label={t('logs.line')} data-testid="log-line">
      <div className="flex items-center gap-3">
        <LevelMark level={line.level} />
        <span className="text-ink-2">{clock(line.at)}</span>
        <CopyButton text={line.line} className="ml-auto" />
        <button
          type="button"
          className="btn ghost"
          aria-label={t('ui.close')}
          onClick={() => search.setOptions({ line: null })}
        >
          <X size={16} aria-hidden="true" />
        </button>
      </div>
      <pre className="well max-h-72 overflow-y-auto whitespace-pre-wrap wrap-anywhere">{line.line}</pre>
      {line.traceId !== null && (
        <Link href={traceHref(line.traceId, line.spanId ?? undefined)} className="btn justify-self-start">
          {t('logs.to-trace')}
        </Link>
      )}
      {line.node !== null && <NodeThen node={line.node} at={line.at} />}
      <section>
        <SectionHead title={t('logs.fields')} />
        <dl className="grid grid-cols-[minmax(0,2fr)_minmax(0,3fr)] text-12">
          {line.fields.map(({ name, value }, i) => (
            // A label and a field may have the same name.
            <div key={`${name} ${i}`} className="contents">
              <dt className="border-b border-line py-1 pr-3 text-ink-3 wrap-anywhere">{name}</dt>
              <dd className="flex items-start border-b border-line py-1 font-mono wrap-anywhere">
                <button
                  type="button"
                  className="flex-1 text-left hover:underline"
                  title={t('logs.filter-by', { name })}
                  onClick={() => search.toggle(name, value)}
                >
                  {value}
                </button>
              </dd>
            </div>
          ))}
        </dl>
      </section>
      <Button
        className="justify-self-start"
        onClick={() => {
          const at = Date.parse(line.at);
          search.setOptions({
            q: line.node === null ? '' : `node:${line.node}`,
            window: `${at - 10_000}~${at + 10_000}`,
          });
        }}
      >
        {t('logs.around')}
      </Button>
    </aside>
  );
};
