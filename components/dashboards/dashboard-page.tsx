'use client';

import { useRouter } from 'next/navigation';
import { useState } from 'react';
import { toast } from 'sonner';

import { ForEditors } from '#components/accounts/rights.tsx';
import { CursorProvider } from '#components/charts/cursor.tsx';
import { useEventLog } from '#components/charts/use-event-log.ts';
import { EVENTS } from '#components/explore/explore.tsx';
import { Button } from '#components/marks/button.tsx';
import { Choice } from '#components/marks/choice.tsx';
import { Failure, PageFailure, showFailure } from '#components/shell/failure.tsx';
import { Link, useHref } from '#components/shell/link.tsx';
import { useJson } from '#components/shell/read.ts';
import { useRange } from '#components/shell/time-range.ts';
import { useNow } from '#components/shell/use-now.ts';
import { useTranslations } from '#components/translations.tsx';
import { address } from '#lib/view/api.ts';
import type { DashboardDraft, Panel } from '#lib/dashboards/dashboard.ts';
import { visible } from '#lib/messages/visible.ts';
import { timeGrid } from '#lib/model/time-grid.ts';
import { request } from '#lib/view/client/http.ts';

import { PanelFrame } from './panel-frame.tsx';
import type { PanelEdits } from './panel-frame.tsx';
import { useChoices } from './use-choices.ts';

interface Stored extends DashboardDraft {
  readonly id: string;
  readonly version: number;
}

const draftOf = ({ name, panels, variables }: DashboardDraft): DashboardDraft => ({
  name,
  panels,
  variables,
});

const editsOf = (panels: readonly Panel[], i: number, save: (panels: Panel[]) => void): PanelEdits => ({
  change: (part) => save(panels.map((panel, at) => (at === i ? { ...panel, ...part } : panel))),
  move: (by) => {
    const rest = panels.filter((_, at) => at !== i);
    const [panel] = panels.slice(i, i + 1);
    if (panel !== undefined) save(rest.toSpliced(Math.max(0, i + by), 0, panel));
  },
  remove: () => save(panels.filter((_, at) => at !== i)),
});

const Dashboard = ({ dashboard, refresh }: { dashboard: Stored; refresh: () => void }) => {
  const t = useTranslations();
  const router = useRouter();
  const href = useHref();
  const now = useNow();
  const { spanMs } = useRange();
  const [isEditing, setEditing] = useState(false);
  const grid = timeGrid(now, spanMs);
  const { choices, options, failure, choose } = useChoices(dashboard.variables, grid);
  const { log } = useEventLog(spanMs, EVENTS, null);
  const { id, version, panels, variables } = dashboard;
  const save = (part: Partial<DashboardDraft>): void => {
    request('put /api/dashboards/{dashboard}', {
      dashboard: id,
      version,
      body: { ...draftOf(dashboard), ...part },
    }).then(refresh, showFailure);
  };
  const restore = (): void => {
    request('post /api/dashboards', { body: draftOf(dashboard) }).then(
      (restored) => router.push(href(`/dashboards/${restored.id}`)),
      showFailure,
    );
  };
  const remove = (): void => {
    request('delete /api/dashboards/{dashboard}', { dashboard: id, version }).then(() => {
      toast(t('dashboards.deleted', { name: dashboard.name }), {
        action: { label: t('ui.undo'), onClick: restore },
      });
      router.push(href('/dashboards'));
    }, showFailure);
  };
  return (
    <>
      <div className="mb-4 flex flex-wrap items-end gap-3">
        {isEditing ? (
          <input
            className="field max-w-80 text-18"
            aria-label={t('dashboards.name')}
            defaultValue={dashboard.name}
            onBlur={({ target }) =>
              target.value.trim() !== '' && target.value !== dashboard.name && save({ name: target.value })
            }
          />
        ) : (
          <h1 className="verdict">{visible(dashboard.name)}</h1>
        )}
        {variables.map(({ name, label, hasAll }) => {
          const values = options[name] ?? [];
          const value = choices?.[name] ?? '';
          const listed = value === '' || values.includes(value) ? values : [value, ...values];
          return (
            <Choice
              key={name}
              label={label || name}
              value={value}
              options={[
                ...(hasAll || value === '' ? [['', t('dashboards.all')] as const] : []),
                ...listed.map((each) => [each, each] as const),
              ]}
              onChange={(next) => choose(name, next)}
            />
          );
        })}
        <span className="flex-1" />
        {isEditing && (
          <Button className="danger" onClick={remove}>
            {t('dashboards.delete')}
          </Button>
        )}
        <ForEditors>
          <Button aria-pressed={isEditing} onClick={() => setEditing(!isEditing)}>
            {t(isEditing ? 'dashboards.done' : 'dashboards.edit')}
          </Button>
        </ForEditors>
      </div>
      <Failure message={failure} className="mb-3" />
      {panels.length === 0 && (
        <p className="text-ink-2">
          {t('dashboards.empty')} <Link href="/explore">{t('explore.title')}</Link>
        </p>
      )}
      {now !== 0 && choices !== null && (
        <CursorProvider>
          <div className="panels" data-testid="panels">
            {panels.map((panel, i) => (
              <PanelFrame
                key={`${i} ${panel.title}`}
                panel={panel}
                view={{ choices, grid, events: log?.events.events ?? [] }}
                edits={isEditing ? editsOf(panels, i, (next) => save({ panels: next })) : null}
              />
            ))}
          </div>
        </CursorProvider>
      )}
    </>
  );
};

/** Saved panels at the page's time. */
export const DashboardPage = ({ id }: { id: string }) => {
  const { data, error, mutate } = useJson(
    address('/api/dashboards/{dashboard}', { dashboard: id }),
    { dedupingInterval: 0 }, // a panel may have been added just before
  );
  if (error !== undefined) return <PageFailure error={error} />;
  if (data === undefined) return <div className="skeleton h-64" />;
  return <Dashboard dashboard={data} refresh={() => void mutate()} />;
};
