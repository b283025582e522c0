import type { GrpcTarget } from '#lib/model/targets/probe-target.ts';

import { classify, messageOf } from './probe-result.ts';
import type { Prober, ProberOptions } from './probe-result.ts';
import { createSessionProber } from './session-probe.ts';
import type { SessionKind } from './session-probe.ts';
import { WrongAnswer } from './wrong-answer.ts';

export const describeGrpcError: SessionKind['describe'] = (error) =>
  error instanceof WrongAnswer
    ? {
        outcome: 'http-status',
        error: error.message,
        status: error.status,
        isRejection: error.status !== null,
      }
    : { outcome: classify(error), error: messageOf(error), status: null };

/** Calls the standard health service of a gRPC server. Every status but `SERVING` is a wrong answer. */
export const createGrpcProber = (target: GrpcTarget, options: ProberOptions): Prober =>
  createSessionProber(
    target,
    {
      open: async ({ signal }, onSocket) => {
        const { openGrpcSession } = await import('./network/grpc-session.ts');
        return openGrpcSession(target, options.connector, signal, onSocket);
      },
      describe: describeGrpcError,
    },
    options,
  );
