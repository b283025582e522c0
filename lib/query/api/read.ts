import 'server-only';

import { compress } from 'snappy';

import { problemOf, retryHeaders } from '#lib/http/problem.ts';
import { bytesOf } from '#lib/http/request.ts';
import { route } from '#lib/http/route.ts';
import { messageOf } from '#lib/model/message-of.ts';
import { valuesInProtobuf } from '#lib/runtime/count-values.ts';
import { withUnpacked } from '#lib/runtime/push-bodies.ts';

import { live } from './services.ts';

const PACKING = { encoding: 'snappy', maxBytes: 32 * 1024 * 1024, countValues: valuesInProtobuf } as const;

/**
 * Lets other Prometheus servers query our samples, as samples or in the format of Prometheus's storage (Prometheus
 * documentation, "Remote Read API").
 */
export const readRoute = route('post /api/v1/read', {
  summary: 'Samples by Prometheus’s remote read',
  access: 'read',
  answer: 'application/',
  handle: async ({ request }) => {
    try {
      const body = await bytesOf(request, PACKING.maxBytes);
      const result = await withUnpacked(body, PACKING, (plain) =>
        live().queries.remoteRead(plain, request.signal),
      );
      if (result.type === 'chunks')
        return new Response(Buffer.from(result.body), {
          headers: {
            'content-type': 'application/x-streamed-protobuf; proto=prometheus.ChunkedReadResponse',
          },
        });
      return new Response(Buffer.from(await compress(Buffer.from(result.body))), {
        headers: { 'content-type': 'application/x-protobuf', 'content-encoding': 'snappy' },
      });
    } catch (cause) {
      const { status } = problemOf(cause);
      return new Response(`${messageOf(cause)}\n`, { status, headers: retryHeaders(status) });
    }
  },
});
