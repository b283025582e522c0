import { Glyph, Marked } from '#components/marks/glyphs.tsx';
import { Name } from '#components/marks/short-name.tsx';
import { Sentences } from '#components/summary/sentences.tsx';
import { useBetween, useText, useTranslations, WithinCluster } from '#components/translations.tsx';
import type { ClusterAnswerDto, StopAnswerDto } from '#lib/maintenance/api/schema.ts';

import type { Current } from './use-current.ts';

const MARKS = {
  yes: { glyph: 'up', ink: 'text-ok-ink' },
  no: { glyph: 'suspect', ink: 'text-suspect-ink' },
  unknown: { glyph: 'unknown', ink: 'text-unknown-ink' },
} as const;
const NAMED = 5;
/** The worst come first. */
const MAX_CLUSTERS = 6;

const AnswerMark = ({ answer }: Pick<StopAnswerDto, 'answer'>) => (
  <Marked {...MARKS[answer]} word={useTranslations()(`stop.answer.${answer}`)} />
);

export const NoAnswer = ({ error }: { error: string | undefined }) => {
  const t = useTranslations();
  return (
    <p className="wrap-anywhere text-ink-2">
      {error === undefined ? t('stop.checking') : t('stop.failed', { error })}
    </p>
  );
};

const Consequence = ({ cluster, isBrief }: { cluster: ClusterAnswerDto; isBrief: boolean }) => {
  const t = useTranslations();
  const text = useText();
  const between = useBetween();
  const { id, answer, reason, nodes, stopsLeader, groups, notCounted, assumption } = cluster;
  const listed = (names: readonly string[], count: number): string =>
    `${names.slice(0, NAMED).join(', ')}${count > NAMED ? `, +${count - NAMED}` : ''}`;
  const notes = [
    nodes.length === 0 || isBrief ? [] : t('stop.stops', { names: listed(nodes, nodes.length) }),
    stopsLeader ? t('stop.leader') : [],
    groups !== null && groups.count > 0
      ? t('stop.unwritable', { names: listed(groups.names, groups.count) })
      : [],
    notCounted.slice(0, isBrief ? 0 : NAMED).map(({ why }) => text(why)),
    assumption === null ? [] : text(assumption),
  ];
  return (
    <li
      className="mt-2 flex items-baseline gap-1.5 border-t border-line pt-2 wrap-anywhere"
      data-cluster={id}
    >
      <Glyph name={MARKS[answer].glyph} />
      <div>
        <p>
          {!Object.values(reason.params).includes(id) && (
            <b>
              <Name kind="cluster" id={id} />{' '}
            </b>
          )}
          <Sentences texts={[reason]} />
        </p>
        <p className="text-12 text-ink-2">{notes.flat().join(between)}</p>
      </div>
    </li>
  );
};

/** Whether a selection may stop, and what that would do to each cluster. */
export const StopAnswer = ({ current }: { current: Current<StopAnswerDto> | null }) => {
  const t = useTranslations();
  const { data, error } = current ?? {};
  const others = data?.clusters.slice(MAX_CLUSTERS) ?? [];
  return (
    <div className="min-h-20" data-testid="stop-answer">
      <div aria-live="polite">
        {current === null ? (
          <p className="text-ink-2">{t('stop.select')}</p>
        ) : data === undefined ? (
          <NoAnswer error={error} />
        ) : (
          <p className="text-18">
            <AnswerMark answer={data.answer} />
          </p>
        )}
      </div>
      <ul>
        {data?.clusters.slice(0, MAX_CLUSTERS).map((cluster) => (
          <WithinCluster key={cluster.id} id={cluster.id} members={cluster.nodes}>
            <Consequence cluster={cluster} isBrief={others.length > 0} />
          </WithinCluster>
        ))}
      </ul>
      {others.length > 0 && (
        <p className="note mt-2">
          {t('stop.others', {
            count: others.length,
            unsafe: others.filter(({ answer }) => answer !== 'yes').length,
          })}
        </p>
      )}
    </div>
  );
};
