import type { IncidentPageDto } from '#lib/incidents/api/schema.ts';
import { clockTime } from '#lib/view/format/time.ts';
import { writeSpan } from '#lib/messages/duration.ts';
import { localeOf } from '#lib/messages/lang.ts';
import type { Lang } from '#lib/messages/lang.ts';
import type { MessageCode, ParamsOf } from '#lib/messages/message.ts';
import type { Translate } from '#lib/messages/translator.ts';

/**
 * An incident as Markdown, for a chat or a postmortem: what failed, why, its impact, and its main events.
 * @param reader the language with its translator, the name of this process's time zone, and the URL of the page
 */
export const incidentMarkdown = (
  incident: IncidentPageDto,
  {
    lang,
    translatorFor,
    zone,
    url,
  }: {
    readonly lang: Lang;
    readonly translatorFor: (day: Date) => Translate;
    readonly zone: string;
    readonly url: string;
  },
): string => {
  const { id, state, since, endedAt, owner, next, correction, explanation, impacts, history } = incident;
  const began = new Date(since);
  const write = translatorFor(began);
  const between = lang === 'zh' ? '' : ' ';
  const word = <K extends MessageCode>(code: K, ...[params]: ParamsOf<K>): string =>
    write({ code, params: params ?? {} });
  const day = (at: string): string =>
    new Intl.DateTimeFormat(localeOf(lang), {
      dateStyle: 'medium',
      timeStyle: 'medium',
    }).format(new Date(at));
  const span = (ms: number): string => writeSpan(Math.floor(ms / 1000) * 1000, lang);
  const until = Date.parse(endedAt ?? incident.at);
  const facts: readonly (readonly [MessageCode, string | null])[] = [
    ['incidents.started', day(since)],
    ['incidents.recovered-at', endedAt === null || incident.isUnmonitored ? null : day(endedAt)],
    ['incidents.lasted', span(until - began.getTime())],
    ['incidents.owner', owner ?? word('incidents.no-owner')],
    ['incidents.cause', explanation === null ? null : write(explanation.cause)],
    ...impacts.flatMap(({ name, leaderlessMs, lostMs, atRiskMs, degradedMs }) => {
      const lasted = (
        [
          ['incidents.leaderless', leaderlessMs],
          ['incidents.lost', lostMs],
          ['incidents.at-risk', atRiskMs],
          ['incidents.degraded', degradedMs],
        ] as const
      ).flatMap(([code, ms]) => (ms > 0 ? [`${word(code)} ${writeSpan(ms, lang)}`] : []));
      return lasted.length === 0 ? [] : [['incidents.impact', `${name}: ${lasted.join(', ')}`] as const];
    }),
  ];
  const summary = [
    ...incident.news,
    ...(correction === null ? [] : [correction]),
    ...(next === null ? [] : [next]),
  ]
    .map(write)
    .join(between);
  const lines = history
    .filter(({ isMinor }) => !isMinor)
    .map(({ at, kind, actor, title }) => {
      const by = kind === 'annotation' && actor !== null ? ` (${actor})` : '';
      const text = write(title).replaceAll('\n', '\n  ');
      return `- ${clockTime(at, lang, began.getTime())} ${text}${by}`;
    });
  return [
    `# ${word('incidents.one', { id })}`,
    state === 'open' || incident.partOf !== null
      ? summary
      : word(incident.isUnmonitored ? 'incidents.unmonitored' : 'incidents.resolved', { text: summary }),
    facts.flatMap(([code, value]) => (value === null ? [] : [`- **${word(code)}**: ${value}`])).join('\n'),
    `## ${word('incidents.history')}`,
    lines.join('\n'),
    `${word('incidents.times-in', { zone })} ${url}`,
  ].join('\n\n');
};
