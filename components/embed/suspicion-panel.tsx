import dynamic from 'next/dynamic';

import { usePhiLimits } from '#components/charts/phi-limits.ts';
import { STATE_INK } from '#components/marks/glyphs.tsx';
import { PhiBar } from '#components/marks/phi-bar.tsx';
import { StateCount, StateMark } from '#components/marks/state.tsx';
import { useLang, useNameOf, useTranslations } from '#components/translations.tsx';
import type { EmbedOf } from '#lib/embeds/api/schema.ts';
import { shownState } from '#lib/model/clusters/shown.ts';
import type { NodeRowDto } from '#lib/status/schema.ts';
import { withBasePath } from '#lib/model/base-path.ts';
import { phiText } from '#lib/view/format/number.ts';
import { spanOrUnknown } from '#lib/view/format/time.ts';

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
  const lang = useLang();
  const t = useTranslations();
  const nameOf = useNameOf();
  const { suspicion, history } = node;
  const limits = usePhiLimits(suspicion);
  const to = Date.parse(data.at);
  const top = Math.ceil(suspicion.downLimit * 1.2);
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
      <Values>
        <Value label={t('ui.suspicion')}>
          <b className={row.state === 'up' ? '' : STATE_INK[shownState(row)]}>{phiText(row.phi)}</b>
          <span className="text-ink-3">/ {phiText(row.downLimit)}</span>
        </Value>
        <Value label={t('ui.silent')}>
          <b>{spanOrUnknown(suspicion.silentMs, lang)}</b>
        </Value>
        <Value label={t('embed.down-in')}>
          <b>{spanOrUnknown(suspicion.timeToDownMs, lang)}</b>
        </Value>
      </Values>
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
            <StateCount state={state} count={counts[state]} />
          </Value>
        ))}
      </Values>
      <Rows items={nodes} total={total} nameOf={({ name }) => name} kind="node" nameShare={0.38}>
        {(row, name) => (
          <li key={row.id} data-node={row.id}>
            <span className="min-w-20 flex-none">
              <StateMark state={shownState(row)} />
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
              <PhiBar node={row} width={96} />
            </span>
            <span className="flex-none">
              <b>{phiText(row.phi)}</b> <span className="text-ink-3">/ {phiText(row.downLimit)}</span>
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
