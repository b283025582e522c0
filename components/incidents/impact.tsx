import { Name } from '#components/marks/short-name.tsx';
import { Table } from '#components/marks/table.tsx';
import { useLang, useTranslations } from '#components/translations.tsx';
import type { IncidentPageDto } from '#lib/incidents/api/schema.ts';
import { writeSpan } from '#lib/messages/duration.ts';
import { wholeSeconds } from '#lib/view/format/time.ts';

/** The impact on each cluster whose system is known. */
export const Impact = ({ incident: { impacts } }: { incident: IncidentPageDto }) => {
  const t = useTranslations();
  const lang = useLang();
  const span = (ms: number): string =>
    ms === 0 ? '0' : writeSpan(ms < 10_000 ? ms : wholeSeconds(ms), lang);
  return (
    <Table
      label={t('incidents.by-cluster')}
      testId="impact"
      columns={[
        'ui.cluster',
        'incidents.lost',
        'incidents.partly-lost',
        'incidents.leaderless',
        'incidents.at-risk',
        'incidents.degraded',
        'incidents.elections',
      ]}
    >
      {impacts.map(({ cluster, lostMs, partlyLostMs, leaderlessMs, atRiskMs, degradedMs, elections }) => (
        <tr key={cluster}>
          <td>
            <Name kind="cluster" id={cluster} />
          </td>
          {[lostMs, partlyLostMs, leaderlessMs, atRiskMs, degradedMs].map((ms, i) => (
            <td key={i}>{span(ms)}</td>
          ))}
          <td>{elections}</td>
        </tr>
      ))}
    </Table>
  );
};
