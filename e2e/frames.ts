import type { NewSnippetDto } from '#lib/embeds/api/schema.ts';

/** The options of each panel, and a selector for an element that only exists once the panel shows its data. */
export const PANELS: Readonly<Record<string, { readonly query: string; readonly shows: string }>> = {
  overview: { query: '', shows: '[data-cluster="kv"]' },
  uptime: { query: '', shows: '[data-cluster="kv"]' },
  cluster: { query: 'cluster=kv', shows: '.panel-axis' },
  topology: { query: 'cluster=kv', shows: '[data-testid="map"]' },
  suspicion: { query: 'node=kv-1&range=5m', shows: '.recharts-line path' },
  leader: { query: 'cluster=kv&range=5m', shows: '.panel-rows li' },
  alerts: { query: '', shows: '.panel-value' },
  chart: { query: 'query=quorate_node_suspicion_phi&range=5m', shows: '.recharts-line path' },
};
export const PANEL_NAMES = Object.keys(PANELS);

/**
 * Creates a snippet, as the Embed dialog does.
 * @param options panel options, as a query string
 * @returns the path of the snippet's page, with its token
 */
export const createSnippet = async (product: string, panel: string, options = ''): Promise<string> => {
  const response = await fetch(`${product}/api/embeds`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ panel, ...Object.fromEntries(new URLSearchParams(options)) }),
  });
  if (!response.ok) throw new Error(`${panel}: ${response.status} ${await response.text()}`);
  return ((await response.json()) as NewSnippetDto).path;
};

/** Creates a snippet for each panel in `PANELS`. @returns their paths by panel */
export const createSnippets = async (product: string): Promise<ReadonlyMap<string, string>> =>
  new Map(
    await Promise.all(
      Object.entries(PANELS).map(
        async ([panel, { query }]) =>
          [panel, await createSnippet(product, panel, `${query}&lang=en&refresh=5s`)] as const,
      ),
    ),
  );

/** The path from which a snippet's panel reads its data. */
export const dataOf = (path: string): string => path.replace('?', '/data?');

/** Values of the `sandbox` attribute under which an embed must work. Null: a frame without it. */
const SANDBOXES = [null, 'allow-scripts', 'allow-scripts allow-same-origin'] as const;

/**
 * The HTML of a page with a frame for each address. The frames have different sandboxes.
 * @param first index of the first frame's sandbox
 */
export const hostPage = (addresses: readonly string[], first = 0): string => {
  const frames = addresses.map((address, i) => {
    const sandbox = SANDBOXES[(first + i) % SANDBOXES.length] ?? null;
    return `<iframe src="${address.replaceAll('&', '&amp;')}" width="640" height="240" title="panel"${sandbox === null ? '' : ` sandbox="${sandbox}"`}></iframe>`;
  });
  return `<!doctype html><html lang="en"><title>Host</title><body>${frames.join('\n')}</body></html>`;
};
