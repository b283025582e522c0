import { LRUCache } from 'lru-cache';

import { atMost } from '#lib/model/at-most.ts';
import type { Access } from '#lib/model/targets/access.ts';
import type { ProbeAnswer } from '#lib/model/targets/probe.ts';
import { isAsked, unasked } from '#lib/model/targets/withheld-credentials.ts';

import { credentialWanted } from './etcd/auth.ts';
import { following } from './probe-result.ts';
import type { Prober } from './probe-result.ts';

/** The endpoints that have asked for credentials. Probers come and go, and a proxy may log each refusal. */
const asking = new LRUCache<string, true>(atMost(10_000));

export const hasAsked = (url: string, { authorization }: Access): boolean =>
  asking.has(`${url} ${authorization}`);

export const noteAsked = (url: string, { authorization }: Access): void =>
  void asking.set(`${url} ${authorization}`, true);

/** etcd asks for its token with the status 400. */
const asks = (access: Access, { status, error }: ProbeAnswer): boolean =>
  isAsked(access, status) || (status === 400 && credentialWanted(null, status, error ?? '') === 'token');

/** Sends withheld credentials only once the endpoint has asked for them. The probe that was asked is repeated. */
export const withCredentialsIfAsked = (
  create: (access: Access) => Prober,
  access: Access,
  url: string,
): Prober => {
  if (access.askedBy === undefined || hasAsked(url, access)) return create(access);
  let prober = create(unasked(access));
  let isWithheld = true;
  let isClosed = false;
  return {
    probe: (fresh, done) => {
      if (!isWithheld) return prober.probe(fresh, done);
      let flight = prober.probe(fresh, (answer) => {
        if (isClosed || !isWithheld || !asks(access, answer)) return done(answer);
        noteAsked(url, access);
        isWithheld = false;
        prober.close();
        prober = create(access);
        flight = prober.probe(false, done);
      });
      return following(() => flight);
    },
    close: () => {
      isClosed = true;
      prober.close();
    },
  };
};
