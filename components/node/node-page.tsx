'use client';

import { SubjectLead } from '#components/summary/subject-lead.tsx';
import { CursorProvider } from '#components/charts/cursor.tsx';
import { StateLanes } from '#components/charts/lanes/state-lanes.tsx';
import { useChecksByNode } from '#components/checks/use-checks.ts';
import { EmbedButton } from '#components/actions/snippet-dialog.tsx';
import { useOpenIncidents } from '#components/incidents/use-incidents.ts';
import { NodeSignals } from '#components/logs/node-signals.tsx';
import { NodeActions } from '#components/maintenance/actions.tsx';
import { PageTabs } from '#components/shell/page-tabs.tsx';
import { SectionHead } from '#components/marks/section-head.tsx';
import { EventList } from '#components/overview/event-list.tsx';
import { ClusterSensitivity } from '#components/sensitivity/cluster-sensitivity.tsx';
import { NodeCalls, NodeHost } from '#components/services/node-section.tsx';
import { logsHref } from '#components/shell/hrefs.ts';
import { Link } from '#components/shell/link.tsx';
import { useSnapshot } from '#components/shell/live.ts';
import { useRead } from '#components/shell/read.ts';
import { useRange } from '#components/shell/time-range.ts';
import { useOptions } from '#components/shell/use-options.ts';
import { SummaryLines } from '#components/summary/summary.tsx';
import { useTranslate, useTranslations } from '#components/translations.tsx';
import type { TextDto } from '#lib/http/schema.ts';
import { message } from '#lib/messages/message.ts';
import type { Text } from '#lib/model/text.ts';
import type { NodeDto } from '#lib/status/schema.ts';
import { sizeOf } from '#lib/status/summaries/clusters.ts';
import { nodeHeadline, nodeSummary } from '#lib/status/summaries/node.ts';
import { address } from '#lib/view/api.ts';

import { Conditions } from './conditions.tsx';
import { Detection } from './detection.tsx';
import { HeadButtons } from './head-buttons.tsx';
import { KeyCharts } from '#components/profile/key-charts.tsx';
import { StatusTab } from './status-tab.tsx';
import type { Subject } from '#components/profile/use-profile.ts';

const TABS = ['status', 'charts', 'logs', 'history', 'detector'] as const;
/** The error of a check can be of any length. */
const MAX_HEADLINE_LENGTH = 80;

interface Props {
  readonly node: NodeDto;
  /** The id of the check that the node stands for. */
  readonly check: string | undefined;
  /** Whose alerts and history it has. Those of a check outlast a change of its address. */
  readonly whole: Subject;
}

const Head = ({ node, check, whole }: Props) => {
  const t = useTranslations();
  const { clusters } = useSnapshot();
  const { id, state, flags, failure, lastProbe } = node;
  const { mark, title } = nodeHeadline(node, clusters);
  const translate = useTranslate();
  const written = (text: Text): TextDto => ({ ...text, text: translate(text) });
  const sentence = translate(title);
  const isLong = title.code === 'node.failing' && sentence.length > MAX_HEADLINE_LENGTH;
  // A cluster of one node would only repeat the headline.
  const told = nodeSummary(node, mark === 'up' ? [] : clusters.filter((cluster) => sizeOf(cluster) > 1));
  const isFrozen =
    (mark === 'suspect' || mark === 'down') && lastProbe?.accepted === true && !flags.includes('withheld');
  const hasReason = isLong || failure?.kind === 'paused' || flags.includes('withheld');
  const seen = isFrozen ? [written(message('suspicion.unanswered'))] : [];
  const reason =
    failure === undefined ? node.suspicion.explain : written(message('check.reason', { ...failure }));
  const cause = hasReason ? [reason] : told.cause.length > 0 ? told.cause : seen;
  return (
    <div className="flex items-start gap-x-6 gap-y-3 max-lg:flex-col">
      <SubjectLead
        about={whole}
        mark={mark}
        headline={
          isLong ? t('headline.failing', { name: check ?? node.title ?? node.name, state }) : sentence
        }
        className="min-w-0 flex-1"
        lede={
          <div className="lede col-start-2 mt-1 max-sm:col-span-2 max-sm:col-start-1" data-testid="lede">
            <Conditions node={node} />
            <SummaryLines
              summary={{ ...told, title: written(title), cause: mark === 'degraded' ? [] : cause }}
            />
          </div>
        }
      />
      <HeadButtons of={whole} incident={useOpenIncidents().find(({ nodes }) => nodes.includes(id))?.id}>
        <NodeActions node={node} check={check} />
      </HeadButtons>
    </div>
  );
};

const Tabs = ({ node, check, whole }: Props) => {
  const t = useTranslations();
  const { spanMs, text } = useRange();
  const { options } = useOptions();
  const tab = TABS.find((each) => each === options.get('tab')) ?? 'status';
  const of = { node: node.id };
  return (
    <CursorProvider>
      <PageTabs label={t('ui.node')} tabs={TABS} current={tab} textOf={(each) => t(`tab.${each}`)}>
        {check === undefined ? (
          <EmbedButton panel="suspicion" {...of} />
        ) : (
          <EmbedButton panel="uptime" cluster={check} />
        )}
      </PageTabs>
      {tab === 'status' && <StatusTab node={node} check={check} />}
      {tab === 'charts' && (
        <div className="grid grid-cols-1 gap-6">
          <KeyCharts of={of} />
          <NodeCalls {...of} />
          <NodeHost {...of} />
        </div>
      )}
      {tab === 'logs' && (
        <div className="grid grid-cols-1 gap-6">
          <p className="text-ink-2">
            {t('tab.logs-note')}{' '}
            <Link href={logsHref(`node:${node.id}`)} className="quiet">
              {t('tab.logs-search')}
            </Link>
          </p>
          <NodeSignals {...of} spanMs={spanMs} />
        </div>
      )}
      {tab === 'history' && (
        <>
          <SectionHead title={t('ui.state')} note={text} />
          <StateLanes of={of} spanMs={spanMs} />
          <SectionHead title={t('ui.events')} note={t('ui.newest-first')} className="mt-5" />
          <EventList {...whole} limit={20} />
        </>
      )}
      {tab === 'detector' && <Detection node={node} />}
      {tab === 'detector' && check !== undefined && <ClusterSensitivity cluster={check} />}
    </CursorProvider>
  );
};

const Page = ({ node }: { node: NodeDto }) => {
  const check = useChecksByNode().get(node.id)?.id;
  const props = { node, check, whole: check === undefined ? { node: node.id } : { cluster: check } };
  return (
    <>
      <Head {...props} />
      <Tabs {...props} />
    </>
  );
};

/** One node: its state and the reason for it, and tabs for all else. */
export const NodePage = ({ id }: { id: string }) => {
  const t = useTranslations();
  const state = useSnapshot().nodes.get(id)?.state;
  const { data: node, error } = useRead(address('/api/nodes/{node}', { node: id }), 1000, state);
  if (node !== undefined) return <Page key={node.id} node={node} />;
  if (error === undefined) return <div className="skeleton h-56" />;
  return (
    <div role="alert">
      <h1 className="verdict">{t('ui.failed')}</h1>
      <pre className="well my-3">{error.message}</pre>
      <Link href="/" className="btn">
        {t('ui.to-overview')}
      </Link>
    </div>
  );
};
