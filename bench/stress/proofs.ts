import { inBrowser, script } from '../proof.ts';
import type { Proofs } from '../proof.ts';

/** Each overloads, attacks or kills Quorate itself. */
export const STRESS: Proofs = {
  abuse: {
    run: script('stress/abuse/main.ts'),
    does: 'hostile requests, blocked addresses and misbehaving targets',
    needs: 'network namespaces',
    takes: '[REQUESTS [SEED]]',
    defaults: ['50000'],
  },
  access: {
    run: script('stress/access.ts'),
    does: 'every route and page for every kind of sender',
    isMarkdown: true,
  },
  acknowledged: {
    run: script('stress/acknowledged.ts'),
    does: 'no acknowledged sample is lost by a kill',
    takes: '[KILLS]',
  },
  durability: {
    ...inBrowser('durability', { QUORATE_KILLS: '20' }),
    does: 'the browser test of kills, with twenty of them',
    needs: 'Chromium',
  },
  failover: {
    run: script('stress/failover/main.ts'),
    does: 'what a receiver gets while pairs of replicas break',
    needs: 'root, PostgreSQL, two idle cores',
    takes: '[FAULTS [WORLDS [SEED]]] [--only NAME]',
  },
  'first-minute': {
    run: script('stress/first-minute.ts'),
    does: 'no false headline or alert on a busy machine',
    needs: 'Chromium',
    takes: '[--starts N] [--busy N] [--seconds N]',
  },
  install: {
    ...inBrowser('package', { QUORATE_GIT_INSTALL: '1' }),
    does: 'the last commit installs from a tarball and from a git URL',
    needs: 'etcd, Chromium',
  },
  names: {
    run: script('stress/names.ts'),
    does: 'probes and messages go on while DNS drops queries',
    needs: 'root',
    takes: '[CHECKOUT]',
  },
  notifications: {
    run: script('stress/notifications.ts', '--built'),
    does: 'messages that are lost or repeated by a kill',
    takes: '[KILLS]',
    isMarkdown: true,
  },
  'open-files': {
    run: script('stress/open-files.ts'),
    does: 'more targets than Quorate may have open files',
  },
  pushes: {
    run: script('stress/pushes.ts'),
    does: 'the largest pushes at once, with 1 GiB of memory',
    needs: 'the right to create a cgroup',
    takes: '[PATTERN of their kinds]',
    isMarkdown: true,
  },
  stalls: {
    ...inBrowser('stalls', { QUORATE_STALLS: '3' }),
    does: 'the browser test of stalls, three times',
    needs: 'Chromium',
  },
};
