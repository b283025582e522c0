import { Table } from '#components/marks/table.tsx';
import { hostHref, nodeHref } from '#components/shell/hrefs.ts';
import { Link } from '#components/shell/link.tsx';
import { useSnapshot } from '#components/shell/live.ts';
import { useNameOf, useTranslations } from '#components/translations.tsx';
import type { HostDto } from '#lib/infrastructure/api/schema.ts';
import { placeOf } from '#lib/model/clusters/place.ts';
import { percentText } from '#lib/view/format/number.ts';

/** From here on, a resource is nearly exhausted. */
const FULL_SHARE = 0.9;

/** The used share of a resource as a number and a bar. */
export const Utilization = ({ share }: { share: number | null }) => {
  if (share === null) return <span className="text-ink-3">?</span>;
  const isFull = share >= FULL_SHARE;
  return (
    <span className="inline-flex items-center justify-end gap-2">
      <svg width="50" height="6" aria-hidden="true" className="wide flex-none">
        <rect x=".5" y=".5" width="49" height="5" fill="none" stroke="var(--line-2)" />
        <rect
          width={50 * Math.min(1, share)}
          height="6"
          fill={isFull ? 'var(--st-suspect)' : 'var(--role-follower)'}
        />
      </svg>
      <span className={`w-9 text-right ${isFull ? 'font-strong text-suspect-ink' : ''}`}>
        {percentText(share)}
      </span>
    </span>
  );
};

const HostName = ({ name, node: id }: Pick<HostDto, 'name' | 'node'>) => {
  const node = useSnapshot().nodes.get(id ?? '');
  const nameOf = useNameOf();
  if (id === null) return <b>{nameOf('host', name)}</b>;
  const host = node && placeOf(node).host;
  const titled = [host ?? name, name].find((each) => nameOf('host', each) !== each);
  const given = titled === undefined ? (node?.title ?? name) : nameOf('host', titled);
  return (
    <>
      <Link href={host === undefined ? nodeHref(id) : hostHref(host)} className="font-strong">
        {given}
      </Link>
      {given !== name && <span className="note"> {name}</span>}
    </>
  );
};

/** Machines with a node exporter, the busiest first. */
export const HostTable = ({ hosts }: { hosts: readonly HostDto[] }) => {
  const t = useTranslations();
  return (
    <Table
      label={t('hosts.title')}
      testId="hosts"
      columns={['ui.host', ['hosts.cpu-average', 'num'], ['hosts.memory', 'num'], ['hosts.disk', 'num']]}
    >
      {hosts.map(({ name, instance, node, cpuShare, memoryShare, disk }) => (
        <tr key={instance} data-host={name}>
          <td className="wrap">
            <HostName name={name} node={node} />
          </td>
          {cpuShare === null && memoryShare === null && disk === null ? (
            <td colSpan={3} className="num text-ink-3">
              {t('hosts.no-metrics')}
            </td>
          ) : (
            <>
              <td className="num">
                <Utilization share={cpuShare} />
              </td>
              <td className="num">
                <Utilization share={memoryShare} />
              </td>
              <td className="num" title={disk?.mountpoint}>
                <Utilization share={disk?.usedShare ?? null} />
              </td>
            </>
          )}
        </tr>
      ))}
    </Table>
  );
};
