import { script } from '../proof.ts';
import type { Proofs } from '../proof.ts';

/** Each measures time, CPU or memory, so it needs two idle cores. */
export const SPEED: Proofs = {
  alerts: {
    run: script('speed/alerts.ts'),
    does: 'the first page of very many active alerts',
    needs: 'Chromium',
    isMarkdown: true,
  },
  calls: {
    run: script('speed/calls/main.ts'),
    does: 'each page, route, command and tool, with more clusters and with more history',
    needs: 'Chromium',
    takes: '[PATTERN] [--sizes CLUSTERSxDAYS,…] [--broken N] [--rounds N] [--verbose]',
    isMarkdown: true,
  },
  clusters: {
    run: script('speed/clusters/main.ts'),
    does: 'the cost of many clusters, while calm and when all fail',
    needs: 'etcd, for that part',
    takes: 'raft|etcd|zone|writes [--clusters N] [--seconds N] [--fault killed|frozen] [--against CHECKOUT]',
  },
  'full-disk': {
    run: script('speed/full-disk.ts'),
    does: 'the time to a page while Quorate’s own disk is full',
    needs: 'root, etcd',
  },
  groups: {
    run: script('speed/groups.ts'),
    does: 'the cost of 10,000 partitions or queues',
    takes: '[SECONDS]',
    isUnbuilt: true,
  },
  'heavy-queries': {
    run: script('speed/heavy-queries/main.ts'),
    does: 'the Overview beside thirty clients with heavy queries',
    takes: '[SECONDS]',
    isMarkdown: true,
  },
  'large-start': {
    run: script('speed/large-start/main.ts'),
    does: 'the longest pause of each thread during a start with 10,000 nodes',
    isMarkdown: true,
  },
  logs: {
    run: script('speed/logs/main.ts'),
    does: 'storing and finding log lines',
    takes: '[LINES] [SEEDS]',
    isUnbuilt: true,
    isMarkdown: true,
  },
  'outage-pages': {
    run: script('speed/outage-pages.ts'),
    does: 'how pages load while a zone is down',
    needs: 'Chromium',
    isMarkdown: true,
  },
  'page-cost': {
    run: script('speed/page-cost.ts'),
    does: 'what the Overview costs a browser',
    needs: 'Chromium',
    takes: '[SECONDS]',
    isMarkdown: true,
  },
  sites: {
    run: script('speed/sites/main.ts'),
    does: 'many sites and their hub, also across a cut link',
    needs: 'root, openssl',
    takes: '[cut [SECONDS] | size]',
  },
  small: {
    run: script('speed/small.ts'),
    does: 'the memory for 60 checks and an open page, by thread',
    needs: 'Chromium',
    takes: '[--seconds N] [--against CHECKOUT]',
  },
  timeline: {
    run: script('speed/timeline.ts'),
    does: 'the Overview’s timeline after 5,000 replaced pods',
    takes: '[CHECKOUT]',
    isMarkdown: true,
  },
  traces: {
    run: script('speed/traces/main.ts'),
    does: 'receiving, storing, finding and showing spans',
    needs: 'Chromium',
    takes: '[PART…] [--millions N] [--seconds N]',
    isMarkdown: true,
  },
  viewers: { run: script('speed/viewers/main.ts'), does: 'the cost of 10,000 open panels', isMarkdown: true },
  year: {
    run: script('speed/year/main.ts'),
    does: 'the same requests after a day and after a year',
    takes: '[FOLDER to keep the data in]',
    isMarkdown: true,
  },
};
