import { SectionHead } from '#components/marks/section-head.tsx';
import { useTranslations } from '#components/translations.tsx';

import { CallsSection } from './calls-section.tsx';
import { Utilization } from './host-table.tsx';
import { PodTable } from './pod-table.tsx';
import { useInfrastructure } from './use-infrastructure.ts';

const selectionOf = (node: string) => ({ node, limit: 20 });

/** The machine of a node, and the pods that run there. Nothing without such metrics. */
export const NodeHost = ({ node }: { node: string }) => {
  const t = useTranslations();
  const { data } = useInfrastructure(selectionOf(node));
  return (
    <>
      {data?.hosts.map(({ name, instance, cpuShare, memoryShare, disk }) => (
        <section key={instance} data-testid="host">
          <SectionHead title={t('ui.host')} note={name} />
          <table className="grid-table">
            <tbody>
              {(
                [
                  ['hosts.cpu-average', cpuShare],
                  ['hosts.memory', memoryShare],
                  ['hosts.disk', disk?.usedShare ?? null],
                ] as const
              ).map(([code, share]) => (
                <tr key={code}>
                  <th scope="row" className="border-line">
                    {t(code)} {code === 'hosts.disk' && disk?.mountpoint}
                  </th>
                  <td className="num">
                    <Utilization share={share} />
                  </td>
                </tr>
              ))}
            </tbody>
          </table>
        </section>
      ))}
      {data !== undefined && data.pods.length > 0 && (
        <section>
          <SectionHead title={t('services.pods')} note={t('services.latest')} />
          <PodTable pods={data.pods} />
        </section>
      )}
    </>
  );
};

/** The calls of the services that run on a node. Nothing without such metrics. */
export const NodeCalls = ({ node }: { node: string }) => {
  const { data } = useInfrastructure(selectionOf(node));
  if (data === undefined || data.calls.length === 0) return null;
  return <CallsSection calls={data.calls} selected={selectionOf(node)} />;
};
