const HANDLER = /^\/+(?:api|config|prometheus|-|metrics|federate|version|v1|otlp|zipkin|loki|mcp)(?:\/|$)/;

/** The path as the router matches it. Percent-encoded characters reach the same handler. */
export const routedPath = (url: string): string => {
  const { pathname } = new URL(url);
  try {
    return decodeURIComponent(pathname);
  } catch {
    return pathname;
  }
};

/** Whether a `routedPath` belongs to the API, which other sites may not even link to. */
export const isHandlerPath = (path: string): boolean => HANDLER.test(path);
