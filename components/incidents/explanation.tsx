import { SectionHead } from '#components/marks/section-head.tsx';
import { CopyButton } from '#components/shell/copy-button.tsx';
import { Sentences } from '#components/summary/sentences.tsx';
import { useText, useTranslations } from '#components/translations.tsx';
import type { ExplanationDto } from '#lib/incidents/api/schema.ts';
import { message } from '#lib/messages/message.ts';
import { listed } from '#lib/model/strings/listed.ts';

const shareText = (share: number): string =>
  share < 0.01 ? '<\u00a01\u00a0%' : share > 0.99 ? '>\u00a099\u00a0%' : `${Math.round(share * 100)}\u00a0%`;

/** The possible causes of an incident, most likely first. */
export const Explanations = ({
  explanation: { hypotheses, certainty, alike },
}: {
  explanation: ExplanationDto;
}) => {
  const t = useTranslations();
  return (
    <section data-testid="explanations" className="max-w-3xl">
      <SectionHead title={t('incidents.explanations')} />
      <ol>
        {hypotheses.map(({ cause, share }, place) => (
          <li
            key={JSON.stringify(cause)}
            className={`flex gap-3 border-b border-line py-1.5 ${place === 0 ? 'font-head' : 'text-ink-2'}`}
            data-testid="hypothesis"
          >
            <span className="text-ink-3">{place + 1}</span>
            <span className="min-w-0 flex-1">
              <Sentences texts={[cause]} />
            </span>
            <span>{place === 0 && certainty === 'certain' ? t('incidents.surely') : shareText(share)}</span>
          </li>
        ))}
      </ol>
      {alike.length > 0 && (
        <p className="mt-1 text-ink-2" data-testid="alike">
          <Sentences texts={[message('incidents.alike', { nodes: listed(alike) })]} />
        </p>
      )}
    </section>
  );
};

/** What to check next if more than one cause remains. */
export const NextCheck = ({ explanation }: { explanation: ExplanationDto }) => {
  const t = useTranslations();
  const write = useText();
  if (explanation.nextProbe === null || explanation.certainty === 'certain') return null;
  const { command } = explanation.nextProbe;
  return (
    <section className="mt-4 rounded-3 border border-line-2 px-4 py-3" data-testid="next-check">
      <h2 className="note">{t('incidents.next-check')}</h2>
      <p className="font-head">{write(explanation.nextProbe.text)}</p>
      {command !== null && (
        <div className="mt-2 flex flex-wrap items-center gap-2">
          <code className="well min-w-0 flex-1">{command}</code>
          <CopyButton text={command} label={t('incidents.copy-command')} />
        </div>
      )}
    </section>
  );
};
