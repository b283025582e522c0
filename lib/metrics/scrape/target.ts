import type { TargetSources } from '#lib/discovery/config/sources.ts';
import { compileRelabel } from '#lib/discovery/relabel/relabel.ts';
import { createExpositionCache, metadataIn } from '#lib/metrics/exposition/cache.ts';
import type { AcceptedScrape, ExpositionFormat, RejectedScrape } from '#lib/metrics/exposition/cache.ts';
import type { MetricMetadata } from '#lib/metrics/exposition/metadata.ts';
import { acceptHeader, chooseFormat } from '#lib/metrics/exposition/negotiate.ts';
import { TooManySeries } from '#lib/metrics/tsdb/appender.ts';
import type { ScrapeAppender } from '#lib/metrics/tsdb/appender.ts';
import { CERTIFICATE_METRIC } from '#lib/model/targets/certificate.ts';
import type { Expiries } from '#lib/model/targets/certificate.ts';
import { labelOf } from '#lib/model/series/labels.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import type { Task } from '#lib/model/task.ts';
import type { Ms } from '#lib/model/time.ts';
import { UNTRACED } from '#lib/model/targets/untraced.ts';
import { describeBody } from '#lib/runtime/network/describe-response.ts';

import type { ScrapeJob } from '../config/scrape-jobs.ts';
import type { HttpResult } from './client.ts';
import { typeLabels } from './type-labels.ts';

/** A target to scrape, after discovery, with the settings of its job. */
export interface ScrapeTarget extends Omit<
  ScrapeJob,
  'name' | 'scheme' | 'path' | 'params' | 'groups' | 'targetLimit' | 'keepDropped' | keyof TargetSources
> {
  readonly job: string;
  readonly url: string;
  /** Includes `job` and `instance`. */
  readonly labels: Labels;
  readonly discoveredLabels: Labels;
  /** Why it counts as failed without being scraped; null: it is scraped. */
  readonly refusal: string | null;
  /** Set if other monitors scrape it too: those of one group give their samples the same timestamps. */
  readonly replicaGroup?: string;
  /** Set for a target of Quorate itself, which isn't listed, and has its own offset within the interval. */
  readonly internal?: { readonly offsetMs: Ms };
}

const REPORT = [
  'up',
  'scrape_duration_seconds',
  'scrape_samples_scraped',
  'scrape_samples_post_metric_relabeling',
  'scrape_series_added',
] as const;
/** With `extra_scrape_metrics`. */
const LIMITS = ['scrape_timeout_seconds', 'scrape_sample_limit', 'scrape_body_size_bytes'] as const;

const WITHOUT_TYPES = (labels: Labels): Labels => labels;

const LEGACY_NAME = /^[a-zA-Z_:][a-zA-Z0-9_:]*$/;
const LEGACY_LABEL = /^[a-zA-Z_][a-zA-Z0-9_]*$/;

/** Whether two label sets have no name in common, and no empty value. */
const areApart = (sample: Labels, target: Labels): boolean => {
  for (const name in sample) if (sample[name] === '' || Object.hasOwn(target, name)) return false;
  for (const name in target) if (target[name] === '') return false;
  return true;
};

/**
 * Merges the labels of a sample and its target. If both have a label, the target's keeps the name and the sample's
 * becomes `exported_<name>`, with the prefix repeated until the name is free. With `honor_labels`, the sample's label
 * is used instead (Prometheus documentation, "Configuration").
 */
const mergeLabels = (sample: Labels, target: Labels, honor: boolean): Labels => {
  if (areApart(sample, target)) return { ...sample, ...target };
  const merged = new Map(Object.entries(honor ? { ...target, ...sample } : { ...sample, ...target }));
  const clashing = honor ? [] : Object.keys(target).filter((name) => labelOf(sample, name) !== '');
  for (const name of clashing.sort((a, b) => a.length - b.length)) {
    let free = `exported_${name}`;
    while ((merged.get(free) ?? '') !== '') free = `exported_${free}`;
    merged.set(free, labelOf(sample, name));
  }
  return Object.fromEntries([...merged].filter(([, value]) => value !== ''));
};

/** A sample has no name, or one that the job doesn't allow. */
class InvalidName extends Error {}

/** @throws InvalidName */
const checkNames = (labels: Labels, hasLegacyNames: boolean): void => {
  const { __name__: metric } = labels;
  if (metric === undefined)
    throw new InvalidName('metric_relabel_configs left a sample without __name__; keep that label');
  if (!hasLegacyNames) return;
  const wrong = LEGACY_NAME.test(metric)
    ? Object.keys(labels).find((name) => !LEGACY_LABEL.test(name))
    : metric;
  if (wrong !== undefined)
    throw new InvalidName(`the name ${JSON.stringify(wrong)} needs metric_name_validation_scheme: utf8`);
};

interface Parsed extends Pick<AcceptedScrape, 'scraped' | 'kept' | 'added'> {
  readonly error: string | null;
}

export interface Ingested {
  readonly error: string | null;
  readonly samples: number;
}

/** Converts one target's responses to samples. */
export interface TargetIngest {
  readonly headers: Readonly<Record<string, string>>;
  /** Ingests a response at once if only values have changed, as in most; null: `accept` has to. */
  update(result: HttpResult, at: Ms, durationSeconds: number): Ingested | null;
  /** Ingests a response. Run the task to its end before accepting the next one. */
  accept(result: HttpResult, at: Ms, durationSeconds: number): Task<Ingested>;
  stale(at: Ms): void;
  /** The metadata from the last good scrape. */
  metadata(): MetricMetadata[];
  /** A copy of the last good response. */
  response(): Response | null;
}

type Response = Extract<HttpResult, { readonly ok: true }>;

export const createTargetIngest = (target: ScrapeTarget, appender: ScrapeAppender): TargetIngest => {
  const { exposition } = target;
  const relabel = compileRelabel(target.metricRelabel);
  const merge = (labels: Labels): Labels | null =>
    relabel(mergeLabels(labels, target.labels, target.honorLabels));
  /** Of the last good response. */
  let contentType: string | null = null;
  let format: ExpositionFormat | null = null;
  /** For the page that is being read. */
  let withTypes = WITHOUT_TYPES;
  const cache = createExpositionCache(
    {
      relabel: (found) => {
        const labels = merge(withTypes(found));
        if (labels === null || Object.keys(labels).length === 0) return null;
        checkNames(labels, exposition.hasLegacyNames);
        return labels;
      },
      admit: appender.admit,
      add: appender.series,
      ignoresTimestamps: !target.honorTimestamps,
    },
    {
      samples: target.limits.samples,
      labels: target.limits.labels,
      labelNameBytes: target.limits.labelName,
      labelValueBytes: target.limits.labelValue,
    },
    exposition.histograms,
  );
  const reportRefs = [...REPORT, ...(exposition.reportsLimits ? LIMITS : [])].map((name) =>
    appender.series({ ...target.labels, __name__: name }, true),
  );
  const certificates = (['server', 'client'] as const).filter(
    (each) => target.url.startsWith('https:') && (each === 'server' || target.access.tls?.cert != null),
  );
  for (const certificate of certificates)
    reportRefs.push(appender.series({ ...target.labels, __name__: CERTIFICATE_METRIC, certificate }, true));
  /** Kept while scrapes fail, as they do after the expiry. */
  let expiries: Expiries | undefined;

  function* read(
    body: Uint8Array,
    format: ExpositionFormat,
  ): Task<AcceptedScrape | RejectedScrape | TooManySeries | InvalidName> {
    withTypes = typeLabels(() => metadataIn(body, format));
    try {
      return yield* cache.scrape(body, format);
    } catch (cause) {
      if (cause instanceof TooManySeries || cause instanceof InvalidName) return cause;
      throw cause;
    } finally {
      withTypes = WITHOUT_TYPES; // lets go of the body
    }
  }
  function* parse(result: HttpResult, at: Ms): Task<Parsed> {
    const failed = (error: string, { scraped, kept } = { scraped: 0, kept: 0 }) => ({
      error,
      scraped,
      kept,
      added: 0,
    });
    if (!result.ok) return failed(result.error);
    if (result.status !== 200) return failed(`server returned HTTP status ${result.status}`);
    const chosen = chooseFormat(result.contentType, exposition.fallbackProtocol);
    if (!chosen.ok) return failed(chosen.what);
    const accepted = yield* read(result.body, chosen.format);
    if (accepted instanceof Error) return failed(accepted.message);
    if (!accepted.ok) {
      const { line, column, what } = accepted.issue;
      const place = line === null ? `byte ${column}` : `line ${line}, column ${column}`;
      return failed(`${place}: ${what}; the body is ${describeBody(result.body)}`, accepted);
    }
    ({ contentType } = result);
    ({ format } = chosen);
    appender.commit(at, accepted);
    return { error: null, scraped: accepted.scraped, kept: accepted.kept, added: accepted.added };
  }

  /** Adds the series about a scrape. */
  const report = (
    { error, scraped, kept, added }: Parsed,
    result: HttpResult,
    durationSeconds: number,
  ): Ingested => {
    const bodyBytes = result.ok ? (error === null ? result.body.length : 0) : result.isTooLarge ? -1 : 0;
    const limits = exposition.reportsLimits
      ? [target.timeoutMs / 1000, target.limits.samples, bodyBytes]
      : [];
    if (result.ok) ({ expiries } = result);
    for (const each of certificates) limits.push((expiries?.[each] ?? Number.NaN) / 1000);
    appender.report(reportRefs, [error === null ? 1 : 0, durationSeconds, scraped, kept, added, ...limits]);
    return { error, samples: error === null ? scraped : 0 };
  };

  return {
    headers: {
      'user-agent': 'Prometheus/3.0 (Quorate)',
      ...UNTRACED,
      accept: acceptHeader(exposition.protocols, exposition.escaping),
      'x-prometheus-scrape-timeout-seconds': String(target.timeoutMs / 1000),
      ...(target.compression ? { 'accept-encoding': 'gzip' } : {}),
    },
    update: (result, at, durationSeconds) => {
      if (!result.ok || result.status !== 200 || result.contentType !== contentType || format === null)
        return null;
      const accepted = cache.update(result.body, format);
      if (accepted === null) return null;
      appender.commit(at, accepted);
      return report({ ...accepted, error: null }, result, durationSeconds);
    },
    *accept(result, at, durationSeconds) {
      const parsed = yield* parse(result, at);
      if (parsed.error !== null) appender.commit(at, null);
      return report(parsed, result, durationSeconds);
    },
    stale: appender.end,
    metadata: cache.metadata,
    response: () => {
      const body = cache.body();
      return body === null ? null : { ok: true, status: 200, contentType, body };
    },
  };
};
