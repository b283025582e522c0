import { Button } from '#components/marks/button.tsx';
import { Overlay } from '#components/shell/dialog.tsx';
import { Failure, useSubmit } from '#components/shell/failure.tsx';
import { useTranslations } from '#components/translations.tsx';
import type { RuleDraftDto, RuleDto, RuleTestsDto } from '#lib/alerting/rules/api/schema.ts';
import { request } from '#lib/view/client/http.ts';

import { TestsPassed } from './rule-tests.tsx';
import { useYaml } from './rule-yaml.tsx';
import { VersionDiff } from './yaml-diff.tsx';

/** Shows the changes line by line before they are saved. */
export const SaveDialog = ({
  draft,
  saved,
  tests,
  onClose,
  onSaved,
}: {
  draft: RuleDraftDto;
  saved: RuleDto;
  /** The results of the draft's tests; null if there are none. */
  tests: RuleTestsDto['tests'] | null;
  onClose: () => void;
  onSaved: (rule: RuleDto) => void;
}) => {
  const t = useTranslations();
  const before = useYaml(saved);
  const after = useYaml(draft);
  const ready = after !== undefined && before !== undefined;
  const { error, isBusy, submit } = useSubmit(async () =>
    onSaved(await request('put /api/rules/{rule}', { rule: saved.id, body: draft, version: saved.version })),
  );
  return (
    <Overlay open onClose={onClose} title={t('ui.rules.changes')} shape="drawer">
      <form
        className="grid gap-3"
        onSubmit={(event) => {
          event.preventDefault();
          if (ready) submit(event);
        }}
      >
        {ready ? (
          <VersionDiff
            before={{ yaml: before, tests: saved.tests }}
            after={{ yaml: after, tests: draft.tests }}
          />
        ) : (
          <div className="skeleton h-40" />
        )}
        {tests !== null && <TestsPassed tests={tests} />}
        <Button type="submit" className="primary justify-self-start" aria-disabled={!ready || isBusy}>
          {t('ui.rules.save')}
        </Button>
        <Failure message={error} />
      </form>
    </Overlay>
  );
};
