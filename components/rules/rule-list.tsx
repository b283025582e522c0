'use client';

import { useRouter } from 'next/navigation';
import { Fragment, useRef, useState } from 'react';

import { useIsReadOnly, useRights } from '#components/accounts/rights.tsx';
import { Button } from '#components/marks/button.tsx';
import { Marked } from '#components/marks/glyphs.tsx';
import type { GlyphName } from '#components/marks/glyphs.tsx';
import { SectionHead } from '#components/marks/section-head.tsx';
import { Table } from '#components/marks/table.tsx';
import { Failure } from '#components/shell/failure.tsx';
import { ruleHref } from '#components/shell/hrefs.ts';
import { useInstant } from '#components/shell/instant.tsx';
import { Link, useHref } from '#components/shell/link.tsx';
import { useRead } from '#components/shell/read.ts';
import { useEarlyText } from '#components/shell/use-early-text.ts';
import { useNow } from '#components/shell/use-now.ts';
import { useRowKeys } from '#components/shell/use-row-keys.ts';
import { useTimes } from '#components/shell/use-times.ts';
import { useTranslations } from '#components/translations.tsx';
import { address } from '#lib/view/api.ts';
import type { MessageCode } from '#lib/messages/message.ts';
import type { RuleDto, RulesDto } from '#lib/alerting/rules/api/schema.ts';
import { matchesAll } from '#lib/model/strings/word-filter.ts';
import { formatDuration } from '#lib/model/time.ts';
import { wholeSeconds } from '#lib/view/format/time.ts';

import { BulkBar } from './bulk-bar.tsx';
import { GroupDialog, useGroupText } from './group-settings.tsx';
import { ImportDialog } from './import-dialog.tsx';
import { groupTitle } from './label-text.ts';
import { RulesNav } from './rules-nav.tsx';
import { BULK_ACTIONS, useBulk } from './use-bulk.ts';
import type { Bulk } from './use-bulk.ts';
import { useWarnings } from './use-warnings.ts';

type Listed = RuleDto & { readonly warning: string | undefined };
type Group = Omit<RulesDto['groups'][number], 'rules'> & { readonly rules: Listed[] };

interface State {
  readonly glyph: GlyphName;
  readonly code: MessageCode;
  readonly ink: string;
}

/** The most severe current state of a rule. */
const stateOf = (rule: Listed): State => {
  if (!rule.enabled) return { glyph: 'suppressed', code: 'ui.rules.state.off', ink: 'text-ink-3' };
  if (rule.health === 'err')
    return { glyph: 'critical', code: 'ui.rules.state.failed', ink: 'text-down-ink' };
  if (rule.alerts.firing > 0)
    return rule.labels.severity === 'critical'
      ? { glyph: 'critical', code: 'ui.rules.state.firing', ink: 'text-down-ink' }
      : { glyph: 'warning', code: 'ui.rules.state.firing', ink: 'text-suspect-ink' };
  if (rule.alerts.pending > 0)
    return { glyph: 'pending', code: 'ui.rules.state.pending', ink: 'text-suspect-ink' };
  if (rule.warning !== undefined && rule.source !== 'builtin')
    return { glyph: 'unknown', code: 'ui.rules.state.no-data', ink: 'text-suspect-ink' };
  if (rule.kind === 'record' && rule.health === 'ok')
    return { glyph: 'up', code: 'ui.rules.state.recorded', ink: 'text-ok-ink' };
  return rule.health === 'ok'
    ? { glyph: 'up', code: 'ui.rules.state.quiet', ink: 'text-ok-ink' }
    : { glyph: 'unknown', code: 'ui.rules.state.unknown', ink: 'text-unknown-ink' };
};

/** Selects rules; absent if the reader can't change them. */
const Select = ({ name, rules, bulk }: { name: string; rules: readonly RuleDto[]; bulk: Bulk }) => {
  const t = useTranslations();
  const isReadOnly = useIsReadOnly();
  const ids = rules.map(({ id }) => id);
  return isReadOnly ? null : (
    <label className="relative z-10 mr-1 grid size-6 shrink-0 place-items-center self-center">
      <input
        type="checkbox"
        className="scroll-mb-32 accent-accent"
        aria-label={t('ui.rules.bulk.select', { name })}
        checked={ids.every(bulk.isSelected)}
        onChange={() => bulk.toggle(ids)}
      />
    </label>
  );
};

const Row = ({ rule, bulk }: { rule: Listed; bulk: Bulk }) => {
  const t = useTranslations();
  const { now, since } = useTimes();
  const { glyph, code, ink } = stateOf(rule);
  const { severity = '–', owner = '–' } = { ...rule.settings.labels, ...rule.labels };
  const count = rule.alerts.firing || rule.alerts.pending;
  const why = rule.error ?? rule.warning;
  const isTuned = [...(rule.overrides ?? []), ...(rule.builtin?.given ?? [])].length > 0;
  return (
    <Fragment>
      <tr className={`relative ${why === undefined ? '' : 'has-why'}`} data-rule={rule.name}>
        <td>
          <span className="flex items-center">
            <Select name={rule.name} rules={[rule]} bulk={bulk} />
            <Marked glyph={glyph} ink={ink} word={t(code)}>
              {count > 0 && <span className="font-normal"> {count}</span>}
            </Marked>
          </span>
        </td>
        <td>
          <Link
            href={ruleHref(rule.id)}
            data-id={rule.id}
            className="scroll-mb-32 font-head underline-offset-2 after:absolute after:inset-0 hover:underline"
          >
            {rule.name}
          </Link>
          {isTuned && <span className="tag ml-2">{t('overrides.tuned')}</span>}
          {rule.kind === 'record' && <span className="tag ml-2">{t('ui.rules.kind.record')}</span>}
        </td>
        <td
          className="wide max-w-[560px] overflow-hidden font-mono text-12 text-ellipsis text-ink-2"
          title={rule.expr}
        >
          {rule.expr}
        </td>
        <td className="num">{rule.kind === 'record' ? '–' : formatDuration(rule.forMs)}</td>
        <td className="wide">{severity}</td>
        <td className="wide">{owner}</td>
        <td className="num wide text-ink-2">
          {rule.evaluatedAt === null || now === 0 ? '–' : since(rule.evaluatedAt)}
        </td>
      </tr>
      {why !== undefined && (
        <tr className="why">
          <td colSpan={7}>
            <span
              className={`wrap-anywhere ${rule.error === null ? 'text-suspect-ink' : 'font-mono text-down-ink'}`}
            >
              {why}
            </span>
          </td>
        </tr>
      )}
    </Fragment>
  );
};

const GroupTable = ({ group, bulk, onChanged }: { group: Group; bulk: Bulk; onChanged: () => void }) => {
  const t = useTranslations();
  const groupText = useGroupText();
  const now = useNow();
  const { isPast } = useInstant();
  const { isEditor } = useRights();
  const [editing, setEditing] = useState(false);
  const title = groupTitle(group.folder, group.name);
  return (
    <section className="isolate mb-6" data-group={group.name}>
      <div className="head flex-wrap">
        <Select name={t('ui.rules.group-of', { name: title })} rules={group.rules} bulk={bulk} />
        <h2 title={title}>{title}</h2>
        <span className="note">
          {t(`ui.rules.source.${group.source}`)}
          {group.file === null ? '' : ` ${group.file}`} · {groupText(group)}
          {now !== 0 &&
            (group.evaluation !== null || isPast) &&
            ` · ${
              group.evaluation === null
                ? t('ui.rules.evaluation-unknown')
                : t('ui.rules.evaluation', {
                    agoMs: wholeSeconds(now - Date.parse(group.evaluation.at)),
                    tookMs: group.evaluation.durationMs,
                  })
            }`}
        </span>
        {group.source === 'ui' && !isPast && isEditor && (
          <Button
            className="ghost"
            aria-label={`${t('ui.rules.group-edit')}: ${title}`}
            onClick={() => setEditing(true)}
          >
            {t('ui.rules.group-edit')}
          </Button>
        )}
      </div>
      <Table
        columns={[
          ['ui.state', 'w-44'],
          'ui.rules.name',
          ['ui.rules.expr', 'wide'],
          ['ui.rules.for', 'num'],
          ['ui.rules.severity', 'wide'],
          ['ui.rules.owner', 'wide'],
          ['ui.rules.evaluated', 'num wide'],
        ]}
      >
        {group.rules.map((rule) => (
          <Row key={rule.id} rule={rule} bulk={bulk} />
        ))}
      </Table>
      {editing && (
        <GroupDialog
          group={group}
          onClose={() => setEditing(false)}
          onSaved={() => {
            setEditing(false);
            onChanged();
          }}
        />
      )}
    </section>
  );
};

const RANK = { ui: 0, file: 1, builtin: 2, objective: 3 } as const;

/** Matches rules against the search, including their translated state and their labels in PromQL notation. */
const useFound = (search: string) => {
  const t = useTranslations();
  return (rule: Listed): boolean => {
    const labels = { ...rule.settings.labels, ...rule.labels };
    return matchesAll(search, [
      rule.name,
      rule.expr,
      groupTitle(rule.folder, rule.group),
      t(stateOf(rule).code),
      ...Object.entries(labels).map(([name, value]) => `${name}="${value}"`),
    ]);
  };
};

/** All rules with their current state, user-defined ones first. */
export const RuleList = () => {
  const t = useTranslations();
  const { data, error, refresh } = useRead(address('/api/rules'), 5000);
  const [word, setWord] = useState('');
  const warnings = useWarnings();
  const isFound = useFound(word);
  const field = useRef<HTMLInputElement>(null);
  const router = useRouter();
  const href = useHref();
  useEarlyText(field, word, setWord);
  const [importing, setImporting] = useState(false);
  const { isPast } = useInstant();
  const { isEditor, isAnyEditor } = useRights();
  const rules = (data?.groups ?? []).flatMap((group) => group.rules);
  const errors = rules.filter((rule) => rule.health === 'err').length;
  const firing = rules.filter((rule) => rule.alerts.firing > 0).length;
  const groups = (data?.groups ?? [])
    .map((group) => ({
      ...group,
      rules: group.rules.map((rule) => ({ ...rule, warning: warnings.get(rule.id) })).filter(isFound),
    }))
    .filter((group) => group.rules.length > 0)
    .toSorted(
      (a, b) =>
        RANK[a.source] - RANK[b.source] || a.folder.localeCompare(b.folder) || a.name.localeCompare(b.name),
    );
  const shown = isPast || !isEditor ? [] : groups.flatMap((group) => group.rules);
  const bulk = useBulk(shown, refresh);
  useRowKeys('tr[data-rule] a', field, {
    n: () => router.push(href('/rules/new')),
    x: (row) => bulk.toggle([row?.dataset.id ?? '']),
    A: () => bulk.toggle(shown.map(({ id }) => id)),
    u: bulk.undo,
    ...Object.fromEntries(BULK_ACTIONS.map((action) => [action.key, () => bulk.run(action)])),
  });
  return (
    <>
      <RulesNav />
      <div className="flex flex-wrap items-start gap-3">
        <h1 className="verdict flex-1">
          {data === undefined
            ? t('ui.rules')
            : rules.length === 0
              ? t('ui.rules.none')
              : errors > 0
                ? t('ui.rules.verdict-errors', { errors, count: rules.length })
                : t('ui.rules.verdict', { count: rules.length, firing })}
        </h1>
        {!isPast && isAnyEditor && (
          <>
            {isEditor && <Button onClick={() => setImporting(true)}>{t('ui.rules.import')}</Button>}
            <Link className="btn primary" href="/rules/new">
              {t('ui.rules.new')}
            </Link>
          </>
        )}
      </div>
      <p className="lede mt-1 mb-4">{t('ui.rules.lede')}</p>
      <div className="mb-4 flex flex-wrap items-center gap-x-4">
        <input
          type="search"
          ref={field}
          className="field max-w-[380px]"
          aria-label={t('ui.rules.filter')}
          placeholder={t('ui.rules.filter')}
          value={word}
          onChange={(event) => setWord(event.target.value)}
        />
        {!isPast && isEditor && <span className="note wide">{t('ui.rules.bulk.keys')}</span>}
      </div>
      <Failure message={error?.message} className="mb-4" />
      {(data?.problems.length ?? 0) > 0 && (
        <section className="mb-5">
          <SectionHead title={t('ui.rules.problems')} />
          <pre role="alert" className="well text-down-ink">
            {data?.problems.join('\n')}
          </pre>
        </section>
      )}
      {data === undefined && error === undefined && <div className="skeleton h-64" />}
      {rules.length > 0 && groups.length === 0 && <p className="text-ink-2">{t('ui.rules.no-match')}</p>}
      {groups.map((group) => (
        <GroupTable
          key={`${group.source} ${group.file ?? group.folder}\n${group.name}`}
          bulk={bulk}
          group={group}
          onChanged={refresh}
        />
      ))}
      <BulkBar bulk={bulk} />
      {importing && (
        <ImportDialog
          onClose={() => setImporting(false)}
          onImported={() => {
            setImporting(false);
            refresh();
          }}
        />
      )}
    </>
  );
};
