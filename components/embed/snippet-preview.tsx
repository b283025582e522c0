import { useWidth } from '#components/charts/use-width.ts';
import { useLang, useTranslations } from '#components/translations.tsx';
import { localeOf } from '#lib/messages/lang.ts';
import { parseDuration } from '#lib/model/time.ts';
import { address } from '#lib/view/api.ts';
import type { EmbedChoice } from '#lib/view/format/embed-snippet.ts';

import { EmbedPanel } from './embed-panel.tsx';

const MAX_HEIGHT = 460;

/** The panel as the other page will show it, scaled down if need be. @param width in pixels, or `100%` */
export const Preview = ({
  choice: { days: _days, tz, background, header, ...choice },
  width: wanted,
  height,
}: {
  choice: EmbedChoice;
  width: string;
  height: number;
}) => {
  const t = useTranslations();
  const own = useLang();
  const [stage, room] = useWidth<HTMLDivElement>();
  const lang = choice.lang ?? own;
  const width = Number(wanted) || room;
  const scale = room === 0 ? 1 : Math.min(1, room / width, MAX_HEIGHT / height);
  return (
    <section aria-label={t('embed.preview')} className="lg:sticky lg:top-0">
      <div ref={stage} className="embed-stage" data-theme={choice.theme} lang={localeOf(lang)}>
        <div
          className="mx-auto max-w-full overflow-clip"
          style={{ width: width * scale, height: height * scale }}
        >
          <div
            className="panel-frame origin-top-left"
            data-transparent={background != null}
            data-header={header == null}
            style={{ width, height, scale: String(scale) }}
          >
            <EmbedPanel
              key={choice.panel}
              lang={lang}
              timeZone={tz ?? undefined}
              address={address('/api/embeds/preview', { ...choice, lang, brief: '1' })}
              refreshMs={parseDuration(choice.refresh) ?? 10_000}
              first={null}
              problem={null}
            />
          </div>
        </div>
      </div>
      {scale < 1 && (
        <p className="note mt-1">
          {t('embed.preview')} {Math.round(100 * scale)}%
        </p>
      )}
    </section>
  );
};
