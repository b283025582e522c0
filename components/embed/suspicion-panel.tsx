import dynamic from 'next/dynamic';

import { StatusCount, StatusMark } from '#components/marks/state.tsx';
import { SuspicionScale, SuspicionTrack } from '#components/suspicion/gauges.tsx';
import { usePhiLimits } from '#components/suspicion/phi-limits.ts';
import { useNameOf, useTranslate, useTranslations } from '#components/translations.tsx';
import type { EmbedOf } from '#lib/embeds/api/schema.ts';
import { withBasePath } from '#lib/model/base-path.ts';
import type { NodeRowDto } from '#lib/status/schema.ts';
import { suspicionOf } from '#lib/status/summaries/suspicion.ts';
import { phiText } from '#lib/view/format/number.ts';

import { nodePage, nodesPage, pastOf } from './addresses.ts';
import { PanelFrame, useSaid, useScope, Value, Values } from './frame.tsx';
import { Rows } from './rows.tsx';

const TimeLines = dynamic(() => import('#components/charts/time-lines.tsx'), {
  ssr: false,
  loading: () => <div className="skeleton h-40" />,
});

type Data = EmbedOf<'suspicion'>;
type OneNode = NonNullable<Data['node']>;

const NodeSuspicion = ({ data, row, node }: { data: Data; row: NodeRowDto; node: OneNode }) => {
  const t = useTranslations();
  const nameOf = useNameOf();
  const { suspicion, history } = node;
  const { limits, top } = usePhiLimits(row.state, suspicion);
  const to = Date.parse(data.at);
  return (
    <PanelFrame
      title={row.title ?? row.name}
      note={row.clusters
        .map(({ id }) => nameOf('cluster', id))
        .filter((name) => name !== row.title)
        .join(', ')}
      href={nodePage(row.id, pastOf(data))}
      {...useSaid(data.headline)}
    >
      <div className="panel-values *:w-full">
        <SuspicionScale node={row} detail={suspicion} />
      </div>
      <div className="panel-picture panel-chart">
        <TimeLines
          instants={history.map((point) => Date.parse(point.at))}
          lines={[
            {
              name: row.id,
              values: history.map(({ phi }) => (phi === null ? null : Math.min(phi, top))),
              colour: 'var(--ink)',
              dashed: false,
            },
          ]}
          from={to - data.rangeMs}
          to={to}
          limits={limits}
          domain={[0, top]}
          label={`${t('ui.phi-chart')}: ${phiText(row.phi)}`}
        />
      </div>
    </PanelFrame>
  );
};

const MostSuspect = ({ data }: { data: Data }) => {
  const t = useTranslations();
  const translate = useTranslate();
  const { nodes, counts } = data;
  const total = Object.values(counts).reduce((sum, count) => sum + count, 0);
  return (
    <PanelFrame
      title={t('embed.suspicion')}
      note={useScope(data)}
      href={nodesPage(pastOf(data))}
      {...useSaid(data.headline)}
    >
      <Values>
        {(['down', 'suspect'] as const).map((state) => (
          <Value key={state} label={t(`ui.state.${state}`)}>
            <StatusCount status={state} count={counts[state]} />
          </Value>
        ))}
      </Values>
      <Rows items={nodes} total={total} nameOf={({ name }) => name} kind="node" nameShare={0.38}>
        {(row, name) => (
          <li key={row.id} data-node={row.id}>
            <span className="min-w-20 flex-none">
              <StatusMark status={row.status} />
            </span>
            <a
              className="min-w-0 flex-1 truncate font-strong hover:underline"
              href={withBasePath(nodePage(row.id, pastOf(data)))}
              target="_blank"
              rel="noopener"
            >
              {name}
            </a>
            <span className="panel-wide">
              <SuspicionTrack suspicion={suspicionOf(row)} className="h-1.5 w-24" />
            </span>
            <span className="min-w-[28%] flex-none text-12 text-ink-2">
              {translate(suspicionOf(row).text)}
            </span>
          </li>
        )}
      </Rows>
    </PanelFrame>
  );
};

/** The suspicion of one node over time, or the most suspect nodes if no node is given. */
export const SuspicionPanel = ({ data }: { data: Data }) => {
  const [row] = data.nodes;
  return data.node !== null && row !== undefined ? (
    <NodeSuspicion data={data} row={row} node={data.node} />
  ) : (
    <MostSuspect data={data} />
  );
};
