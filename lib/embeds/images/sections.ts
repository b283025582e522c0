import { currentTitles } from '#lib/http/dto.ts';
import type { TextDto } from '#lib/http/schema.ts';
import type { Lang } from '#lib/messages/lang.ts';
import { partsOfList } from '#lib/messages/named.ts';
import { renderText } from '#lib/messages/render.ts';
import { visible } from '#lib/messages/visible.ts';
import { subjectOf } from '#lib/model/alerts/subject.ts';
import { availabilityNews, withOutages } from '#lib/model/clusters/availability.ts';
import { memberName } from '#lib/model/clusters/member-name.ts';
import type { Level } from '#lib/model/clusters/node.ts';
import { shownState, verdictRank } from '#lib/model/clusters/shown.ts';
import type { ShownState } from '#lib/model/clusters/shown.ts';
import { namesBy } from '#lib/model/titles.ts';
import type { ClusterRowDto } from '#lib/status/schema.ts';

import { embedProblem } from '../api/options.ts';
import { observedLevel } from '../api/panels.ts';
import type { EmbedDto, EmbedOf } from '../api/schema.ts';

/** What the image of a panel shows, without its layout. */

/** The color of a mark. `strong` and `faint` aren't states: they are the roles of members. */
export type Tone = 'ok' | 'suspect' | 'down' | 'unknown' | 'maintenance' | 'strong' | 'faint';

/** A part of the panel's range. Healthy is thin, problems are tall. */
export interface Band {
  readonly from: string;
  readonly to: string;
  readonly tone: Tone;
  /** From 0 to 1. */
  readonly height: number;
}

export interface Row {
  readonly tone: Tone;
  readonly name: string;
  /** Its history, or a text. */
  readonly middle: readonly Band[] | string;
  readonly value: string;
}

export interface Chart {
  readonly instants: readonly string[];
  readonly lines: readonly { readonly name: string; readonly values: readonly (number | null)[] }[];
}

export interface Section {
  readonly title: string;
  /** Null: the sentence isn't about a state. */
  readonly tone: Tone | null;
  readonly sentence: string;
  readonly rows?: readonly Row[];
  readonly chart?: Chart;
  readonly notes?: readonly string[];
}

const MAX_ROWS = 24;

const LEVELS: Readonly<Record<Level, Pick<Band, 'tone' | 'height'>>> = {
  healthy: { tone: 'ok', height: 0.17 },
  unknown: { tone: 'unknown', height: 0.17 },
  degraded: { tone: 'suspect', height: 0.45 },
  'at-risk': { tone: 'suspect', height: 0.7 },
  lost: { tone: 'down', height: 1 },
};

const stateTone = (state: ShownState): Tone =>
  state === 'up' ? 'ok' : state === 'recovering' ? 'unknown' : state === 'degraded' ? 'suspect' : state;
const severityTone = (severity: string): Tone => (severity === 'critical' ? 'down' : 'suspect');
const levelBands = (strip: ClusterRowDto['summary']['strip']): Band[] =>
  strip.map(({ from, to, level }) => ({ from, to, ...LEVELS[level] }));
const phiText = (phi: number | null): string => (phi === null ? '?' : phi >= 99 ? '> 99' : phi.toFixed(1));

/**
 * A time as in `2026-01-31 20:00 GMT+8`. An image doesn't know its reader's time zone, so it has the server's, like the
 * times in its sentences.
 */
export const zonedText = (at: string, precision: 'minute' | 'second'): string =>
  new Date(at).toLocaleString('sv-SE', {
    year: 'numeric',
    month: '2-digit',
    day: '2-digit',
    hour: '2-digit',
    minute: '2-digit',
    ...(precision === 'second' ? { second: '2-digit' } : {}),
    timeZoneName: 'shortOffset',
  });

type Translate = (code: string, params?: TextDto['params']) => string;

const uptimeSection = ({ clusters, at }: EmbedOf<'uptime' | 'status'>, t: Translate): Section => {
  const news = availabilityNews(clusters);
  const names = news?.names ?? [];
  return {
    title: t('embed.panel.uptime'),
    tone: clusters.length === 0 ? 'unknown' : (news?.mark ?? 'ok'),
    sentence:
      clusters.length === 0
        ? t('ui.no-data')
        : t(`embed.uptime.${news?.kind ?? 'all'}`, {
            names: names.join(', '),
            count: names.length || clusters.length,
          }),
    rows: [
      ...clusters.map(({ name, level, isPartlyLost, maintenance, strip, outages, uptime }): Row => ({
        tone: maintenance === undefined ? LEVELS[isPartlyLost ? 'lost' : level].tone : 'maintenance',
        name,
        middle: levelBands(withOutages(strip, outages)),
        // Rounded down, so that 100 % means that there was no outage.
        value:
          uptime === null ? '?' : t('embed.uptime.share', { percent: Math.floor(uptime * 10_000) / 100 }),
      })),
      ...clusters.flatMap(({ name, outages }) =>
        outages.map(({ from, to, isPartial }): Row => ({
          tone: 'down',
          name,
          middle: zonedText(from, 'minute'),
          value:
            to === at
              ? t('embed.uptime.ongoing')
              : t(isPartial ? 'embed.uptime.lasted-partly' : 'embed.uptime.lasted', {
                  spanMs: Date.parse(to) - Date.parse(from),
                }),
        })),
      ),
    ],
  };
};

const moreOf = (count: number, t: Translate): string[] => (count > 0 ? [t('embed.more', { count })] : []);

const incidentsSection = (
  { incidents, counts, rangeMs }: EmbedOf<'incidents' | 'status'>,
  t: Translate,
): Section => {
  const rows = incidents.map(({ severity, since, endedAt, isUnmonitored, clusters }): Row => ({
    tone: endedAt === null ? severityTone(severity) : isUnmonitored ? 'unknown' : 'ok',
    name: clusters.join(', '),
    middle: `${t(`embed.incidents.${severity}`)} · ${zonedText(since, 'minute')}`,
    value:
      endedAt === null
        ? t('embed.uptime.ongoing')
        : isUnmonitored
          ? t('incidents.state.unmonitored')
          : t('embed.incidents.lasted', { spanMs: Date.parse(endedAt) - Date.parse(since) }),
  }));
  return {
    title: t('embed.panel.incidents'),
    tone: counts.ongoing === 0 ? 'ok' : rows.some(({ tone }) => tone === 'down') ? 'down' : 'suspect',
    sentence:
      counts.ongoing === 0
        ? t('embed.incidents.over')
        : t('embed.incidents.ongoing', { count: counts.ongoing }),
    rows,
    notes:
      counts.total === 0 ? [t('embed.incidents.none', { rangeMs })] : moreOf(counts.total - rows.length, t),
  };
};

const clusterRow = ({ name, verdict, summary }: ClusterRowDto, at: string, t: Translate): Row => {
  const level = observedLevel(verdict.level, summary.strip, at);
  return { tone: LEVELS[level].tone, name, middle: levelBands(summary.strip), value: t(`ui.level.${level}`) };
};

/** What broke, and what the cluster can still do. */
const verdictOf = ({ name, verdict }: Pick<ClusterRowDto, 'name' | 'verdict'>): Section => ({
  title: name,
  tone: LEVELS[verdict.level].tone,
  sentence: [verdict.summary.title, ...verdict.summary.impact, ...verdict.summary.cause]
    .map(({ text }) => text)
    .join(' '),
});

const overviewSection = ({ clusters, at }: EmbedOf<'overview'>, t: Translate): Section => {
  const sorted = clusters.toSorted((a, b) => verdictRank(a.verdict) - verdictRank(b.verdict));
  const [worst] = sorted;
  const head: Omit<Section, 'title'> =
    worst === undefined
      ? { tone: 'unknown', sentence: t('ui.no-data') }
      : worst.verdict.level === 'healthy' && sorted.length > 1
        ? { tone: 'ok', sentence: t('ui.heading.all-agree', { count: sorted.length }) }
        : verdictOf(worst);
  return { ...head, title: t('ui.overview'), rows: sorted.map((cluster) => clusterRow(cluster, at, t)) };
};

const topologySection = ({ cluster }: EmbedOf<'topology'>, t: Translate): Section => ({
  ...verdictOf(cluster),
  rows: [
    ...cluster.brokenLinks.map(({ from, to }): Row => ({
      tone: 'down',
      name: `${from} → ${to}`,
      middle: '',
      value: t('embed.image.broken-link'),
    })),
    ...cluster.members
      .toSorted((a, b) => Number(a.state === 'up') - Number(b.state === 'up'))
      .map(({ node, role, ...each }) => ({
        tone: stateTone(shownState(each)),
        name: node,
        middle: t(`ui.role.${role}`),
        value: t(`ui.state.${shownState(each)}`),
      })),
  ],
});

const leaderSection = ({ cluster, lanes }: EmbedOf<'leader'>, t: Translate): Section => ({
  ...verdictOf(cluster),
  rows: cluster.members.map(({ node, role, ...each }) => ({
    tone: stateTone(shownState(each)),
    name: node,
    middle: (lanes.find(({ subject }) => subject === `${cluster.id}/${node}`)?.segments ?? []).flatMap(
      ({ from, to, value }): Band[] =>
        value === 'unknown'
          ? []
          : [
              {
                from,
                to,
                ...(value === 'leader' ? { tone: 'strong', height: 0.8 } : { tone: 'faint', height: 0.17 }),
              },
            ],
    ),
    value: t(`ui.role.${role}`),
  })),
});

const suspicionSection = ({ nodes, node, counts }: EmbedOf<'suspicion'>, t: Translate): Section => {
  const rows = nodes.map(({ name, title = name, phi, downLimit, ...each }) => ({
    tone: stateTone(shownState(each)),
    name: title,
    middle: t(`ui.state.${shownState(each)}`),
    value: `φ ${phiText(phi)} / ${phiText(downLimit)}`,
  }));
  const title = t('embed.suspicion');
  if (node !== null) {
    const top = Math.ceil(node.suspicion.downLimit * 1.2);
    const values = node.history.map(({ phi }) => (phi === null ? null : Math.min(phi, top)));
    const chart = { instants: node.history.map(({ at }) => at), lines: [{ name: 'φ', values }] };
    const [{ name, tone, middle, value } = { name: '', tone: null, middle: '', value: '' }] = rows;
    return { title, tone, sentence: `${name}: ${middle}, ${value}`, chart };
  }
  const bad = counts.suspect + counts.down;
  const total = Object.values(counts).reduce((sum, count) => sum + count, 0);
  return {
    title,
    tone: counts.down > 0 ? 'down' : bad > 0 ? 'suspect' : 'ok',
    sentence: bad === 0 ? t('embed.suspicion-none') : t('embed.suspicion-some', { count: bad, total }),
    rows,
  };
};

const alertsSection = ({ counts, alerts, titles }: EmbedOf<'alerts'>, t: Translate): Section => {
  const firing = counts.critical + counts.warning;
  return {
    title: t('embed.alerts'),
    tone: counts.critical > 0 ? 'down' : firing > 0 ? 'suspect' : 'ok',
    sentence: firing === 0 ? t('embed.alerts-none') : t('embed.alerts-firing', { count: firing }),
    rows: alerts.map(({ rule, labels, severity, state }) => ({
      tone: state === 'firing' ? severityTone(severity) : 'unknown',
      name: rule,
      middle: namesBy(titles)('subject', subjectOf(labels) ?? ''),
      value: t(`alerts.${state === 'firing' ? severity : state}`),
    })),
    notes: moreOf(firing + counts.pending + counts.suppressed - alerts.length, t),
  };
};

const chartSection = (
  { query, title, unit, instants, series, total, warnings }: EmbedOf<'chart'>,
  t: Translate,
): Section => {
  const differs = (name: string): boolean => new Set(series.map(({ labels }) => labels[name])).size > 1;
  const lines = series.map(({ labels, values }) => {
    const pairs = Object.entries(labels).filter(([name]) => series.length === 1 || differs(name));
    return { name: visible(`{${pairs.map(([name, value]) => `${name}="${value}"`).join(', ')}}`), values };
  });
  const cut = total > series.length ? [t('embed.series-cut', { shown: series.length, count: total })] : [];
  return {
    title: unit === null ? t('embed.chart') : `${t('embed.chart')} · ${t(`embed.unit.${unit}`)}`,
    tone: null,
    sentence: visible(title ?? query),
    ...(total === 0
      ? { notes: [t('embed.series-none')] }
      : { chart: { instants, lines }, notes: [...cut, ...warnings.slice(0, 3)] }),
  };
};

const timelineSection = (
  { counts, alerts, hasTooManyAlerts, rangeMs, titles }: EmbedOf<'timeline'>,
  t: Translate,
): Section => ({
  title: t('embed.panel.timeline'),
  tone: hasTooManyAlerts ? 'unknown' : counts.critical > 0 ? 'down' : counts.firing > 0 ? 'suspect' : 'ok',
  sentence: hasTooManyAlerts ? t('embed.timeline-too-many') : t('embed.timeline', { ...counts, rangeMs }),
  rows: alerts.slice(0, MAX_ROWS).map(({ rule, subject, severity, state, periods }) => ({
    tone: state === 'firing' ? severityTone(severity) : state === 'resolved' ? 'ok' : 'unknown',
    name: `${rule} ${namesBy(titles)('subject', subject)}`,
    middle: periods.map(({ from, to, value }) => ({
      from,
      to,
      tone: value === 'firing' ? severityTone(severity) : 'unknown',
      height: 0.7,
    })),
    value: t(`alerts.${state === 'firing' ? severity : state}`),
  })),
  notes: moreOf(counts.total - MAX_ROWS, t),
});

const fleetSection = (data: EmbedOf<'fleet' | 'brief-overview'>, t: Translate): Section => {
  const { level, title, cause } = data.headline;
  const places =
    data.panel === 'fleet'
      ? data.columns.map(({ name }) => namesBy(data.titles)('host', name) || t('grid.elsewhere'))
      : [];
  const troubles = (cells: EmbedOf<'fleet'>['rows'][number]['cells']): string[] =>
    cells.flatMap(([worst], i) =>
      worst === undefined || worst.mark === 'up' || worst.mark === 'leader'
        ? []
        : `${places[i]}: ${worst.count} ${t(worst.mark === 'cut-off' ? 'grid.cut-off' : `ui.state.${worst.mark}`)}`,
    );
  return {
    title: t(data.panel === 'fleet' ? 'embed.panel.fleet' : 'ui.overview'),
    tone: LEVELS[level].tone,
    sentence: [title, ...cause].map(({ text }) => text).join(' '),
    rows: data.rows.slice(0, MAX_ROWS).map((row) => ({
      tone: LEVELS[row.level].tone,
      name: row.name,
      middle: 'cells' in row ? troubles(row.cells).join(', ') : levelBands(row.strip),
      value: t(`ui.level.${row.level}`),
    })),
    notes: moreOf(data.total - MAX_ROWS, t),
  };
};

const servicesSection = ({ counts, calls, workloads }: EmbedOf<'services'>, t: Translate): Section => ({
  title: t('embed.panel.services'),
  tone:
    counts.failing + counts.degraded > 0
      ? 'suspect'
      : counts.unknown > 0 || workloads.length === 0
        ? 'unknown'
        : 'ok',
  sentence: workloads.length === 0 ? t('embed.services-none') : t('services.counts', counts),
  rows: [
    ...workloads
      .filter(({ isDegraded }) => isDegraded)
      .map(({ name, ready, desired }): Row => ({
        tone: ready === 0 ? 'down' : 'suspect',
        name,
        middle: '',
        value: t('services.replicas', { ready, desired }),
      })),
    ...calls.map(({ from, to, isFailing, currentErrorShare: share, requestsPerSecond }): Row => ({
      tone: isFailing ? 'suspect' : requestsPerSecond === null ? 'unknown' : 'ok',
      name: from.name || t('services.unknown-caller'),
      middle: `→ ${to.name}`,
      value: isFailing ? t('services.share-failing', { share: `${Math.round(100 * (share ?? 1))}%` }) : '',
    })),
  ],
});

const sectionsOf = (data: EmbedDto, t: Translate): Section[] => {
  switch (data.panel) {
    case 'overview':
      return [overviewSection(data, t)];
    case 'status':
      return [uptimeSection(data, t), incidentsSection(data, t)];
    case 'uptime':
      return [uptimeSection(data, t)];
    case 'incidents':
      return [incidentsSection(data, t)];
    case 'cluster':
      return [{ ...verdictOf(data.cluster), rows: [clusterRow(data.cluster, data.at, t)] }];
    case 'topology':
      return [topologySection(data, t)];
    case 'suspicion':
      return [suspicionSection(data, t)];
    case 'leader':
      return [leaderSection(data, t)];
    case 'alerts':
      return [alertsSection(data, t)];
    case 'timeline':
      return [timelineSection(data, t)];
    case 'fleet':
    case 'brief-overview':
      return [fleetSection(data, t)];
    case 'services':
      return [servicesSection(data, t)];
    case 'chart':
      return [chartSection(data, t)];
  }
};

/**
 * The sections of a panel's image, each with 24 rows at most.
 * @param lang the language that `data` was read in
 * @throws Problem for a chart of histograms
 */
export const imageSections = (data: EmbedDto, lang: Lang): Section[] => {
  if (data.panel === 'chart' && data.histograms.length > 0)
    throw embedProblem('bad-request', 'image.histogram', {}, lang, 'query');
  const t: Translate = (code, params = {}) => renderText({ code, params }, lang, currentTitles());
  const nameOf = namesBy(data.titles);
  const members = new Set(
    'cluster' in data && 'members' in data.cluster ? data.cluster.members.map(({ node }) => node) : [],
  );
  const named = (ids: string): string =>
    partsOfList(ids)
      .map((id) =>
        members.has(id) && 'cluster' in data && nameOf('node', id) === id
          ? memberName(data.cluster.id, id, members)
          : nameOf('subject', id),
      )
      .join('');
  return sectionsOf(data, t).map(({ rows = [], notes = [], ...section }) => ({
    ...section,
    title:
      data.scope === null || 'cluster' in data
        ? named(section.title)
        : `${section.title} · ${named(data.scope)}`,
    // Without a network, the states are only the last known ones.
    ...(data.isolated === null
      ? {}
      : { tone: 'unknown', sentence: `${data.isolated.text} ${section.sentence}` }),
    rows: rows.slice(0, MAX_ROWS).map((row) => ({ ...row, name: named(row.name) })),
    notes: [...moreOf(rows.length - MAX_ROWS, t), ...notes],
  }));
};
