import assert from 'node:assert/strict';
import { test } from 'node:test';

import { renderText } from '#lib/messages/render.ts';
import type { NodeFlag, NodeState } from '#lib/model/clusters/node.ts';

import { nodeTransition } from './node-transition.ts';
import { PLAN } from '../testdata/node.ts';
import type { Decision } from '../suspicion/verdict.ts';

const as = (
  state: NodeState,
  flags: readonly NodeFlag[] = [],
  kind: Decision['certainty']['kind'] = state === 'up' ? 'certain' : 'inferred',
): Decision => ({ state, flags, certainty: { kind, confidence: 1 } });
const MOMENT = { silentMs: 12_000, phi: 6.4321, downLimit: 6.413_6 };

const CASES: readonly (readonly [
  before: Decision,
  after: Decision,
  event: string,
  en: string,
  zh: string,
])[] = [
  [as('unknown'), as('up'), ...(['node.up info', 'kv-1 is up.', 'kv-1 运行正常。'] as const)],
  [
    as('up'),
    as('suspect'),
    ...([
      'node.suspect warning',
      'kv-1 is suspect: no heartbeat for 12 s.',
      'kv-1 可疑：已 12 秒没有心跳。',
    ] as const),
  ],
  [
    as('suspect'),
    as('down'),
    ...([
      'node.down critical',
      'kv-1 is down: no heartbeat for 12 s.',
      'kv-1 宕机：已 12 秒没有心跳。',
    ] as const),
  ],
  [
    as('up'),
    as('down', [], 'certain'),
    'node.down critical',
    'kv-1 is down: its host responds, but the process refuses connections.',
    'kv-1 宕机：主机有响应，但进程拒绝连接。',
  ],
  [
    as('down'),
    as('down', [], 'certain'),
    'node.flag info',
    'kv-1 is down: its host responds, but the process refuses connections.',
    'kv-1 宕机：主机有响应，但进程拒绝连接。',
  ],
  [
    as('down'),
    as('recovering'),
    ...(['node.recovering info', 'kv-1 is responding again.', 'kv-1 恢复响应。'] as const),
  ],
  [as('recovering'), as('up'), ...(['node.up info', 'kv-1 is up.', 'kv-1 运行正常。'] as const)],
  [
    as('suspect'),
    as('up'),
    ...(['node.cleared info', 'kv-1 is no longer suspect.', 'kv-1 不再可疑。'] as const),
  ],
  [
    as('up'),
    as('up', ['restarted']),
    ...(['node.flag info', 'kv-1: restarted.', 'kv-1 的标记：restarted。'] as const),
  ],
  [
    as('up', ['restarted']),
    as('up'),
    ...(['node.flag info', 'The flags of kv-1 were cleared.', 'kv-1 的标记已清除。'] as const),
  ],
  [
    as('suspect'),
    as('suspect', ['withheld']),
    'node.flag warning',
    'This monitor can’t reach kv-1, but its peers or observers can. The problem is between this monitor and the node.',
    '本监控无法连接 kv-1，但其他成员或观测点可以：问题出在本监控到该节点的网络。',
  ],
  [
    as('up'),
    { ...as('up', ['degraded']), conditions: [{ kind: 'errors', share: 0.5, error: '/ answered 500' }] },
    'node.flag warning',
    'kv-1 fails about 50% of its checks: / answered 500.',
    'kv-1 约 50% 的检查失败：/ answered 500。',
  ],
];

test('every change of a verdict is an event that says in both languages what changed', () => {
  for (const [before, after, event, en, zh] of CASES) {
    const draft = nodeTransition(PLAN, before, after, MOMENT) ?? assert.fail(event);
    const texts = (['en', 'zh'] as const).map((lang) =>
      renderText(draft.title, lang).replaceAll('\u00a0', ' '),
    );
    assert.deepEqual([`${draft.kind} ${draft.severity}`, ...texts], [event, en, zh]);
    const { state, flags, certainty, conditions = [], phi, downLimit } = draft.detail;
    assert.deepEqual({ state, flags, certainty, conditions }, { conditions: [], ...after });
    assert.deepEqual([phi, downLimit], [6.43, 6.41]);
  }
});

test('a verdict that only changes its confidence is no event', () => {
  const surer = { ...as('suspect'), certainty: { kind: 'inferred' as const, confidence: 0.5 } };
  assert.equal(nodeTransition(PLAN, as('suspect'), surer, MOMENT), null);
});
