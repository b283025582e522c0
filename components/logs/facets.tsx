import { Check } from 'lucide-react';

import { useSnapshot } from '#components/shell/live.ts';
import { useRead } from '#components/shell/read.ts';
import { useTranslations } from '#components/translations.tsx';
import { address } from '#lib/view/api.ts';
import type { LogVolumeDto } from '#lib/logs/api/schema.ts';
import { compactText } from '#lib/view/format/number.ts';

import { LevelMark } from './level-mark.tsx';
import type { LogSearch } from './use-search.ts';

const REFRESH_MS = 30_000;

const Value = ({
  isChosen,
  lines,
  onToggle,
  children,
}: {
  isChosen: boolean;
  lines: number;
  onToggle: () => void;
  children: React.ReactNode;
}) => (
  <li>
    <button
      type="button"
      aria-pressed={isChosen}
      className="flex min-h-6 w-full items-center gap-2 text-left text-12 hover:bg-hover max-sm:min-h-11"
      onClick={onToggle}
    >
      <span className={`min-w-0 flex-1 truncate ${isChosen ? 'font-strong' : ''}`}>{children}</span>
      {isChosen && <Check size={12} aria-hidden="true" />}
      <span className="text-ink-3">{compactText(lines)}</span>
    </button>
  </li>
);

/** What the lines found have in common. Each value adds a condition to the search. */
export const Facets = ({ search, volume }: { search: LogSearch; volume: LogVolumeDto | undefined }) => {
  const t = useTranslations();
  const { nodes } = useSnapshot();
  const { data } = useRead(address('/api/logs/facets', search.selected), REFRESH_MS);
  return (
    <div className="grid content-start gap-4" data-testid="log-facets">
      {volume !== undefined && volume.levels.length > 0 && (
        <section>
          <h2 className="note mb-1">{t('logs.level')}</h2>
          <ul>
            {volume.levels.map(({ level, counts }) => (
              <Value
                key={level}
                isChosen={search.has('level', level)}
                lines={counts.reduce((sum, count) => sum + count, 0)}
                onToggle={() => search.toggle('level', level)}
              >
                <LevelMark level={level} />
              </Value>
            ))}
          </ul>
        </section>
      )}
      {data?.facets.map(({ label, values }) => (
        <section key={label}>
          <h2 className="note mb-1">{label}</h2>
          <ul>
            {values.map(({ value, lines }) => (
              <Value
                key={value}
                isChosen={search.has(label, value)}
                lines={lines}
                onToggle={() => search.toggle(label, value)}
              >
                {label === 'node' ? (nodes.get(value)?.name ?? value) : value}
              </Value>
            ))}
          </ul>
        </section>
      ))}
    </div>
  );
};
