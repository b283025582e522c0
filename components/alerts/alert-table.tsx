import { ChevronDown, ChevronRight } from 'lucide-react';
import { useState } from 'react';

import { TableHead } from '#components/marks/table-head.tsx';
import { useTimes } from '#components/shell/use-times.ts';
import { useLang, useNameOf, useTranslations } from '#components/translations.tsx';
import type { AlertDto } from '#lib/alerting/api/schema.ts';
import type { Equal } from '#lib/status/summaries/alert-rows.ts';
import { folded, foldKey } from '#lib/status/summaries/alert-rows.ts';

import { AcknowledgeButton, AcknowledgedBy } from './acknowledge.tsx';
import { Elapsed, LastNotification, readingOf, whereOf } from './alert-cells.tsx';
import { AlertDetail } from './alert-detail.tsx';
import { AlertMark } from './marks.tsx';
import { useWhereOfAll } from './use-where.ts';

const COLUMNS = 8;

/** Whether an alert's value only says yes, as in "1 == 1". */
const isFlag = ({ limit, value }: AlertDto): boolean =>
  (limit === null && value === 1) || limit === '== 1' || limit === '== 0';

export interface AlertGroup {
  readonly id: string;
  /** Null if the list is not grouped. Equal alerts are then not folded. */
  readonly title: React.ReactNode;
  readonly note: React.ReactNode;
  readonly alerts: readonly AlertDto[];
}

/** The IDs of the open alert and of the alerts whose explanation is visible. */
export interface Opened {
  readonly open: string | null;
  readonly explained: ReadonlySet<string>;
  /** Whether other pages have more alerts. */
  readonly isPaged: boolean;
  toggle(id: string): void;
}

/** The name of an alert or of several equal ones, which shows or hides what belongs to it. */
const Name = ({
  isOpen,
  className = '',
  children,
  ...button
}: React.ComponentProps<'button'> & { isOpen: boolean }) => {
  const Icon = isOpen ? ChevronDown : ChevronRight;
  return (
    <button
      type="button"
      className={`inline-flex items-center gap-1 text-left font-strong ${className}`}
      aria-expanded={isOpen}
      {...button}
    >
      {children}
      <Icon size={12} strokeWidth={1.5} className="flex-none text-ink-3" aria-hidden="true" />
    </button>
  );
};

/** What a row shows: one alert, or several equal ones. */
interface Shown {
  readonly alert: AlertDto;
  readonly where: string;
  readonly value: string;
  readonly fired24h: number;
  /** Whether it fires more often than it should. */
  readonly isRestless: boolean;
  /** The alert whose last notification is shown. */
  readonly notified: AlertDto;
}

const Cells = ({
  shown: { alert, where, value, fired24h, isRestless, notified },
  isFolded = false,
  children,
}: {
  shown: Shown;
  isFolded?: boolean;
  /** The name of the row. */
  children: React.ReactNode;
}) => {
  const { clock } = useTimes();
  const { limit } = readingOf(alert, useLang());
  return (
    <>
      <td>
        <AlertMark alert={alert} />
      </td>
      <td className={isFolded ? 'wrap min-w-48 pl-4' : 'wrap min-w-48'}>{children}</td>
      <td className="wrap">{where}</td>
      <td className="num">{!isFlag(alert) && value}</td>
      <td className="text-ink-2">{!isFlag(alert) && limit}</td>
      <td>
        <span className="flex flex-wrap gap-x-2">
          {clock(alert.since)}
          <span className="text-ink-3">
            <Elapsed alert={alert} />
          </span>
        </span>
      </td>
      <td className={`num ${isRestless ? 'text-suspect-ink' : ''}`}>{fired24h}</td>
      <td className="wrap pl-4">
        <LastNotification alert={notified} />
      </td>
    </>
  );
};

interface RowProps {
  readonly alert: AlertDto;
  readonly opened: Opened;
  /** Whether the row belongs to a folded row above it. */
  readonly isFolded?: boolean;
}

const Row = ({ alert, opened, isFolded = false }: RowProps) => {
  const { id, state, fired24h } = alert;
  const isOpen = opened.open === id;
  const isExplained = !isOpen && opened.explained.has(id);
  const muted = state === 'suppressed' || state === 'resolved' ? 'text-ink-3' : '';
  const shown: Shown = {
    alert,
    where: useNameOf()('subject', whereOf(alert)),
    value: readingOf(alert, useLang()).value,
    fired24h,
    isRestless: fired24h > 3,
    notified: alert,
  };
  return (
    <>
      <tr
        className={`pick ${isOpen || isExplained ? 'has-why' : ''} ${muted}`}
        data-row={id}
        data-state={state}
      >
        <Cells shown={shown} isFolded={isFolded}>
          <Name isOpen={isOpen} data-alert={id} onClick={() => opened.toggle(id)}>
            {alert.rule}
          </Name>
        </Cells>
      </tr>
      {isExplained && (
        <tr className="why" data-testid="explain">
          <td colSpan={COLUMNS} className="pl-[118px]">
            {alert.explain.text}
          </td>
        </tr>
      )}
      {isOpen && (
        <tr>
          <td colSpan={COLUMNS} className="pl-[118px]">
            <AlertDetail alert={alert} />
          </td>
        </tr>
      )}
    </>
  );
};

interface FoldProps {
  readonly alerts: Equal;
  readonly opened: Opened;
}

/** The summary of equal alerts in one row, its name, and whether the alerts below it are visible. */
const useFold = ({ alerts, opened }: FoldProps) => {
  const t = useTranslations();
  const [isUnfolded, setUnfolded] = useState(false);
  const whereOfAll = useWhereOfAll();
  const [first] = alerts;
  const since = alerts.map((alert) => alert.since).toSorted()[0] ?? '';
  const lang = useLang();
  const values = new Set(alerts.map((alert) => readingOf(alert, lang).value));
  const title = t(opened.isPaged ? 'alerts.times.page' : 'alerts.times', {
    rule: first.rule,
    count: alerts.length,
  });
  const isOpen = isUnfolded || alerts.some(({ id }) => id === opened.open);
  const shown: Shown = {
    alert: { ...first, since },
    where: whereOfAll(alerts),
    value: values.size === 1 ? readingOf(first, lang).value : '',
    fired24h: alerts.reduce((sum, { fired24h }) => sum + fired24h, 0),
    isRestless: false,
    // A failed notification comes first, since the user must know about it.
    notified:
      alerts.find(({ notification }) => notification?.state === 'failed') ??
      alerts.find(({ notification }) => notification !== null) ??
      first,
  };
  const name = (
    <Name
      isOpen={isOpen}
      className="max-sm:min-h-11"
      data-fold={title}
      onClick={() => setUnfolded(!isUnfolded)}
    >
      {title}
    </Name>
  );
  return { shown, name, isOpen };
};

/** Equal alerts in one row that can be expanded. */
const FoldedRow = (props: FoldProps) => {
  const { shown, name, isOpen } = useFold(props);
  const { alerts, opened } = props;
  return (
    <>
      <tr
        className={`pick ${shown.alert.state === 'suppressed' ? 'text-ink-3' : ''}`}
        data-folded={alerts.length}
      >
        <Cells shown={shown}>{name}</Cells>
      </tr>
      {isOpen && alerts.map((alert) => <Row key={alert.id} alert={alert} opened={opened} isFolded />)}
    </>
  );
};

const FoldedPhone = (props: FoldProps) => {
  const { clock } = useTimes();
  const { shown, name, isOpen } = useFold(props);
  return (
    <>
      <li className="grid min-h-13 grid-cols-[96px_minmax(0,1fr)] items-center gap-x-2 gap-y-0.5 border-t border-line py-2">
        <AlertMark alert={shown.alert} />
        {name}
        <span className="col-start-2 text-12 text-ink-3">
          {shown.where} · {clock(shown.alert.since)}
        </span>
      </li>
      {isOpen && props.alerts.map((alert) => <Phone key={alert.id} alert={alert} opened={props.opened} />)}
    </>
  );
};

const Phone = ({ alert, opened }: RowProps) => {
  const { clock } = useTimes();
  const isOpen = opened.open === alert.id;
  const { value, limit } = readingOf(alert, useLang());
  return (
    <li
      className="grid min-h-13 grid-cols-[96px_minmax(0,1fr)_auto] items-center gap-x-2 gap-y-0.5 border-t border-line py-2"
      data-row={alert.id}
      data-state={alert.state}
    >
      <AlertMark alert={alert} />
      <button
        type="button"
        className="flex min-h-11 min-w-0 items-center text-left font-strong"
        aria-expanded={isOpen}
        data-alert={alert.id}
        onClick={() => opened.toggle(alert.id)}
      >
        <span className="truncate">{alert.rule}</span>
      </button>
      <span className="text-right">
        {!isFlag(alert) && (
          <>
            {value} <span className="text-ink-3">{limit}</span>
          </>
        )}
      </span>
      <span className="col-span-2 col-start-2 text-12 text-ink-3">
        {useNameOf()('subject', whereOf(alert))} · {clock(alert.since)} · <Elapsed alert={alert} />
        {alert.acknowledgement !== null && (
          <>
            {' · '}
            <AcknowledgedBy acknowledgement={alert.acknowledgement} />
          </>
        )}
      </span>
      {(isOpen || opened.explained.has(alert.id)) && (
        <div className="col-span-3 text-12">
          {isOpen ? <AlertDetail alert={alert} /> : alert.explain.text}
        </div>
      )}
    </li>
  );
};

/** The entries of a group, with equal alerts in one of them. */
const entriesOf = (
  { title, alerts }: AlertGroup,
  opened: Opened,
  One: React.ComponentType<RowProps>,
  Several: React.ComponentType<FoldProps>,
) =>
  (title === null ? alerts.map((alert): Equal => [alert]) : folded(alerts)).map((equal) => {
    const [alert] = equal;
    return equal.length === 1 ? (
      <One key={alert.id} alert={alert} opened={opened} />
    ) : (
      <Several key={foldKey(alert)} alerts={equal} opened={opened} />
    );
  });

/** Alerts by group, as a table or, on narrow screens, in two lines each. */
export const AlertTable = ({ groups, opened }: { groups: readonly AlertGroup[]; opened: Opened }) => {
  const t = useTranslations();
  return (
    <>
      <div className="wide scroll-x" role="group" aria-label={t('alerts.title')} tabIndex={0}>
        <table className="grid-table dense" data-testid="alerts">
          <TableHead
            columns={[
              ['ui.state', 'w-[118px]'],
              'alerts.alert',
              'alerts.where',
              ['alerts.value', 'num'],
              'alerts.limit',
              'ui.since',
              ['alerts.fired-24h', 'num'],
              ['alerts.notification', 'pl-4'],
            ]}
          />
          {groups.map((group) => (
            <tbody key={group.id} data-group={group.id}>
              {group.title !== null && (
                <tr className="group">
                  <th scope="rowgroup" colSpan={COLUMNS}>
                    <div className="flex items-center gap-3">
                      {group.title}
                      <span className="max-w-[60%] flex-none text-12 font-normal text-ink-2">
                        {group.note}
                      </span>
                      <span className="ml-auto font-normal">
                        <AcknowledgeButton alerts={group.alerts} />
                      </span>
                    </div>
                  </th>
                </tr>
              )}
              {entriesOf(group, opened, Row, FoldedRow)}
            </tbody>
          ))}
        </table>
      </div>
      <div className="phone">
        {groups.map((group) => (
          <section key={group.id} className="border-t border-line-2 pt-3">
            {group.title !== null && (
              <>
                <h2 className="font-head">{group.title}</h2>
                <p className="pb-2 text-12 text-ink-2">{group.note}</p>
              </>
            )}
            <ul>{entriesOf(group, opened, Phone, FoldedPhone)}</ul>
          </section>
        ))}
      </div>
    </>
  );
};
