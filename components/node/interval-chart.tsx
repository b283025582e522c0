import {
  Bar,
  BarChart,
  CartesianGrid,
  Line,
  LineChart,
  ReferenceLine,
  ResponsiveContainer,
  XAxis,
  YAxis,
} from 'recharts';

import { SectionHead } from '#components/marks/section-head.tsx';
import { useTranslations } from '#components/translations.tsx';
import type { NodeDto } from '#lib/status/schema.ts';

const AXIS = { fontSize: 11, fill: 'var(--ink-3)' } as const;

/** The distribution of the intervals between heartbeats, and what a silence would mean. */
const IntervalChart = ({ node }: { node: NodeDto }) => {
  const t = useTranslations();
  const { histogram, tail, samples } = node.detector;
  return (
    <div className="grid gap-6 lg:grid-cols-2">
      <div>
        <SectionHead title={t('ui.intervals')} note={t('ui.intervals-note', { count: samples })} />
        {histogram.length === 0 ? (
          <p className="text-ink-3">{t('ui.no-data')}</p>
        ) : (
          <div className="h-44" role="img" aria-label={t('ui.intervals')}>
            <ResponsiveContainer>
              <BarChart data={histogram} margin={{ top: 8, right: 8, bottom: 0, left: -20 }}>
                <CartesianGrid stroke="var(--grid)" vertical={false} />
                <XAxis dataKey="leMs" tick={AXIS} stroke="var(--line-2)" />
                <YAxis tick={AXIS} stroke="none" allowDecimals={false} />
                <Bar dataKey="count" fill="var(--role-follower)" isAnimationActive={false} />
              </BarChart>
            </ResponsiveContainer>
          </div>
        )}
      </div>
      <div>
        <SectionHead title={t('ui.tail')} />
        <div className="h-44" role="img" aria-label={t('ui.tail')}>
          <ResponsiveContainer>
            <LineChart data={tail} margin={{ top: 8, right: 8, bottom: 0, left: -20 }}>
              <CartesianGrid stroke="var(--grid)" vertical={false} />
              <XAxis
                dataKey="silentMs"
                type="number"
                domain={[0, 'dataMax']}
                tickFormatter={(ms: number) => `${ms / 1000}\u00a0s`}
                tick={AXIS}
                stroke="var(--line-2)"
              />
              <YAxis tick={AXIS} stroke="none" />
              {node.suspicion.limits && (
                <ReferenceLine
                  x={node.suspicion.limits.downMs}
                  stroke="var(--threshold)"
                  strokeDasharray="4 3"
                />
              )}
              {node.suspicion.silentMs !== null && (
                <ReferenceLine x={node.suspicion.silentMs} stroke="var(--ink)" />
              )}
              <Line
                dataKey="phi"
                stroke="var(--ink)"
                strokeWidth={1.5}
                dot={false}
                isAnimationActive={false}
              />
            </LineChart>
          </ResponsiveContainer>
        </div>
      </div>
    </div>
  );
};
export default IntervalChart;
