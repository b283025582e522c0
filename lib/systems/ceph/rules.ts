import { alarmRule, MINUTES, systemRule } from '../system-rule.ts';

/** Named after the rules that Ceph publishes for its manager’s metrics. These need only the monitors. */
export const rules = [
  systemRule({
    name: 'CephHealthError',
    per: 'cluster',
    finding: ['alarm'],
    measure: 'max by (cluster) (quorate_ceph_health_status) == 2',
    forMs: 5 * MINUTES,
    severity: 'critical',
    summary: '{{ $labels.cluster }} reports HEALTH_ERR.',
    description:
      'Something is seriously wrong, such as data that is unavailable or damaged. Run `ceph health detail`.',
  }),
  systemRule({
    name: 'CephHealthWarning',
    per: 'cluster',
    finding: ['alarm'],
    measure: 'max by (cluster) (quorate_ceph_health_status) == 1',
    worse: 'quorate_ceph_health_status == 2',
    forMs: 15 * MINUTES,
    severity: 'warning',
    summary: '{{ $labels.cluster }} reports HEALTH_WARN.',
    description:
      'It has done so for {for}. Run `ceph health detail`. To accept a warning, mute it: `ceph health mute CODE`.',
  }),
  alarmRule('ceph', 'MON_CLOCK_SKEW', 'cluster', {
    name: 'CephMonClockSkew',
    forMs: MINUTES,
    severity: 'warning',
    summary: 'The clocks of the monitors of {{ $labels.cluster }} differ.',
    description:
      'Monitors whose clocks differ too much can’t keep their quorum. Run `ceph time-sync-status`, and check the time service (chrony, ntpd) on their hosts.',
  }),
  alarmRule('ceph', 'OSD_DOWN', 'cluster', {
    name: 'CephOSDDown',
    forMs: 5 * MINUTES,
    severity: 'warning',
    summary: 'OSDs of {{ $labels.cluster }} are down.',
    description:
      'They have been down for {for}. Run `ceph osd tree down` to find them, and check their hosts, disks and logs.',
  }),
  alarmRule('ceph', 'OSD_NEARFULL', 'cluster', {
    name: 'CephOSDNearFull',
    worse: 'quorate_member_alarm{system="ceph", alarm=~"OSD_BACKFILLFULL|OSD_FULL"}',
    forMs: 5 * MINUTES,
    severity: 'warning',
    summary: 'OSDs of {{ $labels.cluster }} are nearly full.',
    description:
      'Once an OSD is full, writes stop. Run `ceph osd df`. Add OSDs, delete data, or let the balancer distribute it.',
  }),
  alarmRule('ceph', 'OSD_FULL', 'cluster', {
    name: 'CephOSDFull',
    forMs: MINUTES,
    severity: 'critical',
    summary: 'OSDs of {{ $labels.cluster }} are full, so writes are blocked.',
    description: 'Run `ceph osd df`. Add OSDs or delete data.',
  }),
  alarmRule('ceph', 'PG_AVAILABILITY', 'cluster', {
    name: 'CephPGUnavailable',
    forMs: MINUTES,
    severity: 'critical',
    summary: 'Some data of {{ $labels.cluster }} is unavailable.',
    description:
      'Clients that read or write it wait. Run `ceph health detail`, and start the OSDs of the placement groups in it.',
  }),
  alarmRule('ceph', 'PG_DAMAGED', 'cluster', {
    name: 'CephPGsDamaged',
    forMs: 5 * MINUTES,
    severity: 'critical',
    summary: 'Some data of {{ $labels.cluster }} is damaged.',
    description:
      'Replicas of placement groups differ. `ceph health detail` lists them; `ceph pg repair ID` restores them. Check the disks of their OSDs.',
  }),
  alarmRule('ceph', 'SLOW_OPS', 'cluster', {
    name: 'CephSlowOps',
    forMs: MINUTES,
    severity: 'warning',
    summary: 'Requests to {{ $labels.cluster }} take more than 30 s.',
    description:
      'Run `ceph health detail` to see which daemons are slow, and check their disks, network and load.',
  }),
];
