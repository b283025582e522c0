import { message } from '#lib/messages/message.ts';

import { directCause } from '../kind.ts';
import type { Cause } from '../kind.ts';
import { starting } from '../step.ts';

/** Only `verdict/clues.ts` finds these, since a clue counts only beside a trouble that it can explain. */
const clued = (
  kind: Pick<Cause, 'meaning' | 'next' | 'past' | 'outlastsRestart'> & Required<Pick<Cause, 'tell'>>,
): Cause =>
  directCause({
    ...kind,
    find: () => null,
    alerts: { none: 'It only explains another finding, which has its own alert.' },
  });

/** Causes that the log of a member names, or that an inspection shows. */
export const CLUED_FAULTS = {
  'out-of-memory': clued({
    meaning: 'The log of a member says that it ran out of memory.',
    tell: ({ nodes, count }) => message('why.out-of-memory', { nodes, count }),
    past: { 'why.out-of-memory': 'why.out-of-memory' },
    next: ({ nodes }) => starting(message('next.out-of-memory', { nodes })),
  }),
  'files-lost': clued({
    meaning: 'The log of a member says that files of its data are missing.',
    tell: ({ nodes, count }) => message('why.files-lost', { nodes, count }),
    past: { 'why.files-lost': 'past.files-lost' },
    outlastsRestart: true,
    next: ({ nodes }) => message('next.files-lost', { nodes }),
  }),
  'files-damaged': clued({
    meaning: 'The log of a member says that a file of its data is damaged.',
    tell: ({ nodes, count }) => message('why.files-damaged', { nodes, count }),
    past: { 'why.files-damaged': 'past.files-damaged' },
    outlastsRestart: true,
    next: ({ nodes }) => message('next.files-damaged', { nodes }),
  }),
  'files-denied': clued({
    meaning: 'The log of a member says that it may not use one of its files.',
    tell: ({ nodes, count }) => message('why.files-denied', { nodes, count }),
    past: { 'why.files-denied': 'past.files-denied' },
    outlastsRestart: true,
    next: ({ nodes }) => starting(message('next.files-denied', { nodes })),
  }),
  'other-cluster': clued({
    meaning: 'The log of a member says that its data is of another cluster than that of its peers.',
    tell: ({ nodes, count }) => message('why.other-cluster', { nodes, count }),
    past: { 'why.other-cluster': 'past.other-cluster' },
    outlastsRestart: true,
    next: ({ nodes }) => message('next.other-cluster', { nodes }),
  }),
  'setting-rejected': clued({
    meaning: 'The log of a member that has stopped says that its configuration is invalid.',
    tell: ({ nodes, count }) => message('why.setting-rejected', { nodes, count }),
    past: { 'why.setting-rejected': 'why.setting-rejected' },
    outlastsRestart: true,
    next: ({ nodes }) => starting(message('next.setting-rejected', { nodes })),
  }),
  'port-taken': clued({
    meaning: 'The log of a member that has stopped says that its port is in use.',
    tell: ({ nodes, count }) => message('why.port-taken', { nodes, count }),
    past: { 'why.port-taken': 'why.port-taken' },
    outlastsRestart: true,
    next: ({ nodes }) => starting(message('next.port-taken', { nodes })),
  }),
  'ids-exhausted': clued({
    meaning: 'The log of a database says that it has run out of transaction ids, or a key out of values.',
    tell: ({ nodes, count }) => message('why.ids-exhausted', { nodes, count }),
    past: { 'why.ids-exhausted': 'why.ids-exhausted' },
    next: ({ nodes }) => message('next.ids-exhausted', { nodes }),
  }),
  'peer-rejected': clued({
    meaning: 'The log of a member says that a login between members has failed.',
    tell: ({ nodes, count }) => message('why.peer-rejected', { nodes, count }),
    past: { 'why.peer-rejected': 'why.peer-rejected' },
    next: ({ nodes }) => message('next.peer-rejected', { nodes }),
  }),
  'sync-slow': clued({
    meaning: 'The log or an inspection of a member shows that a sync to its disk takes long, or doesn’t end.',
    tell: ({ nodes, count }) => message('why.sync-slow', { nodes, count }),
    past: { 'why.sync-slow': 'past.sync-slow' },
    next: ({ nodes }) => message('next.slow-disk', { nodes }),
  }),
  paused: clued({
    meaning: 'The log of a member says that its process was paused for seconds, as by garbage collection.',
    tell: ({ nodes, count }) => message('why.paused', { nodes, count }),
    past: { 'why.paused': 'why.paused' },
    next: ({ nodes }) => message('next.paused', { nodes }),
  }),
  'peer-unreachable': clued({
    meaning: 'The log of a member says that it can’t connect to another one, although Quorate reaches both.',
    tell: ({ nodes }) => message('why.peer-unreachable', { nodes }),
    past: { 'why.peer-unreachable': 'past.peer-unreachable' },
    next: () => message('next.links'),
  }),
  crashed: clued({
    meaning: 'The log of a member has a panic, a failed assertion or a fatal signal.',
    tell: ({ nodes, count }) => message('why.crashed', { nodes, count }),
    past: { 'why.crashed': 'why.crashed' },
    next: ({ nodes }) => starting(message('next.read-error', { nodes })),
  }),
  'fatal-error': clued({
    meaning: 'A member has logged a fatal error that Quorate doesn’t know, and has stopped.',
    tell: ({ nodes, count }) => message('why.fatal-error', { nodes, count }),
    past: { 'why.fatal-error': 'why.fatal-error' },
    next: ({ nodes }) => starting(message('next.read-error', { nodes })),
  }),
};
