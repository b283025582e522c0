'use client';

import { useRights } from '#components/accounts/rights.tsx';
import { SubjectLead } from '#components/summary/subject-lead.tsx';
import { useChecksByNode } from '#components/checks/use-checks.ts';
import { StopAnswer } from '#components/maintenance/answer.tsx';
import { MaintenanceButton } from '#components/maintenance/begin.tsx';
import { useStopAnswer } from '#components/maintenance/use-current.ts';
import { SectionHead } from '#components/marks/section-head.tsx';
import { StatusMark } from '#components/marks/state.tsx';
import { Table } from '#components/marks/table.tsx';
import { Limits } from '#components/risks/limits.tsx';
import { NodeHost } from '#components/services/node-section.tsx';
import { Lead } from '#components/shell/headline.tsx';
import { useInstant } from '#components/shell/instant.tsx';
import { hasNodes, useSnapshot } from '#components/shell/live.ts';
import { SubjectName } from '#components/summary/sentences.tsx';
import { TitleButton } from '#components/titles/title-button.tsx';
import { useNameOf, useTranslate, useTranslations } from '#components/translations.tsx';
import { placeOf } from '#lib/model/clusters/place.ts';
import { countStatuses, ownStatusOf, statusRank, worstStatus } from '#lib/model/status.ts';
import { compareNaturally } from '#lib/model/strings/natural.ts';
import type { NodeRowDto } from '#lib/status/schema.ts';
import { nodesHeadline } from '#lib/status/summaries/node.ts';
import { NO_SELECTION } from '#lib/view/selection.ts';

const NodeTable = ({ nodes }: { nodes: readonly NodeRowDto[] }) => {
  const t = useTranslations();
  const checks = useChecksByNode();
  return (
    <Table columns={['ui.state', 'ui.node', 'hosts.part-of']} testId="host-nodes">
      {nodes.map((node) => (
        <tr key={node.id}>
          <td>
            <StatusMark status={node.status} />
          </td>
          <td className="wrap">
            <SubjectName subject={{ kind: 'node', id: node.id, name: node.name }} isLink />
          </td>
          <td className="wrap">
            {checks.get(node.id)?.url ??
              node.clusters.map(({ id, role }) => (
                <p key={id}>
                  <SubjectName subject={{ kind: 'cluster', id, name: id }} isLink />{' '}
                  {role !== 'peer' && role !== 'unknown' && (
                    <span className="note">{t(`ui.role.${role}`)}</span>
                  )}
                </p>
              ))}
          </td>
        </tr>
      ))}
    </Table>
  );
};

/** Everything that runs on a host, and whether it may stop. */
export const HostPage = ({ host }: { host: string }) => {
  const t = useTranslations();
  const translate = useTranslate();
  const { isPast } = useInstant();
  const { mayChange } = useRights();
  const snapshot = useSnapshot();
  const hasTitle = useNameOf()('host', host) !== host;
  const selection = { ...NO_SELECTION, host: [host] };
  const answer = useStopAnswer(isPast ? NO_SELECTION : selection);
  // The server also knows the host under its other names.
  const nodes = [...snapshot.nodes.values()]
    .filter((node) => placeOf(node).host === host || answer?.data?.nodes.includes(node.id) === true)
    .toSorted((a, b) => statusRank(a.status) - statusRank(b.status) || compareNaturally(a.name, b.name));
  const [worst] = nodes;
  if (worst === undefined)
    return !hasNodes(snapshot) || (answer !== null && (answer.data ?? answer.error) === undefined) ? (
      <div className="skeleton h-56" />
    ) : (
      <Lead glyph="unknown" headline={t('hosts.unknown', { host })} />
    );
  const { zone, rack } = placeOf(worst);
  const { title } = nodesHeadline(countStatuses(nodes), host);
  return (
    <>
      <SubjectLead
        about={{ host: placeOf(worst).host ?? host }}
        mark={worstStatus(nodes.map(ownStatusOf))}
        keepsHeadline
        headline={translate(title)}
        lede={
          <p className="lede col-start-2 mt-1">{[hasTitle && host, zone, rack].filter(Boolean).join(', ')}</p>
        }
      >
        <div className="col-start-2 mt-3 empty:hidden">
          <TitleButton kind="host" id={placeOf(worst).host ?? host} />
        </div>
      </SubjectLead>
      <div className="mt-5 grid gap-x-10 gap-y-6 *:min-w-0 lg:grid-cols-[minmax(0,1fr)_400px]">
        <div className="grid grid-cols-1 content-start gap-6">
          <NodeTable nodes={nodes} />
          <NodeHost node={worst.id} />
          <Limits nodes={nodes} />
        </div>
        {!isPast && (
          <section className="grid grid-cols-1 content-start justify-items-start gap-2">
            <SectionHead title={t('stop.title')} />
            <StopAnswer current={answer} />
            {mayChange(nodes.flatMap(({ clusters }) => clusters.map(({ id }) => id))) && (
              <MaintenanceButton among={nodes.map(({ id }) => id)} initial={selection} />
            )}
          </section>
        )}
      </div>
    </>
  );
};
