import { Glyph } from '#components/marks/glyphs.tsx';
import { useText, useTranslate, useTranslations } from '#components/translations.tsx';
import type { EmbedOf } from '#lib/embeds/api/schema.ts';
import { riskFigure, riskMark } from '#lib/status/summaries/risks.ts';

import { risksPage } from './addresses.ts';
import { PanelFrame, useSaid, useScope } from './frame.tsx';
import { Rows } from './rows.tsx';

const Row = ({ risk }: { risk: EmbedOf<'risks'>['risks'][number] }) => {
  const t = useTranslations();
  const translate = useTranslate();
  const title = useText()(risk.title);
  const figure = riskFigure(risk);
  return (
    <li data-risk={risk.kind} title={title}>
      <Glyph name={riskMark(risk)} />
      <span className="sr-only">
        {t(risk.severity === 'info' ? 'risks.open' : `alerts.${risk.severity}`)}
      </span>
      <span className="min-w-0 truncate">{title}</span>
      {figure !== null && <b className="ml-auto flex-none">{translate(figure)}</b>}
    </li>
  );
};

/** The open risks, the most urgent first. */
export const RisksPanel = ({ data }: { data: EmbedOf<'risks'> }) => {
  const t = useTranslations();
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
          {(risk) => <Row key={risk.id} risk={risk} />}
        </Rows>
      )}
    </PanelFrame>
  );
};
