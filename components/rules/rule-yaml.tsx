import useSWR from 'swr';

import { useRead } from '#components/shell/read.ts';
import { useTranslations } from '#components/translations.tsx';
import { address } from '#lib/view/api.ts';
import type { GroupSettingsDto, RuleDraftDto, RuleDto } from '#lib/alerting/rules/api/schema.ts';
import { request } from '#lib/view/client/http.ts';

/**
 * Renders a draft as a rule file, with the current settings of its group.
 * @param settings the settings of the group; part of the cache key, since the result depends on them
 */
export const useYaml = (
  draft: RuleDraftDto | null,
  settings: GroupSettingsDto | null = null,
): string | undefined =>
  useSWR(
    draft === null ? null : ['/api/rules/render', draft, settings],
    ([, body]: [string, RuleDraftDto, unknown]) => request('post /api/rules/render', { body }),
  ).data?.yaml;

/** A rule as Prometheus files: its group with only this rule, and its unit tests. */
export const RuleYaml = ({
  draft,
  saved,
  settings,
}: {
  draft: RuleDraftDto;
  /** A read-only rule, which is shown in its own group; null to show the draft. */
  saved: RuleDto | null;
  settings: GroupSettingsDto;
}) => {
  const t = useTranslations();
  const rendered = useYaml(saved === null ? draft : null, settings);
  const read = useRead(saved === null ? null : address('/api/rules/{rule}/yaml', { rule: saved.id })).data
    ?.yaml;
  const yaml = saved === null ? rendered : read;
  if (yaml === undefined) return <div className="skeleton h-40" />;
  return (
    <>
      <pre className="well" data-testid="yaml">
        {yaml}
      </pre>
      {draft.tests !== '' && (
        <>
          <p className="note mt-3 mb-1">{t('ui.rules.tab.tests')}</p>
          <pre className="well">{draft.tests}</pre>
        </>
      )}
    </>
  );
};
