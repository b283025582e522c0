/** What an explanation can say is wrong. */
export type Claim =
  | 'stopped'
  | 'frozen'
  | 'unreachable'
  | 'host'
  | 'peer-link'
  | 'client-path'
  | 'slow-disk'
  | 'full-disk'
  | 'connections'
  | 'certificate'
  | 'login'
  | 'lost-files'
  | 'split'
  | 'no-group'
  | 'lock';

/** The messages that name each fault as the cause. */
export const CAUSES: Readonly<Record<Claim, readonly string[]>> = {
  stopped: [
    'cause.process-gone.refused',
    'cause.restart',
    'why.crashed',
    'why.fatal-error',
    'why.holder-stopped',
    'why.volatile',
  ],
  frozen: ['cause.frozen', 'why.hangs'],
  unreachable: ['cause.unreachable', 'cause.unreachable.host'],
  host: ['cause.host-gone'],
  'peer-link': [
    'why.links',
    'why.peer-unreachable',
    'cause.partition.members',
    'cause.partition',
    'cause.one-way',
  ],
  'client-path': ['why.withheld', 'cause.partition.monitor'],
  'slow-disk': ['why.slow-disk', 'why.sync-slow', 'why.disk-stalls', 'why.disk-waits'],
  'full-disk': ['why.disk-full', 'cause.disk-full', 'why.limit-reached'],
  connections: ['why.connection-limit', 'why.clients-refused'],
  certificate: ['why.certificate-expired'],
  login: ['why.login-refused'],
  'lost-files': [
    'why.data-lost',
    'why.files-lost',
    'why.foreign',
    'why.groups-lost',
    'why.member-lost',
    'state.vault.uninitialized',
  ],
  split: ['why.split', 'why.other-cluster', 'why.foreign', 'cause.split-brain'],
  'no-group': ['why.no-group', 'why.dissolved'],
  lock: ['why.blocker', 'why.locked'],
};

/** The faults with which each next step helps. With any other, it misleads. */
export const STEPS: Readonly<Record<string, readonly Claim[]>> = {
  'next.restart': ['stopped', 'frozen'],
  'next.restart.host': ['stopped', 'frozen'],
  'next.restart-primary': ['stopped', 'frozen'],
  'next.rejoin': ['stopped', 'frozen'],
  'next.bring-back': ['stopped', 'frozen', 'client-path'],
  'next.silent': ['stopped', 'frozen', 'client-path'],
  'next.suspect': ['stopped', 'frozen', 'client-path'],
  'next.members': ['stopped', 'frozen', 'peer-link'],
  'next.replicas': ['stopped', 'frozen', 'peer-link'],
  'next.host': ['unreachable'],
  'next.host.host': ['unreachable'],
  'next.links': ['peer-link'],
  'next.peers': ['peer-link'],
  'next.postgresql.not-streaming': ['peer-link'],
  'next.refusal:unconfirmed': ['peer-link', 'stopped', 'frozen'],
  'next.mysql.asynchronous': ['peer-link', 'stopped', 'frozen'],
  'next.path': ['client-path'],
  'next.connections': ['client-path', 'connections'],
  'next.connection-limit': ['connections'],
  'next.slow-disk': ['slow-disk'],
  'next.end-session': ['lock'],
  'next.free-disk': ['full-disk'],
  'next.limit.disk': ['full-disk'],
  'next.renew': ['certificate'],
  'next.listener': ['stopped', 'client-path'],
  'next.mysql.offline': ['stopped'],
  'next.login': ['login'],
  'next.replace': ['lost-files'],
  'next.files-lost': ['lost-files'],
  'next.other-cluster': ['split', 'lost-files'],
  'next.vault.join': ['lost-files'],
  'next.foreign': ['split', 'lost-files'],
  'next.restore': ['lost-files'],
  'next.split-brain': ['split'],
  'next.split.timelines': ['split'],
  'next.split.one': ['split'],
  'next.split.both': ['split'],
  'next.split.unknown': ['split'],
  'next.bootstrap': ['no-group'],
  'next.bootstrap-running': ['no-group'],
  'next.refusal:resources': ['full-disk'],
  // It helps clients if the fault is in single members.
  'next.avoid-members': ['peer-link', 'lost-files', 'frozen'],
};

const NEUTRAL: readonly string[] = `
  why.down why.suspect why.recovering why.failing why.unreadable why.peers-hear why.no-connections why.missing
  why.unmonitored-gone next.unmonitored-gone
  why.stuck why.stalled why.disagrees why.not-primary why.elections-fail why.leader-churn why.alarm why.says
  why.holder-silent why.lagging why.standing-still why.groups-behind why.replicas-behind
  cause.silent cause.partition.unheard cause.failing cause.rejected cause.leader-churn cause.likely
  check.reason condition.errors condition.flapping
  next.find-out next.find-out.command next.logs next.member-logs next.database next.unread next.data-unread
  next.own-error next.read-error next.mysql.error next.redis.link-down
  next.not-responding next.restarted next.elections next.rejects next.wait next.spare
`
  .trim()
  .split(/\s+/);

/**
 * Whether a message only says what was seen, what a member reports, where to look, or to wait. One that is in none of the
 * lists counts as wrong.
 */
export const isNeutral = (id: string): boolean =>
  NEUTRAL.includes(id) || (id.startsWith('state.') && id !== 'state.unknown');
