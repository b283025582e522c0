import { message } from '#lib/messages/message.ts';

import { reported } from '../facts.ts';
import { about, directCause } from '../kind.ts';
import { areAll } from '../nodes.ts';
import { ruleOf } from '../votes.ts';

/** Causes where a group doesn't form again by itself. */
export const BOOTSTRAPS = {
  'needs-bootstrap': directCause({
    meaning: 'All members of a Galera cluster or a MySQL group are down, so none has a group to join.',
    find: reported((facts) => ruleOf(facts).isByView && areAll(facts, 'down') && about(facts.nodes)),
    tell: () => message('why.no-group'),
    past: { 'why.no-group': 'past.no-group' },
    alerts: ['NodeDown'],
    next: ({ system }) => message('next.bootstrap', { system }),
  }),
};
