import { ReceiversSchema } from '#lib/alerting/receivers/api/schema.ts';
import { set } from '#lib/http/former-fields.ts';
import type { Route } from '#lib/http/route.ts';

/** The former path of each operation. */
const PATHS: ReadonlyMap<string, string> = new Map([
  ['/api/receivers', '/api/channels'],
  ['/api/receivers/test', '/api/channels/test'],
  ['/api/receivers/{receiver}', '/api/channels/{channel}'],
  ['/api/receivers/{receiver}/test', '/api/channels/{channel}/test'],
  ['/api/targets/probe', '/api/targets/look'],
]);

const listingChannels = (route: Route): Route => ({
  ...route,
  answer: ReceiversSchema.extend({ channels: ReceiversSchema.shape.receivers }),
  run: async (request, params) => {
    const response = await route.run(request, params);
    response.headers.delete('content-length');
    return Response.json(set('channels', 'receivers')(await response.json()), response);
  },
});

/** The routes, and copies at their former paths with the same access rules and handlers. */
export const withFormerRoutes = (routes: readonly Route[]): Route[] =>
  routes.flatMap((route) => {
    const path = PATHS.get(route.path);
    if (path === undefined) return route;
    const former: Route = {
      ...route,
      path,
      successor: route.path,
      run: (request, { channel }) => route.run(request, channel === undefined ? {} : { receiver: channel }),
    };
    return [route, route.answer === ReceiversSchema ? listingChannels(former) : former];
  });
