import { Marked } from '#components/marks/glyphs.tsx';
import { Table } from '#components/marks/table.tsx';
import { useTranslations } from '#components/translations.tsx';
import type { InfrastructureDto } from '#lib/infrastructure/api/schema.ts';

const PodState = ({ isReady }: { isReady: boolean | null }) => {
  const t = useTranslations();
  return isReady === null ? (
    <Marked glyph="unknown" ink="text-unknown-ink" word={t('ui.state.unknown')} />
  ) : isReady ? (
    <Marked glyph="up" ink="text-ok-ink" word={t('services.ready')} />
  ) : (
    <Marked glyph="down" ink="text-down-ink" word={t('services.not-ready')} />
  );
};

/** Pods with the Kubernetes node that each runs on. */
export const PodTable = ({ pods }: { pods: InfrastructureDto['pods'] }) => {
  const t = useTranslations();
  return (
    <Table label={t('services.pods')} testId="pods" columns={['ui.state', 'services.pod', 'ui.node']}>
      {pods.map(({ name, namespace, node, isReady }) => (
        <tr key={`${namespace} ${name}`}>
          <td>
            <PodState isReady={isReady} />
          </td>
          <td className="wrap">{name}</td>
          <td className="wrap text-ink-2">{node || '–'}</td>
        </tr>
      ))}
    </Table>
  );
};
