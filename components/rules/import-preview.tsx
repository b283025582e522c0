import { useTranslations } from '#components/translations.tsx';
import type { RuleImportPreviewDto } from '#lib/alerting/rules/api/schema.ts';
import { RESOLVE_WHEN } from '#lib/model/alerts/rule-annotations.ts';

import { groupTitle } from '#components/marks/label-text.ts';

type Notes = RuleImportPreviewDto['skipped'][number]['notes'];

const NoteList = ({ notes, className }: { notes: Notes; className: string }) =>
  notes.length === 0 ? null : (
    <ul className={`mt-1 list-disc pl-4 text-12 ${className}`}>
      {notes.map(({ text }) => (
        <li key={text}>{text}</li>
      ))}
    </ul>
  );

/** What an import would do: first the rules that it would leave out. */
export const ImportPreview = ({ preview: { rules, skipped } }: { preview: RuleImportPreviewDto }) => {
  const t = useTranslations();
  const count = (wanted: string): number => rules.filter(({ change }) => change === wanted).length;
  return (
    <div className="min-w-0 break-words" data-testid="import-preview">
      <p role="status" className="mb-2 font-strong">
        {t('ui.rules.import-counts', {
          created: count('created'),
          edited: count('edited'),
          unchanged: count('unchanged'),
          skipped: skipped.length,
        })}
      </p>
      <ul>
        {skipped.map(({ folder, group, name, notes }, i) => (
          <li key={`skipped ${i}`} className="border-t border-line-2 py-2">
            <span className="font-head">{name}</span>{' '}
            <span className="tag text-down-ink">{t('ui.rules.import-skipped')}</span>{' '}
            <span className="note">{groupTitle(folder, group)}</span>
            <NoteList notes={notes} className="text-down-ink" />
          </li>
        ))}
        {rules.map(({ rule, change, notes }, i) => (
          <li key={i} className="border-t border-line-2 py-2">
            <span className="font-head">{rule.name}</span>{' '}
            <span className="tag">{t(`ui.rules.import-${change}`)}</span>{' '}
            {!rule.enabled && <span className="tag mr-1">{t('ui.rules.state.off')}</span>}
            <span className="note">{groupTitle(rule.folder, rule.group)}</span>
            <p className="mt-1 font-mono text-12">{rule.expr}</p>
            {rule.annotations[RESOLVE_WHEN] !== undefined && (
              <p className="text-12">
                {t('ui.rules.resolve-short')}{' '}
                <span className="font-mono">{rule.annotations[RESOLVE_WHEN]}</span>
              </p>
            )}
            <NoteList notes={notes} className="text-ink-2" />
          </li>
        ))}
      </ul>
    </div>
  );
};
