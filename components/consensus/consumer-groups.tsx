import { Marked } from '#components/marks/glyphs.tsx';
import type { GlyphName } from '#components/marks/glyphs.tsx';
import { SectionHead } from '#components/marks/section-head.tsx';
import { Table } from '#components/marks/table.tsx';
import { useLang, useTranslations } from '#components/translations.tsx';
import type { ClusterDto } from '#lib/status/schema.ts';
import { grouped } from '#lib/view/format/number.ts';
import { spanOrUnknown } from '#lib/view/format/time.ts';

type Consumers = NonNullable<ClusterDto['consumers']>;

const MARKS: Readonly<Record<Consumers['worst'][number]['state'], readonly [glyph: GlyphName, ink: string]>> =
  {
    stable: ['up', 'text-ok-ink'],
    rebalancing: ['recovering', 'text-suspect-ink'],
    empty: ['unknown', 'text-ink-2'],
  };

/** The consumer groups that are furthest behind. */
export const ConsumerGroups = ({ consumers }: { consumers: Consumers }) => {
  const t = useTranslations();
  const lang = useLang();
  const { total, late, unread, silentBrokers, worst } = consumers;
  return (
    <section className="mt-5 border-t border-line-2 pt-3" data-testid="consumer-groups">
      <SectionHead title={t('consumers.title')} note={t('consumers.counts', { total, late, unread })} />
      {silentBrokers > 0 && <p className="note">{t('consumers.silent', { brokers: silentBrokers })}</p>}
      <Table
        label={t('consumers.title')}
        columns={[
          'ui.state',
          'consumers.group',
          ['consumers.lag', 'num'],
          ['consumers.lag-time', 'num'],
          ['consumers.members', 'num max-sm:hidden'],
        ]}
      >
        {worst.map(({ id, state, lag, lagMs, members }) => {
          const [glyph, ink] = MARKS[state];
          return (
            <tr key={id} data-group={id}>
              <td>
                <Marked glyph={glyph} ink={ink} word={t(`consumers.state.${state}`)} />
              </td>
              <td className="font-strong">{id}</td>
              <td className="num">{grouped(lag === null ? null : String(lag))}</td>
              <td className="num">
                {lagMs !== null && lagMs < 1000
                  ? '–'
                  : spanOrUnknown(lagMs === null ? null : Math.floor(lagMs / 1000) * 1000, lang)}
              </td>
              <td className="num max-sm:hidden">{members ?? '?'}</td>
            </tr>
          );
        })}
      </Table>
      {total > worst.length && (
        <p className="note mt-2">{t('ui.of-count', { shown: worst.length, count: total })}</p>
      )}
    </section>
  );
};
