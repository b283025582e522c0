import { message } from '#lib/messages/message.ts';

import { worded } from '#lib/consensus/findings/sentences/wording.ts';
import { CLUSTER_UNKNOWN } from '../alerts.ts';
import { reported } from '../facts.ts';
import { about, doubt } from '../kind.ts';

/** Why current reports don't show that the data is available. */
export const DOUBTS = {
  'replicas-awaited': doubt({
    meaning: 'Replicas that are down or restarting still count as in sync, so writes may wait for them.',
    effect: 'weakens',
    find: reported(({ view }) => about(view.writes.replicas?.awaited ?? [])),
    say: ({ name, nodes }) => worded(message('verdict.awaits', { name, nodes }), 'headline.awaits'),
    canBePlanned: true,
    alerts: ['NodeDown'],
    next: { none: 'The controller drops them after their session timeout.' },
  }),
  'partitions-unread': doubt({
    meaning: 'No broker has reported lately on the partitions.',
    effect: 'hides',
    find: reported(({ view }) => view.writes.replicas?.isUnread === true),
    say: ({ name }) => worded(message('verdict.no-broker', { name }), 'headline.unknown'),
    alerts: [CLUSTER_UNKNOWN],
    next: ({ name }) => message('next.silent-members', { name }),
  }),
  'data-unread': doubt({
    meaning: 'The only endpoint that reports on the data keeps failing.',
    effect: 'hides',
    basis: 'measured',
    find: ({ dataError = null }) => dataError !== null && { error: dataError },
    say: ({ name, error }, effect) =>
      effect === 'hides' ? worded(message('verdict.data-unread', { name, error }), 'headline.unknown') : null,
    alerts: [CLUSTER_UNKNOWN],
    next: ({ name }) => message('next.data-unread', { name }),
  }),
};
