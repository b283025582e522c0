import { SectionHead } from '#components/marks/section-head.tsx';
import { useSnapshot } from '#components/shell/live.ts';
import { useText, useTranslations } from '#components/translations.tsx';
import type { ExplanationDto } from '#lib/incidents/api/schema.ts';

const BAR_PX = 44;

/** How strongly an observation supports or contradicts a cause. */
const Effect = ({ db, most }: { db: number | null; most: number }) => {
  const t = useTranslations();
  if (db === null) return <span className="text-ink-3">{t('incidents.no-effect')}</span>;
  return (
    <span className="inline-flex items-center gap-2">
      <span
        aria-hidden="true"
        className={`h-2 ${db < 0 ? 'against' : 'bg-(--role-leader)'}`}
        style={{ width: Math.max(2, (Math.abs(db) / most) * BAR_PX) }}
      />
      <span className={db < 0 ? 'text-suspect-ink' : ''}>
        {db < 0 ? '−' : '+'}
        {Math.abs(db).toFixed(0)}
      </span>
    </span>
  );
};

/** The observations, who made them, and how much each one counts for the most likely causes. */
export const Evidence = ({ explanation }: { explanation: ExplanationDto }) => {
  const t = useTranslations();
  const write = useText();
  const { nodes } = useSnapshot();
  const { evidence, observations } = explanation;
  const compared = explanation.hypotheses.slice(0, evidence[0]?.db.length ?? 0);
  const most = Math.max(...evidence.flatMap(({ db }) => db.map((each) => Math.abs(each ?? 0))));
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
                  className={`w-36 min-w-28 whitespace-normal wrap-anywhere ${place === 0 ? '' : 'wide'}`}
                >
                  {place + 1} {write(cause)}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {evidence.map(({ text, observer, db }) => (
              <tr key={`${observer} ${JSON.stringify(text.params)} ${text.code}`}>
                <td className="wrap pl-2.5">{write(text)}</td>
                <td className="wide text-ink-3">
                  {nodes.has(observer) || text.code.startsWith('evidence.requests.')
                    ? observer
                    : t('ui.monitor')}
                </td>
                {db.map((each, place) => (
                  <td key={JSON.stringify(compared[place]?.cause)} className={place === 0 ? '' : 'wide'}>
                    <Effect db={each} most={most} />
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
