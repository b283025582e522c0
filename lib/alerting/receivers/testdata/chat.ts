import { json } from 'node:stream/consumers';
import type { TestContext } from 'node:test';

import { z } from 'zod';

import { serve } from '#lib/engine/testdata/servers.ts';

const BodySchema = z.looseObject({ thread: z.object({ name: z.string() }).optional() });
type Body = z.infer<typeof BodySchema>;
type Answer = readonly [status: number, body?: object];

/**
 * Starts a server that keeps posts as Telegram, Discord, Slack, Google Chat and ntfy do, each under its own path.
 * @returns `posts` has every version of each post, by its id
 */
export const startChat = async (t: TestContext) => {
  const posts = new Map<string, Body[]>();
  const state = { lastId: 0, isDown: false, refused: 0 };
  const create = (body: Body): string => {
    state.lastId += 1;
    posts.set(String(state.lastId), [body]);
    return String(state.lastId);
  };
  const update = (id: unknown, body: Body): boolean => posts.get(String(id))?.push(body) !== undefined;

  const answer = (method: string, { pathname, searchParams }: URL, body: Body): Answer => {
    if (/"url":"http:\/\/localhost/.test(JSON.stringify(body))) return [400]; // a button that leads nowhere
    switch (`${method} ${pathname.replace(/\d+$/, 'ID')}`) {
      case 'POST /bot1:A/sendMessage':
        return [200, { ok: true, result: { message_id: Number(create(body)), text: body.text } }];
      case 'POST /bot1:A/editMessageText':
        return update(body.message_id, body) ? [200, { ok: true }] : [400, { ok: false }];
      case 'POST /discord': {
        const id = create(body);
        return searchParams.get('wait') === 'true' ? [200, { id, ...body }] : [204];
      }
      case 'PATCH /discord/messages/ID':
        return [searchParams.has('thread_id') && update(pathname.split('/').at(-1), body) ? 200 : 404, {}];
      case 'POST /api/chat.postMessage':
        return [200, { ok: true, channel: 'C1', ts: create(body) }];
      case 'POST /api/chat.update':
        return [200, { ok: body.channel === 'C1' && update(body.ts, body) }];
      case 'POST /google': {
        const id = body.thread?.name.split('/').at(-1);
        const isReply = searchParams.has('messageReplyOption') && update(id, body);
        return [200, { thread: { name: `spaces/S/threads/${isReply ? id : create(body)}` } }];
      }
      case 'POST /ntfy/':
        return [200, { id: update(body.sequence_id, body) ? 'other' : create(body) }];
      default:
        return [404];
    }
  };
  const server = await serve((request, response) => {
    void json(request).then((body) => {
      const url = new URL(request.url ?? '', 'http://chat');
      const [status, result] = state.isDown ? [503] : answer(request.method ?? '', url, BodySchema.parse(body));
      if (status >= 400) state.refused += 1;
      // Telegram and Discord escape all characters outside ASCII.
      const escaped = JSON.stringify(result)?.replace(
        /[^\p{ASCII}]/gu,
        (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`,
      );
      response.writeHead(status).end(escaped);
    });
  });
  t.after(server.stop);
  const url = `http://${server.address}`;
  return {
    posts,
    state,
    /** How many versions each post has. */
    versions: (): number[] => Array.from(posts.values(), (versions) => versions.length),
    /** The settings of a receiver of each type that posts here. */
    settings: {
      telegram: { api_url: url, bot_token: '1:A', chat_id: '1' },
      discord: { webhook_url: `${url}/discord?thread_id=9` },
      slack: { api_url: `${url}/api/chat.postMessage`, channel: '#ops' },
      googlechat: { webhook_url: `${url}/google?key=k` },
      ntfy: { url: `${url}/ntfy/ops` },
    },
  };
};
