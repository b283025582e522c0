import { Glyph, LEVEL_GLYPH } from '#components/marks/glyphs.tsx';
import { LEVEL_SHAPES } from '#components/marks/strip.tsx';
import { useLang, useTranslations } from '#components/translations.tsx';
import type { EmbedOf } from '#lib/embeds/api/schema.ts';
import type { Level } from '#lib/model/clusters/node.ts';
import { clockTime } from '#lib/view/format/time.ts';

import { PanelFrame, usePanelNow } from './frame.tsx';
import { RangeAxis, RangeStrip } from './range-strip.tsx';
import { Rows } from './rows.tsx';

type Row = EmbedOf<'uptime'>['clusters'][number];

/** Rounded down, so that 100 % means that there was no outage. */
const percentOf = (share: number): number => Math.floor(share * 10_000) / 100;

const MAX_NAMED = 2;

const useSentence = (clusters: readonly Row[]): { level: Level; sentence: string } => {
  const t = useTranslations();
  const named = (level: Level): string[] =>
    clusters.filter((cluster) => cluster.level === level).map(({ name }) => name);
  for (const level of ['lost', 'unknown'] as const) {
    const names = named(level);
    if (names.length > 0)
      return {
        level,
        sentence: t(`embed.uptime.${level}`, {
          names:
            names.length > MAX_NAMED ? t('embed.uptime.many', { count: names.length }) : names.join(', '),
          count: names.length,
        }),
      };
  }
  return clusters.length === 0
    ? { level: 'unknown', sentence: t('ui.no-data') }
    : { level: 'healthy', sentence: t('embed.uptime.all', { count: clusters.length }) };
};

const Outages = ({ data: { clusters, at } }: { data: EmbedOf<'uptime' | 'status'> }) => {
  const t = useTranslations();
  const lang = useLang();
  const now = usePanelNow();
  const outages = clusters
    .flatMap(({ name, outages: each }) => each.map((outage) => ({ ...outage, name })))
    .toSorted((a, b) => b.from.localeCompare(a.from));
  if (outages.length === 0 || now === 0) return null;
  return (
    <Rows items={outages} nameOf={({ name }) => name} nameShare={0.33} label={t('embed.uptime.outages')}>
      {({ name, from, to }, short) => (
        <li key={`${name} ${from}`}>
          <Glyph name="down" />
          <b className="truncate">{short}</b>
          <span className="text-ink-3">{clockTime(from, lang, now)}</span>
          <span className="ml-auto">
            {to === at
              ? t('embed.uptime.ongoing')
              : t('embed.uptime.lasted', { spanMs: Date.parse(to) - Date.parse(from) })}
          </span>
        </li>
      )}
    </Rows>
  );
};

/** For users of the clusters: whether each is available, how much it was, and its outages. Names no nodes. */
export const UptimePanel = ({ data }: { data: EmbedOf<'uptime' | 'status'> }) => {
  const t = useTranslations();
  const { clusters, at, rangeMs, past } = data;
  const { level, sentence } = useSentence(clusters);
  return (
    <PanelFrame
      title={t('embed.panel.uptime')}
      note={data.scope ?? t('ui.all-clusters')}
      href={null}
      glyph={LEVEL_GLYPH[level]}
      sentence={sentence}
    >
      <Rows items={clusters} nameOf={({ name }) => name} nameShare={0.33}>
        {({ id, name, level: current, strip, uptime, observedMs }, short) => (
          <li key={id} data-cluster={id}>
            <span className="flex w-[38%] flex-none items-center gap-2" title={t(`ui.level.${current}`)}>
              <Glyph name={LEVEL_GLYPH[current]} />
              <b className="truncate">{short}</b>
              <span className="sr-only">{t(`ui.level.${current}`)}</span>
            </span>
            <span className="min-w-0 flex-1">
              <RangeStrip
                bands={strip.map((each) => ({ from: each.from, to: each.to, ...LEVEL_SHAPES[each.level] }))}
                at={at}
                rangeMs={rangeMs}
                label={`${name}: ${t('ui.levels')}`}
              />
            </span>
            <b
              className="w-16 flex-none text-right"
              title={t('embed.uptime.observed', { spanMs: observedMs })}
            >
              {uptime === null ? '?' : t('embed.uptime.share', { percent: percentOf(uptime) })}
            </b>
          </li>
        )}
      </Rows>
      <div className="@xl:mr-[74px] @xl:ml-[calc(38%+10px)]">
        <RangeAxis at={at} rangeMs={rangeMs} past={past} />
      </div>
      <Outages data={data} />
    </PanelFrame>
  );
};
