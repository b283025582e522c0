import { memo, useMemo, useState } from 'react';

import { Button } from '#components/marks/button.tsx';
import { Flags, StatusMark } from '#components/marks/state.tsx';
import { Table } from '#components/marks/table.tsx';
import { nodeHref } from '#components/shell/hrefs.ts';
import { Link } from '#components/shell/link.tsx';
import { useNow } from '#components/shell/use-now.ts';
import { SuspicionBar } from '#components/suspicion/gauges.tsx';
import { useTranslations } from '#components/translations.tsx';
import type { NodeRowDto } from '#lib/status/schema.ts';
import { suspicionOf } from '#lib/status/summaries/suspicion.ts';
import type { Fleet } from '#lib/view/topology/fleet.ts';

import { usePlaceName } from './fleet-counts.ts';

const PAGE = 100;

const Row = memo(({ node, zone, place }: { node: NodeRowDto; zone: string; place: string }) => {
  const now = useNow();
  return (
    <tr className="pick relative h-7 max-[720px]:h-11" data-node={node.id}>
      <td>
        <StatusMark status={node.status} />
      </td>
      <td className="wrap">
        <Link href={nodeHref(node.id)} prefetch={false} className="font-strong after:absolute after:inset-0">
          {node.title ?? node.name}
        </Link>
        <Flags flags={node.flags} />
      </td>
      <td>
        <SuspicionBar suspicion={suspicionOf(node, now)} />
      </td>
      <td className="pl-6 text-ink-2 max-[720px]:hidden">{zone}</td>
      <td className="text-ink-2 max-[720px]:hidden">{place}</td>
    </tr>
  );
});
Row.displayName = 'Row';

/** All nodes in the order of the map, split into pages. */
export const FleetTable = ({
  fleet,
  members,
}: {
  fleet: Fleet;
  members: ReadonlyMap<string, NodeRowDto>;
}) => {
  const t = useTranslations();
  const placeName = usePlaceName(fleet.kind);
  const [page, setPage] = useState(0);
  const all = useMemo(
    () =>
      fleet.zones.flatMap((zone) =>
        zone.places.flatMap((place) => place.nodes.map((id) => ({ id, zone: zone.name, place: place.name }))),
      ),
    [fleet],
  );
  const last = Math.max(0, Math.ceil(all.length / PAGE) - 1);
  const current = Math.min(page, last);
  const start = current * PAGE;
  const shown = all.slice(start, start + PAGE);
  return (
    <div>
      <Table
        label={t('ui.table')}
        columns={[
          'ui.state',
          'ui.node',
          'ui.suspicion',
          ['ui.zone', 'pl-6 max-[720px]:hidden'],
          [`fleet.${fleet.kind}`, 'max-[720px]:hidden'],
        ]}
        testId="fleet-table"
      >
        {shown.map(({ id, zone, place }) => {
          const node = members.get(id);
          return node === undefined ? null : (
            <Row key={id} node={node} zone={zone} place={placeName(place)} />
          );
        })}
      </Table>
      {last > 0 && (
        <div className="mt-3 flex items-center gap-3">
          <Button disabled={current === 0} onClick={() => setPage(current - 1)}>
            {t('fleet.before')}
          </Button>
          <Button disabled={current === last} onClick={() => setPage(current + 1)}>
            {t('fleet.after')}
          </Button>
          <span className="note">
            {t('fleet.some', { from: start + 1, to: start + shown.length, count: all.length })}
          </span>
        </div>
      )}
    </div>
  );
};
