import { MAX_SCHEMA } from '#lib/model/series/histogram.ts';

import type { HistogramSettings } from './histogram-settings.ts';
import { SCRAPE_PROTOCOLS } from './negotiate.ts';
import type { EscapingScheme, ScrapeProtocol } from './negotiate.ts';

/** How the metrics of a target are requested and read. */
export interface ExpositionSettings {
  /** The formats to request, best first. */
  readonly protocols: readonly ScrapeProtocol[];
  /** The format of responses whose type is missing or unknown. */
  readonly fallbackProtocol: ScrapeProtocol | null;
  readonly escaping: EscapingScheme;
  /** Whether names may only have the characters that Prometheus 2 allowed. */
  readonly hasLegacyNames: boolean;
  readonly histograms: HistogramSettings;
  /** Whether series with timestamps from the target end when they are missing. */
  readonly tracksTimestamps: boolean;
  /** Whether to add series about the limits of each scrape. */
  readonly reportsLimits: boolean;
}

export const CLASSIC_HISTOGRAMS: HistogramSettings = {
  readsNative: false,
  convertsClassic: false,
  keepsClassic: false,
  maxBuckets: 0,
  maxSchema: MAX_SCHEMA,
};

/** Protobuf is only better for native histograms and start timestamps. */
export const TEXT_PROTOCOLS = SCRAPE_PROTOCOLS.filter((name) => name !== 'PrometheusProto');

/** The settings of a job that has none. */
export const DEFAULT_EXPOSITION: ExpositionSettings = {
  protocols: TEXT_PROTOCOLS,
  fallbackProtocol: null,
  escaping: 'allow-utf-8',
  hasLegacyNames: false,
  histograms: CLASSIC_HISTOGRAMS,
  tracksTimestamps: false,
  reportsLimits: false,
};
