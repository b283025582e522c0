import { useState } from 'react';

import { Button } from '#components/marks/button.tsx';
import { useTimes } from '#components/shell/use-times.ts';
import { useTranslations } from '#components/translations.tsx';
import type { RuleVersionsDto } from '#lib/alerting/rules/api/schema.ts';

import { VersionDiff } from '#components/marks/yaml-diff.tsx';
import type { Texts } from '#components/marks/yaml-diff.tsx';

type Version = Omit<RuleVersionsDto['versions'][number], 'rule' | 'yaml'>;

const Entry = ({
  version,
  before,
  after,
  onRestore,
}: {
  version: Version;
  before: Texts;
  after: Texts;
  /** Null if the version can't be restored. */
  onRestore: (() => void) | null;
}) => {
  const t = useTranslations();
  const { now, clock, since } = useTimes();
  const [open, setOpen] = useState(false);
  return (
    <li className="border-b border-line py-2">
      <div className="flex flex-wrap items-center gap-3">
        <Button className="ghost" aria-expanded={open} onClick={() => setOpen(!open)}>
          {t('ui.rules.version', { version: version.version })}
        </Button>
        <span>{t(`ui.rules.change.${version.change}`)}</span>
        <span className="note">
          {now === 0 ? '' : `${clock(version.at)} (${since(version.at)})`}
          {version.actor === null ? '' : ` · ${version.actor}`}
        </span>
        {onRestore !== null && (
          <Button
            className="ml-auto"
            aria-label={`${t('ui.rules.restore')}: ${t('ui.rules.version', { version: version.version })}`}
            onClick={onRestore}
          >
            {t('ui.rules.restore')}
          </Button>
        )}
      </div>
      {open && (
        <div className="mt-2">
          <VersionDiff before={before} after={after} />
        </div>
      )}
    </li>
  );
};

const NOTHING: Texts = { yaml: '', tests: '' };

/** The versions of a rule or a group, newest first, each with its changes. All but the newest can be restored. */
export const VersionList = <V extends Version>({
  versions,
  textsOf,
  onRestore,
}: {
  versions: readonly V[];
  textsOf: (version: V) => Texts;
  /** Null if nothing can be changed now. */
  onRestore: ((version: number) => void) | null;
}) => (
  <ol>
    {versions.map((version, i) => {
      const before = versions[i + 1];
      return (
        <Entry
          key={version.version}
          version={version}
          before={before === undefined ? NOTHING : textsOf(before)}
          after={textsOf(version)}
          onRestore={i === 0 || onRestore === null ? null : () => onRestore(version.version)}
        />
      );
    })}
  </ol>
);
