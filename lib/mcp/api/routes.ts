import 'server-only';

import { respond } from '#lib/http/route.ts';
import type { Route } from '#lib/http/route.ts';

export const mcpRoute: Route = {
  method: 'post',
  path: '/mcp',
  summary: 'Tools for assistants that only read, by the Model Context Protocol',
  access: 'read',
  // It reads nothing itself. The routes that its tools ask decide what the sender gets.
  isByCluster: true,
  answer: 'application/json',
  run: (request, _params, dispatch) =>
    respond(async () => {
      if (dispatch === undefined) throw new Error('only the router can run this route');
      // Most installations never need the SDK, so it loads with the first request.
      const { serve } = await import('../server.ts');
      return serve(request, dispatch);
    }),
};
