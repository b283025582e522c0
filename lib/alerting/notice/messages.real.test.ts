import assert from 'node:assert/strict';
import { test } from 'node:test';

import { z } from 'zod';

import { noEtcd, startEtcd } from '#bench/harness/etcd.ts';
import { startProduct } from '#bench/harness/product.ts';
import { eventually } from '#bench/harness/wait.ts';

import { startDestinations } from '../receivers/testdata/destinations.ts';

const post = z.object({
  attachments: z.tuple([z.object({ title: z.string(), text: z.string(), title_link: z.string() })]),
});

test(
  'a dead follower, a lost quorum and their ends are one message each, in both languages',
  { skip: noEtcd ?? false },
  async (t) => {
    const [etcd, chat] = await Promise.all([startEtcd(), startDestinations()]);
    t.after(() => Promise.all([etcd.stop(), chat.stop()]));
    const clusters = [{ name: 'billing', system: 'etcd', seeds: etcd.members.map(({ address }) => address) }];
    const product = await startProduct({ config: JSON.stringify({ clusters }), env: { TZ: 'UTC' } });
    t.after(() => product.stop());
    for (const language of ['en', 'zh']) {
      const asInForm = { name: language, kind: 'slack', byIncident: true, groupWaitMs: 5000 };
      await product.change('POST /api/receivers', {
        ...asInForm,
        api_url: `${chat.http}/${language}`,
        language,
      });
    }
    const postsIn = (language: string) =>
      chat.requests
        .filter(({ line }) => line.endsWith(language))
        .map(({ body }) => post.parse(JSON.parse(body)).attachments[0]);
    const message = async (count: number): Promise<string> => {
      const { title, text } = await eventually(
        `${count} messages`,
        () => postsIn('zh')[count - 1] && postsIn('en')[count - 1],
      );
      return `${title}\n${text}`;
    };
    const state = () => product.get<{ verdict: { level: string } }>('/api/clusters/billing');
    await eventually('it is healthy', async () => (await state()).verdict.level === 'healthy');
    const { leader } = (await etcd.statement(etcd.members[0] ?? assert.fail())) ?? assert.fail();
    const [first = '', second = ''] = etcd.members.map(({ name }) => name).filter((name) => name !== leader);

    etcd.kill(first);
    assert.match(
      await message(1),
      /^🟠 Warning: billing works, but can’t lose another member\n2 of 3 voters are up/,
    );
    etcd.kill(second);
    assert.match(
      await message(2),
      /^🔴 Critical: billing can’t accept writes \(quorum lost\)\n1 of 3 voters is up, and 2 are needed\.\nCause: .* UTC.*\nNext: .*\n<[^\n]*$/,
    );
    await eventually('NoLeader fires', async () =>
      JSON.stringify(await product.get('/api/alerts?state=firing')).includes('NoLeader'),
    );
    etcd.restart(second);
    assert.match(await message(3), /^✅ billing accepts writes again after [\d.]+ s\n🟠 Warning: /);
    etcd.restart(first);
    assert.match(
      await message(4),
      /^✅ n\d is up again after 1 min.*\nAll 3 members are up, and n\d leads\./,
    );
    assert.ok(postsIn('en').every(({ title_link: link }) => link === `${product.url}/incidents/1`));
    assert.deepEqual(
      postsIn('zh').map(({ title }) => title.replace(/n\d|，故障持续.*/g, '')),
      [
        '🟠 警告：billing 仍可用，但不能再有成员故障',
        '🔴 严重：billing 无法写入（失去多数派）',
        '✅ billing 已恢复写入',
        '✅  已恢复',
      ],
    );
  },
);
