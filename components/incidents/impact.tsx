import { SectionHead } from '#components/marks/section-head.tsx';
import { useLang, useTranslations } from '#components/translations.tsx';
import type { IncidentPageDto } from '#lib/incidents/api/schema.ts';
import { writeSpan } from '#lib/messages/duration.ts';
import { wholeSeconds } from '#lib/view/format/time.ts';

const Fact = ({ term, children, isBad }: { term: string; children: React.ReactNode; isBad: boolean }) => (
  <div className="flex min-h-7 items-center justify-between gap-4 border-b border-line">
    <dt className="text-ink-2">{term}</dt>
    <dd className={`text-right ${isBad ? 'font-strong' : 'text-ink-3'}`}>{children}</dd>
  </div>
);

/** The impact on each cluster that needs consensus, and the number of affected nodes. */
export const Impact = ({ incident: { impacts, nodes } }: { incident: IncidentPageDto }) => {
  const t = useTranslations();
  const lang = useLang();
  const span = (ms: number): string =>
    ms === 0 ? '0' : writeSpan(ms < 10_000 ? ms : wholeSeconds(ms), lang);
  return (
    <section data-testid="impact">
      <SectionHead title={t('incidents.impact')} />
      {impacts.map((impact) => (
        <div key={impact.cluster}>
          {impacts.length > 1 && <h3 className="note mt-2">{impact.name}</h3>}
          <dl>
            {(
              [
                ['incidents.lost', impact.lostMs],
                ['incidents.leaderless', impact.leaderlessMs],
                ['incidents.at-risk', impact.atRiskMs],
                ['incidents.degraded', impact.degradedMs],
              ] as const
            ).map(([code, ms]) => (
              <Fact key={code} term={t(code)} isBad={ms > 0}>
                {span(ms)}
              </Fact>
            ))}
            <Fact term={t('incidents.elections')} isBad={impact.elections > 0}>
              {impact.elections}
            </Fact>
          </dl>
        </div>
      ))}
      <dl>
        <Fact term={t('incidents.nodes-hit')} isBad={nodes.length > 0}>
          {nodes.length > 0 && nodes.length <= 5 ? nodes.join(', ') : nodes.length}
        </Fact>
      </dl>
    </section>
  );
};
