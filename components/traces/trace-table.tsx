import { useHeld } from '#components/fleet/use-held.ts';
import { useKept } from '#components/fleet/use-kept.ts';
import { Marked } from '#components/marks/glyphs.tsx';
import { Table } from '#components/marks/table.tsx';
import { traceHref } from '#components/shell/hrefs.ts';
import { Link } from '#components/shell/link.tsx';
import { useSnapshot } from '#components/shell/live.ts';
import { useTimes } from '#components/shell/use-times.ts';
import { useLang, useTranslations } from '#components/translations.tsx';
import type { TraceSummaryDto } from '#lib/traces/api/schema.ts';
import { preciseSpan } from '#lib/view/traces/duration-scale.ts';

const MAX_NAMES = 3;

const Outcome = ({ trace: { errors, root } }: { trace: TraceSummaryDto }) => {
  const t = useTranslations();
  if (errors > 0) return <Marked glyph="down" ink="text-down-ink" word={t('traces.failed')} />;
  // Only the first span says how the request ended.
  return root.isReceived ? (
    <Marked glyph="up" ink="text-ok-ink" word={t('traces.ok')} />
  ) : (
    <Marked glyph="unknown" ink="text-unknown-ink" word={t('ui.state.unknown')} />
  );
};

const RootName = ({ trace: { root } }: { trace: TraceSummaryDto }) => {
  const t = useTranslations();
  return (
    <>
      <b>{root.service || t('traces.unnamed')}</b> {root.name}
      {!root.isReceived && <span className="text-ink-3"> ({t('traces.missing')})</span>}
    </>
  );
};

/** The first few names, and how many more there are. */
const Names = ({ names }: { names: readonly string[] }) => (
  <span title={names.join(', ')}>
    {names.slice(0, MAX_NAMES).join(', ')}
    {names.length > MAX_NAMES && <span className="text-ink-3"> +{names.length - MAX_NAMES}</span>}
  </span>
);

const Duration = ({ ms, longestMs }: { ms: number; longestMs: number }) => (
  <span className="inline-flex items-center justify-end gap-2">
    <svg width="60" height="6" aria-hidden="true" className="wide flex-none">
      <rect
        width={Math.max(1, (60 * ms) / Math.max(longestMs, Number.MIN_VALUE))}
        height="6"
        fill="var(--role-follower)"
      />
    </svg>
    <span className="min-w-14 text-right">{preciseSpan(ms, useLang())}</span>
  </span>
);

/**
 * Traces with what happened to each request. Newer ones don't push the rows away from the pointer or the focus.
 * @param subject the search that found them
 */
export const TraceTable = ({
  traces: found,
  subject,
}: {
  traces: readonly TraceSummaryDto[];
  subject: string;
}) => {
  const t = useTranslations();
  const lang = useLang();
  const { clock } = useTimes();
  const { nodes } = useSnapshot();
  const [list, isHeld] = useHeld<HTMLDivElement>();
  const traces = useKept(
    found,
    `${subject} ${isHeld ? 'held' : found.map(({ id, spans }) => `${id} ${spans}`).join()}`,
  );
  const hasNodes = traces.some((trace) => trace.nodes.length > 0);
  const longestMs = Math.max(...traces.map(({ durationMs }) => durationMs));
  return (
    <div ref={list}>
      <div className="wide">
        <Table
          label={t('traces.list')}
          testId="traces"
          className="dense"
          columns={[
            ['ui.state', 'w-[88px]'],
            'traces.started',
            'traces.request',
            ['traces.duration', 'num'],
            ['traces.spans', 'num'],
            ['traces.errors', 'num'],
            ['traces.services', 'pl-4'],
            ...(hasNodes ? (['traces.nodes'] as const) : []),
          ]}
        >
          {traces.map((trace) => (
            <tr key={trace.id} className="pick" data-trace={trace.id}>
              <td>
                <Outcome trace={trace} />
              </td>
              <td className="text-ink-2">{clock(trace.startedAt)}</td>
              <td>
                <Link href={traceHref(trace.id)}>
                  <RootName trace={trace} />
                </Link>
              </td>
              <td className="num">
                <Duration ms={trace.durationMs} longestMs={longestMs} />
              </td>
              <td className="num">{trace.spans.toLocaleString('en')}</td>
              <td className={`num ${trace.errors === 0 ? 'text-ink-3' : 'font-strong text-down-ink'}`}>
                {trace.errors.toLocaleString('en')}
              </td>
              <td className="pl-4 text-ink-2">
                <Names names={trace.services.map(({ name }) => name || t('traces.unnamed'))} />
              </td>
              {hasNodes && (
                <td className="text-ink-2">
                  <Names names={trace.nodes.map((node) => nodes.get(node)?.name ?? node)} />
                </td>
              )}
            </tr>
          ))}
        </Table>
      </div>
      <ul className="phone">
        {traces.map((trace) => (
          <li
            key={trace.id}
            className="relative grid min-h-13 gap-y-1 border-t border-line py-2.5"
            data-trace={trace.id}
          >
            <span className="flex items-center justify-between gap-2 text-12 text-ink-3">
              <Outcome trace={trace} />
              <span>
                {clock(trace.startedAt)} · {preciseSpan(trace.durationMs, lang)}
              </span>
            </span>
            <Link href={traceHref(trace.id)} className="after:absolute after:inset-0">
              <RootName trace={trace} />
            </Link>
          </li>
        ))}
      </ul>
    </div>
  );
};
