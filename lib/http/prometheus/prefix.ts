const PREFIX = '/prometheus';
const PREFIXED =
  /^\/prometheus\/(?:api\/v1\/(?!status\/buildinfo(?:\?|$))|config\/v1\/rules|(?:federate|metrics|graph|query|targets|tsdb-status|-\/(?:healthy|ready|reload))(?:\?|$))/;

/**
 * Prometheus's routes are also below `/prometheus`, where clients of Mimir and Cortex look for them. Only the
 * build information differs there.
 * @param target the path and query of a request
 * @returns the same without this prefix, so that all checks of a request see the route's own path
 */
export const withoutPrefix = (target: string): string =>
  PREFIXED.test(target) ? target.slice(PREFIX.length) : target;
