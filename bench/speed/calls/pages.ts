import { globSync } from 'node:fs';
import path from 'node:path';

import type { Page } from '@playwright/test';

import { EMBED_PANELS } from '#lib/embeds/api/schema.ts';
import type { NewSnippetDto } from '#lib/embeds/api/schema.ts';
import { ROOT } from '#lib/runtime/installation.ts';

import { filled } from './call.ts';
import type { Call } from './call.ts';
import type { Installation } from './installation.ts';

const PATIENCE_MS = 30_000;

/** The paths of all pages, with parameters as routes write them. */
const PATHS = globSync('**/page.tsx', { cwd: path.join(ROOT, 'app') })
  .map((file) =>
    `/${file}`
      .replaceAll(/\/\(\w+\)|\/\[\[.*\]\]|\/page\.tsx/g, '')
      .replaceAll(/\[(?:\.{3})?(\w+)\]/g, '{$1}'),
  )
  .map((each) => each || '/')
  .sort();

/**
 * Runs in the page before its scripts. The page is complete when it takes input, has its live data, shows no
 * placeholder, waits for no response, and has drawn all that.
 */
const watchLoading = (): void => {
  let waiting = 0;
  const send = globalThis.fetch;
  globalThis.fetch = async (input, init) => {
    // Next.js fetches ahead what links lead to.
    if (String(input).includes('_rsc=')) return send(input, init);
    waiting += 1;
    try {
      const response = await send(input, init);
      if (response.headers.get('content-type')?.includes('json') === true) await response.clone().blob();
      return response;
    } finally {
      waiting -= 1;
    }
  };
  const has = (selector: string): boolean => document.querySelector(selector) !== null;
  const isComplete = (): boolean =>
    document.readyState === 'complete' &&
    waiting === 0 &&
    !has('.skeleton, [data-pending]') &&
    (!has('.frame') || has('body[data-alive] [data-testid=snapshot-age]'));
  const drawn = (): Promise<void> =>
    new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
  const loaded = async (): Promise<number> => {
    for (let frames = 0; frames < 2; frames = isComplete() ? frames + 1 : 0) await drawn();
    return performance.now();
  };
  Reflect.set(globalThis, 'loaded', loaded());
};

/**
 * A call of each page, of each tab that a page links to, and of each panel. Each loads it anew, in a browser that has
 * the scripts in its cache. The size of a page is its text.
 */
export async function* pageCalls(
  { product, subjects }: Installation,
  page: Page,
  dashboard: string | undefined,
): AsyncGenerator<Call> {
  await page.addInitScript(watchLoading);
  const tabs = new Set<string>();
  const callOf = (name: string, address: () => string | Promise<string>): Call => ({
    name: `page ${name}`,
    run: async () => {
      const url = product.url + (await address());
      const status = (await page.goto(url, { waitUntil: 'commit' }))?.status();
      if (status !== 200 && !name.includes('{missing}')) throw new Error(`status ${status}`);
      const ms = await page.evaluate(
        (patienceMs) =>
          Promise.race([
            Reflect.get(globalThis, 'loaded') as Promise<number>, // set by `watchLoading`
            new Promise<null>((resolve) => setTimeout(resolve, patienceMs, null)),
          ]),
        PATIENCE_MS,
      );
      if (ms === null) throw new Error(`not complete after ${PATIENCE_MS / 1000} s`);
      const { size, links } = await page.evaluate(() => ({
        size: document.body.innerText.length,
        links: Array.from(
          document.querySelectorAll<HTMLAnchorElement>('main nav a[href*="tab="]:not([aria-current])'),
          ({ search }) => new URLSearchParams(search).get('tab') ?? '',
        ),
      }));
      await page.goto('about:blank'); // ends the live stream
      // A check's page has the tabs of a node's page.
      if (!/\?|\{check\}/.test(name)) for (const tab of links) tabs.add(tab);
      return { ms, size };
    },
  });

  const values: Readonly<Record<string, string | undefined>> = {
    ...subjects,
    dashboard,
    check: 'x',
    missing: 'nothing',
  };
  for (const each of PATHS.filter((own) => !own.includes('{panel}'))) {
    const address = (): string => filled(each, (name) => values[name]);
    yield callOf(each, address);
    for (const tab of tabs) yield callOf(`${each}?tab=${tab}`, () => `${address()}?tab=${tab}`);
    tabs.clear();
  }
  for (const panel of EMBED_PANELS) {
    const about = {
      chart: { query: `quorate_cluster_quorum_margin{cluster="${subjects.cluster}"}` },
      dashboard: { dashboard },
    }[String(panel)];
    const create = (more: object) => product.change<NewSnippetDto>('POST /api/embeds', { panel, ...more });
    let snippet: NewSnippetDto | undefined;
    yield callOf(`/embed/${panel}`, async () => {
      snippet ??= await create(about ?? {}).catch(() => create({ cluster: subjects.cluster }));
      return snippet.path;
    });
  }
}
