import { Table } from '#components/marks/table.tsx';
import { useSnapshot } from '#components/shell/live.ts';
import { useTranslations } from '#components/translations.tsx';
import type { LogPatternDto } from '#lib/logs/api/schema.ts';

import { LevelMark } from './level-mark.tsx';
import type { LogSearch } from './use-search.ts';

const MAX_NODES = 3;
const HEIGHT = 20;
const BAR = 3;

/** How many lines there were over time. */
const Bars = ({ counts }: { counts: readonly number[] }) => {
  const most = Math.max(1, ...counts);
  const d = counts
    .map((count, i) =>
      count === 0 ? '' : `M${i * BAR} ${HEIGHT}v${-Math.max(2, (HEIGHT * count) / most)}h2V${HEIGHT}z`,
    )
    .join('');
  return (
    <svg width={counts.length * BAR} height={HEIGHT} aria-hidden="true" className="block">
      <path d={d} fill="var(--role-follower)" />
    </svg>
  );
};

/** What the lines say, without what differs from line to line. What is new comes first. */
export const Patterns = ({ patterns, search }: { patterns: readonly LogPatternDto[]; search: LogSearch }) => {
  const t = useTranslations();
  const { nodes } = useSnapshot();
  if (patterns.length === 0) return <p className="text-ink-2">{t('logs.no-patterns')}</p>;
  return (
    <Table
      label={t('logs.view.patterns')}
      testId="log-patterns"
      columns={[
        ['logs.level', 'w-[76px]'],
        'logs.pattern',
        ['logs.count', 'num'],
        ['logs.over-time', 'wide'],
        ['traces.nodes', 'wide'],
      ]}
    >
      {patterns.map((found) => {
        const names = found.nodes.map((node) => nodes.get(node)?.name ?? node);
        return (
          <tr key={`${found.level} ${found.pattern}`}>
            <td className="align-top">
              <LevelMark level={found.level} />
            </td>
            <td className="wrap align-top">
              <button
                type="button"
                className="text-left font-mono text-12 wrap-anywhere hover:underline"
                title={found.example}
                onClick={() => search.setOptions({ view: null, q: `${search.q} ${found.search}`.trim() })}
              >
                {found.pattern.replaceAll('<_>', '…')}
              </button>
              {found.reason !== null && (
                <p className="text-12 text-suspect-ink">
                  {t(`logs.reason.${found.reason}`, { name: names[0] ?? found.services[0] ?? '' })}
                </p>
              )}
            </td>
            <td className="num align-top">{found.lines.toLocaleString('en')}</td>
            <td className="wide align-top">
              <Bars counts={found.counts} />
            </td>
            <td className="wide align-top text-ink-2" title={names.join(', ')}>
              {(names.length === 0 ? found.services : names).slice(0, MAX_NODES).join(', ')}
              {names.length > MAX_NODES && <span className="text-ink-3"> +{names.length - MAX_NODES}</span>}
            </td>
          </tr>
        );
      })}
    </Table>
  );
};
