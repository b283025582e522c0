'use client';

import { useRef, useState } from 'react';

import { useChecksByNode } from '#components/checks/use-checks.ts';
import { EmbedButton } from '#components/actions/snippet-dialog.tsx';
import { Flags, StatusMark } from '#components/marks/state.tsx';
import { Table } from '#components/marks/table.tsx';
import { useHostNames } from '#components/services/use-host-names.ts';
import { Headline } from '#components/shell/headline.tsx';
import { nodeHref } from '#components/shell/hrefs.ts';
import { Link } from '#components/shell/link.tsx';
import { hasNodes, useSnapshot } from '#components/shell/live.ts';
import { useEarlyText } from '#components/shell/use-early-text.ts';
import { usePaged } from '#components/shell/use-paged.tsx';
import { useRowKeys } from '#components/shell/use-row-keys.ts';
import { useTimes } from '#components/shell/use-times.ts';
import { SuspicionExplanation } from '#components/suspicion/explanation.tsx';
import { SuspicionBar } from '#components/suspicion/gauges.tsx';
import { useNameOf, useTranslate, useTranslations } from '#components/translations.tsx';
import { countStatuses, STATUS_WORD, statusRank } from '#lib/model/status.ts';
import { compareNaturally } from '#lib/model/strings/natural.ts';
import { matchesAll } from '#lib/model/strings/word-filter.ts';
import type { NodeRowDto } from '#lib/status/schema.ts';
import { isDated, nodesHeadline } from '#lib/status/summaries/node.ts';
import { suspicionOf } from '#lib/status/summaries/suspicion.ts';

/** Every node, worst first. */
export const NodeList = () => {
  const t = useTranslations();
  const translate = useTranslate();
  const nameOf = useNameOf();
  const checks = useChecksByNode();
  const { now, since } = useTimes();
  const snapshot = useSnapshot();
  const { nodes } = snapshot;
  const hostName = useHostNames();
  const [word, setWord] = useState('');
  const field = useRef<HTMLInputElement>(null);
  useRowKeys('tr[data-node] a', field);
  useEarlyText(field, word, setWord);
  const all: NodeRowDto[] = [...nodes.values()];
  const found = all
    .filter(
      ({ id, name, title = name, labels, status, clusters }) =>
        word === '' ||
        matchesAll(word, [
          name,
          title,
          checks.get(id)?.url ?? '',
          t(STATUS_WORD[status]),
          ...clusters.flatMap((each) => [each.id, nameOf('cluster', each.id)]),
          ...Object.entries(labels).flatMap(([label, value]) => [`${label} ${value}`, `${label}="${value}"`]),
        ]),
    )
    .toSorted(
      (a, b) =>
        statusRank(a.status) - statusRank(b.status) || compareNaturally(a.title ?? a.name, b.title ?? b.name),
    );
  const { limit, moreOf } = usePaged();
  const shown = found.slice(0, limit);
  if (!hasNodes(snapshot)) return <div className="skeleton h-96" aria-label={t('ui.loading')} />;
  return (
    <>
      <Headline>{translate(nodesHeadline(countStatuses(all)).title)}</Headline>
      <div className="my-4 flex flex-wrap items-center gap-3">
        <input
          className="select w-64"
          type="search"
          ref={field}
          aria-label={t('ui.search-nodes')}
          placeholder={t('ui.search-nodes')}
          value={word}
          onChange={(event) => setWord(event.target.value)}
        />
        <span className="note">{t('ui.of-count', { shown: shown.length, count: found.length })}</span>
        <SuspicionExplanation className="ml-auto" />
        <EmbedButton panel="suspicion" />
      </div>
      <Table
        columns={[
          'ui.state',
          'ui.node',
          ['ui.suspicion', 'sm:w-72'],
          ['ui.cluster', 'wide'],
          ['ui.place', 'wide'],
          ['ui.since', 'wide num'],
        ]}
      >
        {shown.map((node) => (
          <tr key={node.id} data-node={node.id}>
            <td>
              <StatusMark status={node.status} />
            </td>
            <td className="wrap">
              <Link href={nodeHref(node.id)} prefetch={false} className="font-strong">
                {node.title ?? node.name}
              </Link>
              {checks.has(node.id) && (
                <span className="note ml-2 wrap-anywhere">{checks.get(node.id)?.url ?? node.name}</span>
              )}
              <Flags flags={node.flags} />
            </td>
            <td>
              <SuspicionBar suspicion={suspicionOf(node, now)} />
            </td>
            <td className="wide wrap text-ink-2">
              {checks.has(node.id)
                ? t('ui.check')
                : node.clusters.map(({ id }) => nameOf('cluster', id)).join(', ')}
            </td>
            <td className="wide wrap text-ink-2">
              {[node.labels.zone, node.labels.rack, nameOf('host', hostName(node) ?? '')]
                .filter(Boolean)
                .join(', ')}
            </td>
            <td className="wide num text-ink-2">{isDated(node) && since(node.since)}</td>
          </tr>
        ))}
      </Table>
      {moreOf(found.length)}
    </>
  );
};
