import { SectionHead } from '#components/marks/section-head.tsx';
import { useSnapshot } from '#components/shell/live.ts';
import { Sentences } from '#components/summary/sentences.tsx';
import { useText, useTranslations } from '#components/translations.tsx';
import type { ExplanationDto } from '#lib/incidents/api/schema.ts';

/** Whether an observation supports or contradicts a cause. */
const Effect = ({ weight }: { weight: number | null }) => {
  const t = useTranslations();
  if (weight === null) return <span className="text-ink-3">{t('incidents.no-effect')}</span>;
  return weight < 0 ? <span className="text-suspect-ink">{t('incidents.against')}</span> : t('incidents.for');
};

/** The observations, who made them, and what each one says about the most likely causes. */
export const Evidence = ({ explanation }: { explanation: ExplanationDto }) => {
  const t = useTranslations();
  const write = useText();
  const { nodes } = useSnapshot();
  const { evidence, observations } = explanation;
  const compared = explanation.hypotheses.slice(0, evidence[0]?.db.length ?? 0);
  return (
    <section className="mt-5">
      <SectionHead
        title={t('incidents.evidence')}
        note={t('incidents.evidence-note', { shown: evidence.length, count: observations })}
      />
      <div className="scroll-x" role="group" aria-label={t('incidents.evidence')} tabIndex={0}>
        <table className="grid-table dense" data-testid="evidence">
          <thead>
            <tr>
              <th scope="col">{t('incidents.observation')}</th>
              <th scope="col" className="wide">
                {t('incidents.observer')}
              </th>
              {compared.map(({ cause }, place) => (
                <th
                  key={JSON.stringify(cause)}
                  scope="col"
                  title={write(cause)}
                  className={`w-24 ${place === 0 ? '' : 'wide'}`}
                >
                  {t('incidents.cause')} {place + 1}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {evidence.map(({ text, observer, isFromTraces, db }) => (
              <tr key={`${observer} ${JSON.stringify(text.params)} ${text.code}`}>
                <td className="wrap pl-2.5">
                  <Sentences texts={[text]} />
                </td>
                <td className="wide text-ink-3">
                  {nodes.has(observer) || isFromTraces ? observer : t('ui.monitor')}
                </td>
                {db.map((each, place) => (
                  <td key={JSON.stringify(compared[place]?.cause)} className={place === 0 ? '' : 'wide'}>
                    <Effect weight={each} />
                  </td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      </div>
    </section>
  );
};
