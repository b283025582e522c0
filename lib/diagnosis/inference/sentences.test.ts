import assert from 'node:assert/strict';
import { test } from 'node:test';

import type { Lang } from '#lib/messages/lang.ts';
import messages from '#lib/messages/en.json' with { type: 'json' };
import { renderText } from '#lib/messages/render.ts';

import { CAUSE_KINDS, causeOf, isUntold } from './cause.ts';
import type { Scope } from './cause.ts';
import type { Diagnosis } from './diagnose.ts';
import { infer } from './infer.ts';
import { correctionOf, inferencesOf } from './sentences.ts';
import type { Wording } from './sentences.ts';
import { crashed, Evidence, NODES, ONE } from '../testdata/evidence.ts';

const SINCE = new Date(2026, 10, 23, 6, 6, 43).getTime();
const withHosts = (scope: Scope): Scope => ({
  ...scope,
  nodes: scope.nodes.map((node) => ({ ...node, host: `host-${node.id.slice(1)}` })),
});

const headlineOf = ({ diagnosis, ...wording }: Wording & { diagnosis: Diagnosis }) => {
  const found = inferencesOf(diagnosis, wording);
  return { news: found.flatMap(({ why }) => why), next: found[0]?.next ?? null };
};
type Headline = ReturnType<typeof headlineOf>;

const headline = (evidence: Evidence): Headline => {
  const scope = withHosts(ONE);
  const diagnosis = infer(scope, evidence.atoms).map((finding) => ({
    ...finding,
    since: SINCE,
    isConfirmed: true,
    isMissing: false,
  }));
  return headlineOf({
    diagnosis,
    scope,
    nameOf: (node) => node.replace('n', 'kv-'),
  });
};
const written = ({ news, next }: Headline, lang: Lang = 'en'): string =>
  [...news, ...(next === null ? [] : [next])].map((text) => renderText(text, lang)).join(' ');
const says = (name: string, evidence: Evidence, want: string): void => {
  test(name, () => assert.equal(written(headline(evidence)), want));
};

test('reports what broke when a leader dies, since when and why, and what to do', () => {
  const found = headline(crashed(new Evidence(), 'n4'));
  assert.equal(
    written(found),
    'kv-4 has been down since 06:06:43 (connection refused). Next: restart kv-4 on host-4, and look in the log for the reason.',
  );
  assert.equal(
    written(found, 'zh'),
    'kv-4 自 06:06:43 起宕机（连接被拒绝）。 下一步：在 host-4 上重启 kv-4，并在日志中查找故障原因。',
  );
});
says('nothing is wrong: no news and nothing to do', new Evidence(), '');
says(
  'several of a kind are one sentence',
  ['n1', 'n2', 'n3'].reduce(crashed, new Evidence()),
  'kv-1, kv-2, kv-3 have been down since 06:06:43 (connection refused). Next: restart kv-1, kv-2, kv-3, and look in the log for the reason.',
);
test('doesn’t advise a restart into the same failure', () => {
  const { next } = headline(crashed(new Evidence(), 'n4').say('oom', 'yes', ['n4']));
  assert.match(written({ news: [], next }), /^Next: free up memory for kv-4/);
});
const silent = new Evidence().mute('n3').silence(['n3']).say('peer', 'down', ['n3']);
says(
  'a silent host and a broken network look the same, and the sentence says so',
  silent,
  'kv-3 has been unreachable since 06:06:43: host-3 is probably down, or the network or a firewall is in the way. Next: check host-3 and its network.',
);
says(
  'without a word on the host the process may be to blame as well',
  new Evidence()
    .mute('n3')
    .silence(['n3'])
    .say('peer', 'down', ['n3'])
    .forget('host', 'n3')
    .forget('tcp', 'n3'),
  'kv-3 hasn’t responded since 06:06:43. The process, the host or the network may be down. Next: check the process of kv-3, then the host and the network.',
);
says(
  'a path that only the monitor lacks is no failure of the node',
  new Evidence().silence(['n2']),
  'Quorate hasn’t been able to reach kv-2 since 06:06:43, but other members can. The network or a firewall in between may be the cause. Next: check the network between Quorate and kv-2. If it works, read the log there.',
);

says(
  'when the monitor reaches everything else, the cluster itself is out of reach',
  new Evidence().mute(...NODES).silence(NODES),
  'kv-1, kv-2, kv-3, kv-4, kv-5 have been unreachable since 06:06:43: they may be down, stuck or cut off. Next: check the processes of kv-1, kv-2, kv-3, kv-4, kv-5, then the hosts and the network.',
);

test('reports nodes that failed minutes apart with their own times', () => {
  const minutes: Readonly<Record<string, number>> = { n2: 5 };
  const { news } = headlineOf({
    diagnosis: infer(ONE, ['n1', 'n2', 'n3'].reduce(crashed, new Evidence()).atoms).map((finding) => ({
      ...finding,
      since: SINCE + (minutes[finding.cause.subjects[0] ?? ''] ?? 0) * 60_000,
      isConfirmed: true,
      isMissing: false,
    })),
    scope: ONE,
    nameOf: (node) => node,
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
  const finding = infer(ONE, silent.atoms)[0];
  assert.ok(finding !== undefined);
  for (const kind of CAUSE_KINDS.filter((each) => !isUntold(each))) {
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
      scope: ONE,
      nameOf: (node) => node,
    });
    for (const text of [...shown.news, ...(shown.next === null ? [] : [shown.next])]) {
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
  'kv-1, kv-2 haven’t been able to talk to kv-3, kv-4, kv-5 since 06:06:43. Next: check the logs of kv-1, kv-2 and of the other side. The network, a password or a certificate may be the cause.',
);
