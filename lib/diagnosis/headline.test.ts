import assert from 'node:assert/strict';
import { test } from 'node:test';

import type { Lang } from '#lib/messages/lang.ts';
import messages from '#lib/messages/en.json' with { type: 'json' };
import { renderText } from '#lib/messages/render.ts';

import { CAUSE_KINDS, causeOf } from './cause.ts';
import type { Scope } from './cause.ts';
import { explain } from './explain.ts';
import { correctionOf, headlineOf } from './headline.ts';
import type { Headline } from './headline.ts';
import { impactsOf, unreachableOf } from './impacts.ts';
import type { ImpactInput } from './impacts.ts';
import { crashed, Evidence, NODES, ONE, scopeWith } from './testdata/evidence.ts';

const SINCE = new Date(2026, 10, 23, 6, 6, 43).getTime();
const works = (margin: number, leader = 'n5', since = SINCE + 1000): ImpactInput['cluster'] => ({
  level: 'degraded',
  leader: { state: 'one', node: leader, term: null, since, claims: [] },
  quorum: {
    voters: 5,
    quorumSize: 3,
    rule: 'majority',
    alive: { optimistic: 3 + margin, pessimistic: 3 + margin },
    margin: { optimistic: margin, pessimistic: margin },
    zones: [],
  },
});
const withHosts = (scope: Scope): Scope => ({
  ...scope,
  nodes: scope.nodes.map((node) => ({ ...node, host: `host-${node.id.slice(1)}` })),
});

const headline = (evidence: Evidence, cluster: ImpactInput['cluster'], scope = withHosts(ONE)): Headline => {
  const diagnosis = explain(scope, evidence.atoms).map((finding) => ({
    ...finding,
    since: SINCE,
    isConfirmed: true,
    isMissing: false,
  }));
  return headlineOf({
    diagnosis,
    scope,
    cluster: 'kv',
    impacts: impactsOf({
      cluster,
      since: SINCE,
      isCommitStalled: false,
      lagging: [],
      unreachable: unreachableOf(diagnosis, scope),
    }),
    nameOf: (node) => node.replace('n', 'kv-'),
    wasHealthy: true,
  });
};
const written = ({ news, impact, next }: Headline, lang: Lang = 'en'): string =>
  [...news, ...impact, ...(next === null ? [] : [next])].map((text) => renderText(text, lang)).join(' ');
const says = (
  name: string,
  evidence: Evidence,
  want: string,
  cluster = works(1, 'n1', 0),
  scope = withHosts(ONE),
): void => {
  test(name, () => assert.equal(written(headline(evidence, cluster, scope)), want));
};

test('reports what broke when a leader dies, since when and why, what it means and what to do', () => {
  const found = headline(crashed(new Evidence(), 'n4'), works(1));
  assert.equal(
    written(found),
    'kv-4 has been down since 06:06:43 (connection refused). kv elected kv-5 and still works; it can tolerate 1 more failure. Next: restart kv-4 on host-4.',
  );
  assert.equal(
    written(found, 'zh'),
    'kv-4 自 06:06:43 起宕机（连接被拒绝）。 kv 已选举 kv-5 为领导者，仍可用，还可容忍 1 个成员故障。 下一步：在 host-4 上重启 kv-4。',
  );
});
says(
  'nothing is wrong: no news and nothing to do',
  new Evidence(),
  'kv still works; it can tolerate 2 more failures.',
  works(2, 'n1', 0),
);
says(
  'several of a kind are one sentence, and a lost quorum counts who is missing',
  ['n1', 'n2', 'n3'].reduce(crashed, new Evidence()),
  'kv-1, kv-2, kv-3 have been down since 06:06:43 (connection refused). kv has lost quorum and can’t accept writes until 1 more voter is back. Next: restart kv-1, kv-2, kv-3.',
  works(-1),
);
const silent = new Evidence().mute('n3').silence(['n3']).say('peer', 'down', ['n3']);
says(
  'a silent host and a broken network look the same, and the sentence says so',
  silent,
  'kv-3 has been unreachable since 06:06:43: host-3 or its network is down. kv still works; it can tolerate 1 more failure. Next: check host-3 and its network.',
);
says(
  'without a word on the host the process may be to blame as well',
  new Evidence()
    .mute('n3')
    .silence(['n3'])
    .say('peer', 'down', ['n3'])
    .forget('host', 'n3')
    .forget('tcp', 'n3'),
  'kv-3 hasn’t responded since 06:06:43. The process, the host or the network may be down. kv still works; it can tolerate 1 more failure. Next: check host-3 and its network.',
);
says(
  'a monitor without network says nothing of others',
  new Evidence()
    .mute(...NODES)
    .silence(NODES)
    .say('canary', 'failed', ['M']),
  'Quorate has been without a network connection since 06:06:43. Last known: all healthy. Next: check the network on the machine that runs Quorate.',
  works(-5),
);
says(
  'a path that only the monitor lacks is no failure of the node',
  new Evidence().silence(['n2']),
  'Quorate hasn’t been able to reach kv-2 since 06:06:43, but other members can. The network or a firewall in between may be the cause. kv still works; it can tolerate 2 more failures. Next: check the network between Quorate and kv-2.',
  works(2, 'n1', 0),
  withHosts(scopeWith({ id: 'M', zone: null })),
);

says(
  'when the monitor reaches everything else, the cluster itself is out of reach, and nobody knows whether it works',
  new Evidence().mute(...NODES).silence(NODES),
  'kv-1, kv-2, kv-3, kv-4, kv-5 have been unreachable since 06:06:43: they are down or cut off. It isn’t known whether kv still works: 5 of its 5 voters can’t be reached. Next: check the hosts of kv-1, kv-2, kv-3, kv-4, kv-5 and the network.',
  works(-3),
);

test('reports nodes that failed minutes apart with their own times', () => {
  const minutes: Readonly<Record<string, number>> = { n2: 5 };
  const { news } = headlineOf({
    diagnosis: explain(ONE, ['n1', 'n2', 'n3'].reduce(crashed, new Evidence()).atoms).map((finding) => ({
      ...finding,
      since: SINCE + (minutes[finding.cause.subjects[0] ?? ''] ?? 0) * 60_000,
      isConfirmed: true,
      isMissing: false,
    })),
    scope: ONE,
    cluster: 'kv',
    impacts: [],
    nameOf: (node) => node,
    wasHealthy: true,
  });
  assert.deepEqual(
    news.map((text) => renderText(text, 'en')),
    [
      'n1, n3 have been down since 06:06:43 (connection refused).',
      'n2 has been down since 06:11:43 (connection refused).',
    ],
  );
});

test('has a message and a next step for every cause, and a correction for those that a recovery can reveal', () => {
  const finding = explain(ONE, silent.atoms)[0];
  assert.ok(finding !== undefined);
  for (const kind of CAUSE_KINDS) {
    const shown = headlineOf({
      diagnosis: [
        {
          ...finding,
          cause: causeOf(kind, ['n1'], ['n2'], 'x'),
          alike: [],
          since: SINCE,
          isConfirmed: true,
          isMissing: false,
        },
      ],
      cluster: 'kv',
      impacts: [],
      scope: ONE,
      nameOf: (node) => node,
      wasHealthy: true,
    });
    for (const text of [...shown.news, ...shown.impact, ...(shown.next === null ? [] : [shown.next])]) {
      assert.ok(text.code in messages, text.code);
      assert.doesNotMatch(renderText(text, 'en'), /[{}?]/, text.code);
    }
    assert.ok(shown.news.length > 0 && shown.next !== null, kind);
  }
  for (const kind of ['process-gone', 'host-gone', 'cut-off', 'frozen', 'crash-loop'] as const) {
    const corrected = causeOf(kind, ['n1']);
    const text = correctionOf(
      { cause: causeOf('cut-off', ['n1']), from: 0, to: 1, corrected },
      (node) => node,
    );
    assert.ok(text !== null && text.code in messages, kind);
  }
});

says(
  'members that don’t hear each other are no proof of a network fault',
  new Evidence()
    .say('peer', 'down', ['n1', 'n2'], ['n3', 'n4', 'n5'])
    .say('peer', 'down', ['n3', 'n4', 'n5'], ['n1', 'n2']),
  'kv-1, kv-2 haven’t been able to talk to kv-3, kv-4, kv-5 since 06:06:43. kv still works; it can tolerate 1 more failure. Next: check the logs of kv-1, kv-2 and of the other side. The network, a password or a certificate may be the cause.',
);
