import { useState } from 'react';

import { useDashboards } from '#components/dashboards/use-dashboards.ts';
import { Choice } from '#components/marks/choice.tsx';
import { Overlay } from '#components/shell/dialog.tsx';
import { useInstant } from '#components/shell/instant.tsx';
import { useSnapshot } from '#components/shell/live.ts';
import { useRange } from '#components/shell/time-range.ts';
import { useTranslations } from '#components/translations.tsx';
import { takesCluster } from '#lib/model/rights/panel-scope.ts';
import { UNITS } from '#lib/model/series/unit.ts';
import { EMBED_PANELS } from '#lib/embeds/api/schema.ts';
import { BASE_PATH } from '#lib/model/base-path.ts';
import type { EmbedChoice } from '#lib/view/format/embed-snippet.ts';
import { formatRange } from '#lib/view/time-range.ts';

import { AllowedSites, useSites } from './allowed-sites.tsx';
import { Preview } from './snippet-preview.tsx';
import type { EmbedSubject } from './subject.ts';
import { SnippetHtml } from './snippet-html.tsx';
import { SnippetList } from './snippet-list.tsx';
import type { Change, Form } from './snippet-look.tsx';
import { LookFields, MAX_RANGE_MS } from './snippet-look.tsx';
import { Typed } from './snippet-parts.tsx';
import { SnippetVariables } from './snippet-variables.tsx';

const MIN_RANGE_MS = 60_000;

/** A height that suits each panel. */
const HEIGHT: Readonly<Record<EmbedSubject['panel'], string>> = {
  overview: '330',
  status: '460',
  uptime: '330',
  incidents: '260',
  cluster: '220',
  topology: '460',
  suspicion: '330',
  leader: '330',
  alerts: '260',
  chart: '330',
  timeline: '330',
  fleet: '460',
  services: '460',
  dashboard: '600',
};

/** The range of panels that aren't fitted to the history at first. A chart and a dashboard begin with that of the page. */
const RANGE: Readonly<Partial<Record<EmbedSubject['panel'], string>>> = {
  status: '30d',
  uptime: '30d',
  incidents: '30d',
};

const needsCluster = (panel: string): boolean =>
  panel === 'cluster' || panel === 'topology' || panel === 'leader';

/** Keeps only the options that the panel supports. */
const choiceOf = (form: Form): EmbedChoice => {
  const { width: _width, height: _height, ...choice } = form;
  return {
    ...choice,
    cluster: takesCluster(form.panel) ? form.cluster : null,
    node: form.panel === 'suspicion' ? form.node : null,
    query: form.panel === 'chart' ? form.query : null,
    dashboard: form.panel === 'dashboard' ? form.dashboard : null,
    variables: form.panel === 'dashboard' ? form.variables : null,
    title: form.panel === 'chart' ? (form.title ?? null) : null,
    unit: form.panel === 'chart' ? (form.unit ?? null) : null,
  };
};

const What = ({ form, change }: { form: Form; change: Change }) => {
  const t = useTranslations();
  const { clusters, nodes } = useSnapshot();
  const { panel } = form;
  const dashboards = useDashboards().data?.dashboards ?? [];
  return (
    <>
      <Choice
        label={t('embed.what')}
        value={panel}
        options={EMBED_PANELS.filter(
          (name) => name !== 'dashboard' || (form.dashboard ?? dashboards[0]) !== undefined,
        ).map((name) => [name, t(`embed.panel.${name}`)])}
        onChange={(name) =>
          change({
            panel: name,
            height: HEIGHT[name],
            range: RANGE[name] ?? form.range,
            // A panel that can show everything begins with that, whatever the one before was about.
            cluster: needsCluster(name) ? (form.cluster ?? clusters[0]?.id ?? null) : null,
            node: null,
            dashboard: form.dashboard ?? dashboards[0]?.id ?? null,
          })
        }
      />
      {takesCluster(panel) && (
        <Choice
          label={t('ui.cluster')}
          value={form.cluster ?? ''}
          options={[
            ...(needsCluster(panel) ? [] : [['', t('ui.all-clusters')] as const]),
            ...clusters.map((cluster) => [cluster.id, cluster.title ?? cluster.name] as const),
          ]}
          onChange={(cluster) => change({ cluster: cluster === '' ? null : cluster, node: null })}
        />
      )}
      {panel === 'suspicion' && (
        <Choice
          label={t('ui.node')}
          value={form.node ?? ''}
          options={[
            ['', t('embed.every-node')],
            ...[...nodes.values()]
              .filter((node) => form.cluster === null || node.clusters.some(({ id }) => id === form.cluster))
              .map((node) => [node.id, node.title ?? node.name] as const),
          ]}
          onChange={(node) => change({ node: node === '' ? null : node })}
        />
      )}
      {panel === 'dashboard' && (
        <Choice
          label={t('embed.panel.dashboard')}
          value={form.dashboard ?? ''}
          options={dashboards.map(({ id, name }) => [id, name])}
          onChange={(dashboard) => change({ dashboard, variables: null })}
        />
      )}
      {panel === 'dashboard' && <SnippetVariables variables={form.variables ?? ''} />}
      {panel === 'chart' && (
        <>
          <Typed
            label={t('embed.expression')}
            value={form.query ?? ''}
            onCommit={(query) => change({ query })}
          />
          <Typed
            label={t('dashboards.panel-title')}
            value={form.title ?? ''}
            onCommit={(title) => change({ title: title.trim() || null })}
          />
          <Choice
            label={t('dashboards.unit')}
            value={form.unit ?? ''}
            options={[
              ['', t('dashboards.unit-auto')],
              ...UNITS.map((unit) => [unit, t(`embed.unit.${unit}`)] as const),
            ]}
            onChange={(unit) => change({ unit: unit || null })}
          />
        </>
      )}
    </>
  );
};

/** The panel's options, a preview, its HTML and which sites may embed it. */
const SnippetForm = ({ subject, onClose }: { subject: EmbedSubject; onClose: () => void }) => {
  const t = useTranslations();
  const { text: at } = useInstant();
  const { status } = useSnapshot();
  const sites = useSites();
  const { spanMs } = useRange();
  const { panel } = subject;
  const [form, setForm] = useState<Form>({
    panel,
    cluster: subject.cluster ?? null,
    node: subject.node ?? null,
    query: subject.query ?? 'quorate_node_suspicion_phi',
    dashboard: subject.dashboard ?? null,
    variables: subject.variables || null,
    title: subject.title || null,
    unit: subject.unit ?? null,
    theme: 'light',
    lang: null,
    range:
      panel === 'chart' || panel === 'dashboard'
        ? formatRange(Math.min(MAX_RANGE_MS, Math.max(MIN_RANGE_MS, spanMs)))
        : (RANGE[panel] ?? null),
    refresh: '10s',
    at,
    days: null,
    width: '640',
    height: HEIGHT[panel],
  });
  const change: Change = (changes) => setForm((before) => ({ ...before, ...changes }));
  const choice = choiceOf(form);
  const named = choice.node ?? choice.cluster ?? choice.title ?? choice.query;
  const title =
    named === null ? t(`embed.panel.${form.panel}`) : `${named}: ${t(`embed.panel.${form.panel}`)}`;
  const base = (status?.embed.externalUrl ?? location.origin + BASE_PATH).replace(/\/$/, '');
  return (
    <Overlay open onClose={onClose} title={t('embed.title')} note={t('embed.note')} shape="sheet">
      <div className="grid grid-cols-1 gap-8 lg:grid-cols-[280px_minmax(0,1fr)]">
        <div className="grid grid-cols-2 content-start gap-x-3 gap-y-3">
          <What form={form} change={change} />
          <LookFields form={form} change={change} />
          <AllowedSites {...sites} />
        </div>
        <div className="grid min-w-0 grid-cols-1 content-start gap-5">
          <Preview choice={choice} width={form.width} height={Number(form.height)} />
          <SnippetHtml
            base={base}
            choice={choice}
            size={{ width: form.width, height: form.height, title }}
            allowSite={sites.typed.trim() === '' ? null : sites.allow}
          />
        </div>
        <div className="min-w-0 lg:col-span-2">
          <SnippetList />
        </div>
      </div>
    </Overlay>
  );
};
export default SnippetForm;
