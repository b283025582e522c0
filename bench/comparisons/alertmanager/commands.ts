/** The script of `amtool` commands. Both programs get it in this order. */

/** The configuration of both. Nothing is sent within the time that the script takes. */
export const CONFIG = {
  global: { resolve_timeout: '30m' },
  route: {
    receiver: 'ops',
    group_by: ['alertname'],
    group_wait: '1h',
    routes: [
      {
        matchers: ['team="db"'],
        receiver: 'db',
        continue: true,
        routes: [{ match: { severity: 'page' }, receiver: 'pager' }, { matchers: ['zone!~"e.*"'] }],
      },
      { match_re: { team: 'db|web' }, receiver: 'chat', group_by: ['...'] },
      { matchers: ['severity="page"', 'team!=""'], receiver: 'pager' },
    ],
  },
  inhibit_rules: [
    { source_matchers: ['alertname="PowerLost"'], target_matchers: ['alertname="Dark"'], equal: ['zone'] },
  ],
  receivers: ['ops', 'db', 'pager', 'chat'].map((name) => ({ name })),
};

/**
 * A command. `+2h` and `-2h` after `=` are times relative to the start of the script, `$1` is the first silence id that
 * the program handed out, and `< COMMAND` reads what that command prints.
 */
export type Command = string;

const inAllFormats = (command: string): Command[] =>
  ['simple', 'extended', 'json'].map((format) => `${command} -o ${format}`);
const SILENCE = 'silence add --author=ann';

export const COMMANDS: readonly Command[] = [
  ...inAllFormats('cluster show'),
  ...inAllFormats('config show'),
  'config routes',
  'config routes show',
  ...[
    'team=db',
    'team=db severity=page',
    'team=db zone=east',
    'team=web',
    'team=kv severity=page',
    'a=b',
  ].flatMap((labels) => [`config routes test ${labels}`, `config routes test --tree ${labels}`]),
  'config routes test --verify.receivers=pager,chat team=db severity=page',
  'config routes test --verify.receivers=ops team=web',
  ...inAllFormats('alert query'),
  ...inAllFormats('silence query'),

  'alert add Full team=db severity=page --annotation=summary=Full --annotation=runbook=http://wiki.example/full --generator-url=http://prometheus.example/graph',
  'alert add alertname=Full team=web instance=磁盘 --start=-1h --end=+1h',
  'alert add PowerLost zone=east --start=-2h',
  'alert add Dark zone=east --start=-3h',
  'alert add Dark zone=west room= --start=-4h --annotation=summary=First',
  'alert add job=nameless --start=-5h',
  'alert add Over --start=-2h --end=-1h',
  ...inAllFormats('alert query'),
  'alert add Dark zone=west --annotation=summary=Second',
  'alert add alertname=Full team=web instance=磁盘 --start=-1h --end=+2h',
  'alert add alertname=Full team=web instance=磁盘 --start=-1h --end=+1h',
  'alert query -o extended',
  'alert add',
  'alert add Reversed --start=+2h --end=+1h',
  'alert add Broken --start=yesterday',
  'alert add a=~b',
  ...[
    'Full',
    'team=db',
    'Full team!=db',
    'alertname=~D.*',
    'alertname!~D.* team=',
    'Nothing',
    'team=~(',
    '-i',
    '-s',
    '-a',
    '-u',
    '-a -i',
    '-r pager',
    '-r p',
    '-r db|chat',
    '-r (',
  ].map((filter) => `alert query ${filter}`),
  'alert query -i -o json',

  `${SILENCE} Full team=db --comment=disks`,
  `${SILENCE} alertname=~Dark|Dim zone!=east --duration=2h --comment=灯`,
  'silence add --author=ben job=nameless room!~a.* --start=+3h --end=+4h --comment=later',
  `${SILENCE} job=other --start=-1h --end=+5h --comment=backdated`,
  ...inAllFormats('silence query'),
  ...[
    '-q',
    'Full',
    'team=db',
    'zone!=east',
    'alertname=~Dark|Dim',
    'alertname=~F.*',
    'team=web',
    '--created-by=ben',
    '--within=90m',
    '--expired',
    'a=~(',
  ].map((filter) => `silence query ${filter}`),
  ...inAllFormats('alert query -s'),
  'alert query',
  `${SILENCE} Full`,
  `${SILENCE} --comment=none`,
  `${SILENCE} team= --comment=empty`,
  `${SILENCE} team=~.* --comment=all`,
  `${SILENCE} team=~( --comment=invalid`,
  `${SILENCE} Full --start=-2h --end=-1h --comment=past`,
  `${SILENCE} Full --start=+2h --end=+1h --comment=reversed`,
  `${SILENCE} Full --duration=0 --comment=instant`,

  'silence update $1 --duration=6h --comment=longer',
  'silence update $2 --end=+7h -o extended',
  'silence update $3 --start=+2h -o json',
  'silence update $4 --start=+1h',
  'silence update $1 --end=-1h',
  'silence update 6f0b6a0e-0000-4000-8000-000000000000 --comment=unknown',
  'silence update nonsense --comment=malformed',
  'silence update',
  'silence query -o extended',
  'silence expire $1',
  'silence expire $1',
  'silence expire $3',
  'silence expire 6f0b6a0e-0000-4000-8000-000000000000',
  'silence expire',
  ...inAllFormats('silence query --expired'),
  'silence query --expired --within=1h -q',
  'alert query -s',
  'silence update $1 --end=+8h --comment=revived',

  'silence import --worker=1 < silence query -o json',
  'silence query',
  'silence import --worker=1 --force < silence query -o json Full',
  'silence import < cluster show',
  'silence update $7 --end=+9h', // silences with the same end have no fixed order
  'silence query -o extended Full',

  'alert add PowerLost zone=east --start=-2h --end=-1h',
  'alert query -a -i -s -o extended',
  'alert add Planned --start=+1h --end=+2h',
  'alert query Planned',
  'alert add job=nameless --start=-6h',
  'alert query job=nameless',
];
