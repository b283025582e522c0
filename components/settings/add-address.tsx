import { useEffect, useId, useRef, useState } from 'react';
import { toast } from 'sonner';
import useSWR from 'swr';

import { Button } from '#components/marks/button.tsx';
import { Field } from '#components/marks/field.tsx';
import { Glyph, Marked } from '#components/marks/glyphs.tsx';
import { Failure, useSubmit } from '#components/shell/failure.tsx';
import { clusterHref } from '#components/shell/hrefs.ts';
import { Link } from '#components/shell/link.tsx';
import { useSnapshot } from '#components/shell/live.ts';
import { isTyping } from '#components/shell/typing.ts';
import { useDebounced } from '#components/shell/use-debounced.ts';
import { useEarlyText } from '#components/shell/use-early-text.ts';
import { useTranslations } from '#components/translations.tsx';
import { defaultIntervalMs, suggestedIntervalMs } from '#lib/model/targets/suggested-interval.ts';
import { isTargetName, nameFromTitle, suggestedName } from '#lib/model/targets/suggested-name.ts';
import { takesCredentials } from '#lib/model/targets/target-kinds.ts';
import { parseTargetUrl } from '#lib/model/targets/target-url.ts';
import type { Ms } from '#lib/model/time.ts';
import type { AddressReportDto } from '#lib/targets/api/schema.ts';
import { request } from '#lib/view/client/http.ts';

import { AddViaObserver } from './add-via-observer.tsx';
import { CheckFields, checkFor } from './check-fields.tsx';
import type { Check } from './check-fields.tsx';
import { CredentialFields } from './credential-fields.tsx';
import type { Credentials } from './credential-fields.tsx';
import { DependencyField } from './dependency-field.tsx';
import { IntervalField } from './interval-field.tsx';
import { KeepMetricsField } from './keep-metrics-field.tsx';
import { NameFields } from './name-fields.tsx';
import type { Names } from './name-fields.tsx';
import { TargetKind } from './target-kind.tsx';

const TYPING_MS = 400;
/** How many targets of a Prometheus to list before it is added. */
const SHOWN = 5;

/** Probes an address after the user stops typing. Entering the same address again repeats the probe. */
const useAddressReport = (address: string, credentials: Credentials) => {
  const body = { url: address.trim(), credentials };
  const typed = JSON.stringify(body);
  const current = useDebounced(typed, TYPING_MS) === typed;
  const { data, error, isLoading } = useSWR<AddressReportDto, Error>(
    body.url === '' || !current ? null : ['/api/targets/probe', typed],
    () => request('post /api/targets/probe', { body }),
    { revalidateOnFocus: false, shouldRetryOnError: false },
  );
  return {
    report: current ? data : undefined,
    error: current ? error : undefined,
    isProbing: address.trim() !== '' && (!current || isLoading),
  };
};

const Choice = ({
  report,
  chosen,
  choose,
}: {
  report: AddressReportDto;
  chosen: number;
  choose: (index: number) => void;
}) => {
  const t = useTranslations();
  const group = useId();
  return (
    <fieldset className="grid gap-1">
      <legend className="note mb-1">
        {t('ui.watch.as')} · {t('ui.watch.answers', { elapsedMs: Math.round(report.elapsedMs) })}
      </legend>
      {report.found.map((finding, i) => (
        <label
          key={`${finding.kind} ${finding.name} ${finding.path}`}
          className="flex flex-wrap items-center gap-2"
        >
          <input type="radio" name={group} checked={i === chosen} onChange={() => choose(i)} />
          <span className="st">
            <Glyph name={finding.failure === undefined ? 'up' : 'suspect'} />
            <TargetKind {...finding} />
          </span>
          <span className="note">
            {finding.what}
            {(finding.members.length > 0 || finding.kind === 'prometheus') &&
              ` · ${t(finding.kind === 'prometheus' ? 'ui.scrapers' : 'ui.watch.members', { count: finding.members.length })}`}
          </span>
        </label>
      ))}
    </fieldset>
  );
};

/** Some of the targets that a Prometheus scrapes. */
const Scraped = ({ members }: { members: AddressReportDto['found'][number]['members'] }) => {
  const t = useTranslations();
  return (
    <ul className="grid gap-0.5" data-testid="scraped">
      {members.slice(0, SHOWN).map(({ node, address }) => (
        <li key={`${node} ${address}`} className="flex flex-wrap gap-x-2">
          <span>{node}</span>
          <span className="font-mono text-12 wrap-anywhere text-ink-2">{address}</span>
        </li>
      ))}
      {members.length > SHOWN && (
        <li className="note">{t('ui.watch.more', { count: members.length - SHOWN })}</li>
      )}
    </ul>
  );
};

/** What the user has chosen. It outlasts the probes that follow a change of credentials. */
interface Draft extends Check, Names {
  readonly intervalMs?: Ms;
}

const WatchForm = ({
  id,
  report,
  credentials,
  draft: { name: typed, title = '', intervalMs, ...entered },
  names,
  onChange,
  onAdded,
}: {
  draft: Draft;
  names: readonly string[];
  onChange: (change: Draft) => void;
  credentials: Credentials;
  id: string;
  report: AddressReportDto;
  onAdded: () => void;
}) => {
  const t = useTranslations();
  const { clusters } = useSnapshot();
  const [chosen, setChosen] = useState(0);
  const [dependsOn, setDependsOn] = useState<string[]>([]);
  const [keepMetrics, setKeepMetrics] = useState(false);
  const [isAnother, setAnother] = useState(false);
  const finding = report.found[chosen];
  const { kind = '', path = '/', grpcService, dnsName, dnsType, form = {} } = finding ?? {};
  const { address, scheme } = report;
  const check = checkFor(kind, { grpcService, dnsName, dnsType, ...entered });
  const taken = [...names, ...clusters.map((cluster) => cluster.id)];
  const name =
    finding?.name ??
    typed ??
    nameFromTitle(title, taken) ??
    suggestedName({ kind, address, path, ...check }, taken);
  const suggestedMs = suggestedIntervalMs(kind, address);
  // Without one, it gets the interval of the other targets of its name.
  const chosenMs =
    intervalMs ?? (suggestedMs === defaultIntervalMs(kind) || names.includes(name) ? null : suggestedMs);
  const { error, isBusy, submit } = useSubmit(async () => {
    await request('post /api/targets', {
      body: {
        kind,
        path,
        address,
        scheme,
        name,
        ...(title.trim() === '' ? {} : { title }),
        ...(suggestedMs === null || chosenMs === null ? {} : { intervalMs: chosenMs }),
        // They may have been entered to detect another system at that port.
        ...((kind === 'tcp' ? report.isMysql === true : takesCredentials(kind)) ? { credentials } : {}),
        ...(form.needsStore && dependsOn.length > 0 ? { dependsOn } : {}),
        ...(keepMetrics && form.servesMetrics ? { keepMetrics } : {}),
        ...check,
      },
    });
    toast(t('ui.watch.added', { address, name: title.trim() || name }));
    onAdded();
  });
  if (finding === undefined) return null;
  if (report.monitoredAs !== undefined && report.found[0]?.system != null && !isAnother)
    return (
      <div className="flex flex-wrap gap-2">
        <Link className="btn primary" href={clusterHref(report.monitoredAs)}>
          {t('ui.watch.open-cluster')}
        </Link>
        <Button onClick={() => setAnother(true)}>{t('ui.watch.other-ways')}</Button>
      </div>
    );
  return (
    <form id={id} className="grid gap-3" onSubmit={submit}>
      <Choice report={report} chosen={chosen} choose={setChosen} />
      {kind !== 'heartbeat' && finding.failure !== undefined && (
        <p className="text-12 wrap-anywhere text-suspect-ink">{finding.failure}</p>
      )}
      {finding.kind === 'prometheus' && <Scraped members={finding.members} />}
      <NameFields name={name} title={title} isFixed={finding.name !== undefined} onChange={onChange} />
      {suggestedMs !== null && (
        <IntervalField
          key={kind}
          firstMs={intervalMs ?? suggestedMs}
          onChange={(ms) => onChange({ intervalMs: ms })}
        />
      )}
      <CheckFields kind={kind} value={check} onChange={onChange} />
      {form.servesMetrics && <KeepMetricsField value={keepMetrics} onChange={setKeepMetrics} />}
      {form.needsStore && <DependencyField name={name} value={dependsOn} onChange={setDependsOn} />}
      <Button type="submit" className="primary justify-self-start" disabled={isBusy || !isTargetName(name)}>
        {t('ui.watch.do', { name })}
      </Button>
      <Failure message={error} />
    </form>
  );
};

const ProbeStatus = ({ seen, isEmpty }: { seen: ReturnType<typeof useAddressReport>; isEmpty: boolean }) => {
  const t = useTranslations();
  const { missing, monitoredAs } = seen.report ?? {};
  return (
    <div role="status" className="grid gap-1">
      {seen.isProbing && <span className="note">{t('ui.watch.looking')}</span>}
      {seen.error !== undefined && <span className="text-down-ink">{seen.error.message}</span>}
      {seen.report?.error === null && isEmpty && missing === undefined && (
        <Marked
          glyph="suspect"
          ink="text-suspect-ink"
          word={t('ui.start.no-prometheus', { address: seen.report.address })}
        />
      )}
      {seen.report?.status != null &&
        seen.report.status >= 400 &&
        missing === undefined &&
        seen.report.found[0]?.system == null &&
        seen.report.found[0]?.kind !== 'grpc' && (
          <Marked
            glyph="suspect"
            ink="text-suspect-ink"
            word={t('ui.watch.status', { address: seen.report.address, status: seen.report.status })}
          />
        )}
      {seen.report?.error != null && missing === undefined && (
        <>
          <Marked
            glyph="down"
            ink="text-down-ink"
            word={t(seen.report.found.length === 0 ? 'ui.watch.nothing' : 'ui.watch.only-open', {
              address: seen.report.address,
            })}
          />
          <pre className="well whitespace-pre-wrap">{seen.report.error}</pre>
          {seen.report.found.length > 0 && <span className="note">{t('ui.watch.maybe-secured')}</span>}
        </>
      )}
      {missing !== undefined && (
        <>
          <span className="text-suspect-ink">{t(`ui.watch.missing.${missing.what}`)}</span>
          <span className="font-mono text-12 break-words text-ink-2">{missing.reason}</span>
        </>
      )}
      {monitoredAs !== undefined && (
        <span className="text-suspect-ink">{t('ui.watch.twice', { name: monitoredAs })}</span>
      )}
    </div>
  );
};

/** Probes an address that the user enters, shows what it found, and adds it to the monitored targets. */
export const WatchAddress = ({
  onAdded,
  focus = false,
  only = null,
  names = [],
}: {
  onAdded: () => void;
  /** Set on the first start, where entering an address is the only task. */
  focus?: boolean;
  /** Limits which kind of target can be added. */
  only?: 'prometheus' | null;
  /** The names of added targets, which may be paused or too new to be among the clusters. */
  names?: readonly string[];
}) => {
  const t = useTranslations();
  const [address, setAddress] = useState('');
  const [entered, setEntered] = useState<Credentials | null>(null);
  const [draft, setDraft] = useState<Draft>({});
  const credentials = entered ?? {};
  // Secrets were meant for the address that they were entered with.
  const changeAddress = (next: string): void => {
    setAddress(next);
    setEntered(null);
    // The new address says what to ask for.
    setDraft(({ grpcService: _service, dnsName: _name, dnsType: _type, ...rest }) => rest);
  };
  const added = (): void => {
    changeAddress('');
    setDraft({});
    onAdded();
  };
  const seen = useAddressReport(address, credentials);
  const found = seen.report?.found.filter(({ kind }) => only === null || kind === only) ?? [];
  // It outlasts the probes that follow a change of credentials, so that their fields stay in place.
  const [isMysql, setMysql] = useState(false);
  if (seen.report !== undefined && (seen.report.isMysql === true) !== isMysql) setMysql(!isMysql);
  const parsed = parseTargetUrl(address);
  const url = parsed.ok ? parsed.url : null;
  const enter = (next: Credentials): void => {
    // Once TLS was found at a bare address, its secrets aren't tried in plain text.
    if (seen.report?.scheme === 'https' && !address.includes('://')) setAddress(`https://${address.trim()}`);
    setEntered(next);
  };
  const form = useId();
  const field = useRef<HTMLInputElement>(null);
  useEarlyText(field, address, setAddress);
  useEffect(() => {
    if (focus && !isTyping(document.activeElement)) field.current?.focus();
  }, [focus]);
  return (
    <div className="grid content-start gap-3">
      <Field label={t(only === null ? 'ui.watch.address' : 'ui.start.prometheus-url')}>
        <input
          className="field font-mono"
          placeholder={only === null ? 'http://10.0.0.1:2379' : 'http://10.0.0.1:9090'}
          value={address}
          ref={field}
          form={form} // Enter submits the form below
          spellCheck={false}
          autoComplete="off"
          onChange={(event) => changeAddress(event.target.value)}
        />
      </Field>
      <ProbeStatus seen={seen} isEmpty={found.length === 0} />
      {(entered !== null || seen.report?.missing !== undefined) && (
        <CredentialFields
          form={seen.report?.missing?.form ?? found[0]?.form}
          isMysqlLogin={isMysql}
          value={credentials}
          isTls={(seen.report ?? url)?.scheme === 'https'}
          onChange={enter}
        />
      )}
      {seen.report !== undefined && found.length > 0 && (
        <WatchForm
          key={seen.report.address}
          id={form}
          draft={draft}
          names={names}
          onChange={(change) => setDraft({ ...draft, ...change })}
          credentials={credentials}
          report={{ ...seen.report, found }}
          onAdded={added}
        />
      )}
      {only === null &&
        url !== null &&
        seen.report?.found.length === 0 &&
        seen.report.missing === undefined && <AddViaObserver url={url} onAdded={added} />}
      {only === null &&
        entered === null &&
        url?.kind !== 'dns' &&
        found.length > 0 &&
        seen.report?.missing === undefined && (
          <Button className="ghost justify-self-start" onClick={() => setEntered({})}>
            {t('ui.watch.enter-credentials')}
          </Button>
        )}
    </div>
  );
};
