import { Glyph } from '#components/marks/glyphs.tsx';
import { useText, useTranslations } from '#components/translations.tsx';
import type { EmbedOf } from '#lib/embeds/api/schema.ts';
import { usedPercent } from '#lib/model/risks/figures.ts';
import { riskMark } from '#lib/status/summaries/risks.ts';

import { risksPage } from './addresses.ts';
import { PanelFrame, useSaid, useScope } from './frame.tsx';
import { Rows } from './rows.tsx';

/** The open risks, the most urgent first. */
export const RisksPanel = ({ data }: { data: EmbedOf<'risks'> }) => {
  const t = useTranslations();
  const write = useText();
  const { risks, counts } = data;
  return (
    <PanelFrame
      title={t('risks.title')}
      note={useScope(data)}
      href={risksPage(data.scope)}
      {...useSaid(data.headline)}
    >
      {risks.length > 0 && (
        <Rows items={risks} total={counts?.open ?? 0} nameOf={({ id }) => id} nameShare={1}>
          {({ id, kind, severity, title, usedShare }) => (
            <li key={id} data-risk={kind} title={write(title)}>
              <Glyph name={riskMark({ severity })} />
              <span className="sr-only">{t(severity === 'info' ? 'risks.open' : `alerts.${severity}`)}</span>
              <span className="min-w-0 truncate">{write(title)}</span>
              {usedShare !== null && (
                <span className="panel-roomy ml-auto flex-none text-ink-2">
                  {usedPercent({ usedShare })}%
                </span>
              )}
            </li>
          )}
        </Rows>
      )}
    </PanelFrame>
  );
};
