/** The series that Quorate writes for each service that is called. Their label `service` is its id, such as `shop/cart`. */
export const SERVICE_METRICS = {
  requests: 'quorate_service_requests_per_second',
  errors: 'quorate_service_error_ratio',
  latency: 'quorate_service_latency_seconds',
  caused: 'quorate_service_caused_error_ratio',
} as const;

/** The built-in alert that opens the incident of a service. */
export const SERVICE_ALERT = 'ServiceFailing';

/** From this share of errors on, a call counts as failing. */
export const FAILING_SHARE = 0.05;

export interface ServiceName {
  readonly id: string;
  readonly name: string;
}

/** What the incident of a service says about it. */
export interface ServiceFailure {
  /** The share of the calls to it that fail, 0–1. */
  readonly errorRatio: number;
  /** It gets only TCP connections, and no requests. */
  readonly isTcp: boolean;
  /** The services that get its errors, directly or through others. */
  readonly affected: readonly ServiceName[];
  /** The services whose errors explain its own. */
  readonly failingCallees: readonly ServiceName[];
  /** Null: none is known to be missing. */
  readonly replicas: { readonly ready: number; readonly desired: number } | null;
}
