import { StatusMark } from '#components/marks/state.tsx';
import { Table } from '#components/marks/table.tsx';
import { serviceHref } from '#components/shell/hrefs.ts';
import { Link } from '#components/shell/link.tsx';
import { useTranslations } from '#components/translations.tsx';
import type { WorkloadDto } from '#lib/infrastructure/api/schema.ts';

import { KIND_NAMES, Replicas } from './replicas.tsx';

/** The workloads that Kubernetes runs, with their replicas. */
export const ServiceTable = ({ workloads }: { workloads: readonly WorkloadDto[] }) => {
  const t = useTranslations();
  return (
    <Table
      label={t('services.workloads')}
      testId="workloads"
      columns={[
        'ui.state',
        'services.service',
        ['services.namespace', 'wide'],
        ['ui.watch.kind', 'wide'],
        ['services.pods', 'num'],
      ]}
    >
      {workloads.map(
        (workload) =>
          workload.kind !== null && (
            <tr key={workload.id} data-workload={workload.id}>
              <td>
                <StatusMark status={workload.status} />
              </td>
              <td className="wrap">
                <Link href={serviceHref(workload.id)} className="font-strong">
                  {workload.name}
                </Link>
              </td>
              <td className="wide text-ink-2">{workload.namespace}</td>
              <td className="wide text-ink-2">{KIND_NAMES[workload.kind]}</td>
              <td className="num">
                <Replicas workload={workload} />
              </td>
            </tr>
          ),
      )}
    </Table>
  );
};
