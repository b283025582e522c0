import { useTranslations } from '#components/translations.tsx';
import { lineDiff } from '#lib/view/format/line-diff.ts';

/** A line-by-line diff. Added and removed lines have signs in addition to colors. */
export const YamlDiff = ({ before, after }: { before: string; after: string }) => {
  const t = useTranslations();
  if (before === after) return <p className="text-ink-2">{t('ui.rules.no-changes')}</p>;
  return (
    <pre className="well" data-testid="diff">
      {lineDiff(before, after).map(({ text, sign }, i) => (
        <span
          key={`${i} ${text}`}
          className={
            sign === '+'
              ? 'block bg-hover font-semibold'
              : sign === '−'
                ? 'block text-ink-3 line-through'
                : 'block text-ink-2'
          }
        >
          {sign} {text}
        </span>
      ))}
    </pre>
  );
};

export interface Texts {
  readonly yaml: string;
  readonly tests: string;
}

/** The difference between two versions of a rule: in the rule itself, and in its unit tests. */
export const VersionDiff = ({ before, after }: { before: Texts; after: Texts }) => {
  const t = useTranslations();
  const hasTests = before.tests !== after.tests;
  return (
    <>
      {(before.yaml !== after.yaml || !hasTests) && <YamlDiff before={before.yaml} after={after.yaml} />}
      {hasTests && (
        <div>
          <p className="note mt-2 mb-1">{t('ui.rules.tab.tests')}</p>
          <YamlDiff before={before.tests} after={after.tests} />
        </div>
      )}
    </>
  );
};
