import { mkdir } from 'node:fs/promises';
import path from 'node:path';

import { chromium } from '@playwright/test';

import type { AlertsDto } from '#lib/alerting/api/schema.ts';
import type { FaultRequest } from '#lib/status/demo-schema.ts';
import type { ClusterDto, ClustersDto, StatusDto } from '#lib/status/schema.ts';

import { eventually, startProduct } from '../e2e/product.ts';

/**
 * Injects faults into the sample cluster, measures in a browser how long the headline takes to name the cause, and
 * takes a screenshot of each.
 */
const out = path.resolve(process.argv[2] ?? 'docs/screenshots/faults');
const wanted = process.argv.slice(3);
const WITHIN_MS = 60_000;
const HELD_MS = 20_000;
/** After a longer time, everything that was shown meanwhile is printed. */
const SOON_MS = 15_000;

interface Members {
  readonly leader: string;
  /** The first two followers, in member order. */
  readonly a: string;
  readonly b: string;
}
interface Case {
  readonly name: string;
  readonly inject: (members: Members) => readonly FaultRequest[];
  /** Matches a headline, or the banner above it, that names the cause and the nodes. */
  readonly says: (members: Members) => RegExp;
}

const nodes = [...[1, 2, 3, 4, 5].map((i) => `kv-${i}`), 'px-1', 'px-2', 'px-3', 'web-1', 'web-2'];
const CASES: readonly Case[] = [
  {
    name: 'leader-killed',
    inject: ({ leader }) => [{ kind: 'kill', node: leader }],
    says: ({ leader }) => new RegExp(`${leader} has been down since .*connection refused`),
  },
  {
    name: 'follower-restarted',
    inject: ({ a }) => [{ kind: 'restart', node: a }],
    // The leader of before may have restarted in the same minute.
    says: ({ a }) => new RegExp(`${a}(, kv-\\d)* restarted`),
  },
  {
    name: 'follower-frozen',
    inject: ({ a }) => [{ kind: 'stop', node: a }],
    says: ({ a }) => new RegExp(`${a} has been frozen since`),
  },
  {
    name: 'one-way-cut',
    inject: ({ a, b }) => [{ kind: 'partition', node: a, peer: b, direction: 'to' }],
    says: ({ a, b }) => new RegExp(`Messages from ${a} haven’t reached ${b}`),
  },
  {
    name: 'link-cut',
    inject: ({ a, b }) => [{ kind: 'partition', node: a, peer: b, direction: 'both' }],
    says: ({ a, b }) => new RegExp(`(?=.*${a})(?=.*${b}).*(Network split since|been able to talk to)`),
  },
  {
    name: 'member-cut-off',
    inject: ({ a }) => [{ kind: 'partition', node: a }],
    says: ({ a }) =>
      new RegExp(`Network split since .*${a}|${a} (has been cut off|hasn’t been able to talk to)`),
  },
  {
    name: 'monitor-cut-from-one',
    inject: ({ a }) => [{ kind: 'partition', node: a, peer: 'monitor', direction: 'both' }],
    says: ({ a }) =>
      new RegExp(
        `reach ${a}.* other members (?:or observers )?can|reach ${a}, but its peers or observers can`,
      ),
  },
  {
    name: 'monitor-cut-from-all',
    inject: () => nodes.map((node) => ({ kind: 'partition', node, peer: 'monitor', direction: 'both' })),
    says: () => /Quorate has had no network connection since/,
  },
  {
    name: 'follower-slow',
    inject: ({ a }) => [{ kind: 'slow', node: a, value: 400 }],
    says: ({ a }) => new RegExp(`${a} has been slow since`),
  },
  {
    name: 'requests-dropped',
    inject: ({ a }) => [{ kind: 'drop', node: a, value: 50 }],
    says: ({ a }) => new RegExp(`${a} has been (slow|returning errors)|network .*${a}|reach ${a}`),
  },
  {
    name: 'clock-wrong',
    inject: ({ a }) => [{ kind: 'skew', node: a, value: 5000 }],
    says: ({ a }) => new RegExp(`clock on ${a} has been wrong since`),
  },
  {
    name: 'disk-full',
    inject: ({ a }) => [{ kind: 'disk-full', node: a }],
    says: ({ a }) => new RegExp(`${a} has been out of disk space since`),
  },
  {
    name: 'quorum-lost',
    inject: ({ leader, a, b }) => [leader, a, b].map((node) => ({ kind: 'kill', node })),
    says: ({ a, b }) => new RegExp(`(?=.*${a})(?=.*${b}).*kv has lost quorum.*have been down since`, 's'),
  },
];

const product = await startProduct({ demo: true });
const browser = await chromium.launch({
  executablePath: process.env.PLAYWRIGHT_CHROMIUM_PATH ?? '/usr/bin/chromium',
});
/** Removes the Unicode isolates around names, so that patterns match. */
const plain = (text: string): string => text.replace(/[\u2066-\u2069]/g, '');
const clusters = async () => (await product.get<ClustersDto>('/api/clusters')).clusters;
let failed = 0;
try {
  await mkdir(out, { recursive: true });
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
  for (const { name, inject, says } of CASES) {
    if (wanted.length > 0 && !wanted.includes(name)) continue;
    const kv = await eventually(
      'everything is healthy',
      async () => {
        if ((await clusters()).some(({ verdict }) => verdict.level !== 'healthy')) return null;
        const cluster = await product.get<ClusterDto>('/api/clusters/kv');
        return cluster.leader?.state === 'one' ? cluster : null;
      },
      120_000,
    );
    const leader = kv.leader?.node ?? '';
    const [a = '', b = ''] = kv.members.map(({ node }) => node).filter((node) => node !== leader);
    const members = { leader, a, b };
    await page.goto(product.url);
    const headline = page.getByTestId('verdict');
    await headline.filter({ hasText: 'healthy' }).waitFor();
    const news = headline.or(page.getByTestId('lede')).or(page.getByTestId('monitor-isolated'));
    const said: string[] = [];
    const began = performance.now();
    for (const fault of inject(members)) {
      const response = await fetch(`${product.url}/api/demo/faults`, {
        method: 'POST',
        headers: { 'content-type': 'application/json' },
        body: JSON.stringify(fault),
      });
      if (!response.ok) throw new Error(await response.text());
    }
    const expected = says(members);
    const shownMs = await eventually(
      `${name}: ${expected.source}`,
      async () => {
        const text = plain((await news.allInnerTexts()).join(' '));
        if (said.at(-1) !== text) said.push(text);
        return expected.test(text) ? performance.now() - began : null;
      },
      WITHIN_MS,
    ).catch(() => null);
    await page.screenshot({ path: path.join(out, `${name}.png`) });
    if (name === 'monitor-cut-from-all') {
      const until = performance.now() + HELD_MS;
      while (performance.now() < until) {
        const lost = (await clusters()).filter(({ verdict }) => verdict.level === 'lost');
        const { alerts } = await product.get<AlertsDto>('/api/alerts?state=firing');
        const wrong = alerts.filter(
          (alert) => alert.severity === 'critical' && alert.rule !== 'MonitorIsolated',
        );
        for (const line of [
          ...lost.map((cluster) => `${cluster.name} is called lost`),
          ...wrong.map(({ rule }) => `${rule} fires`),
        ]) {
          console.log(`  FALSE: ${line}`);
          failed += 1;
        }
        await new Promise((resolve) => setTimeout(resolve, 1000));
      }
    }
    console.log(`${name.padEnd(22)} ${shownMs === null ? 'NOT SAID' : `${(shownMs / 1000).toFixed(1)} s`}`);
    if (shownMs === null) {
      failed += 1;
      const { monitor } = await product.get<StatusDto>('/api/status');
      for (const { text } of monitor.reasons) console.log(`  The monitor itself: ${text}`);
    }
    for (const text of shownMs === null || shownMs > SOON_MS ? said : said.slice(-1))
      console.log(`  ${text.replaceAll('\n', ' ')}`);
    await fetch(`${product.url}/api/demo/faults`, { method: 'DELETE' });
  }
  process.exitCode = failed === 0 ? 0 : 1;
} finally {
  await browser.close();
  await product.stop();
}
