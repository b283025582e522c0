import { listAlerts } from '#lib/alerting/listing.ts';
import { ruleSandbox } from '#lib/alerting/rules/service/rule-sandbox.ts';
import type { RuleSandbox } from '#lib/alerting/rules/service/rule-sandbox.ts';
import type { ReceiverView, RuleGroupView, RulesView } from '#lib/alerting/service/services.ts';
import type { SilenceDraft } from '#lib/alerting/silences/silence.ts';
import type { LiveChanges, LiveNode, NodeDetail } from '#lib/detection/live.ts';
import { projectionToJson } from '#lib/events/projection.ts';
import type { AlertStatus, ClusterStatus, IncidentStatus } from '#lib/events/projection.ts';
import { USUAL_SETTINGS } from '#lib/model/alerts/route-settings.ts';
import { NO_NAMING } from '#lib/model/titles.ts';
import type { Remote } from '#lib/runtime/rpc.ts';
import type { AddedTarget } from '#lib/targets/added-target.ts';
import { createTraceViews } from '#lib/traces/service/trace-views.ts';
import type { TracesService } from '#lib/traces/service/traces-service.ts';
import { createTracingApis } from '#lib/traces/service/tracing-apis.ts';
import { makeSpan } from '#lib/traces/testdata/spans.ts';

import type { Engine } from '../handle.ts';

/** The engine of the route tests: one node, cluster, rule, receiver, target, incident and embed, each with the ID `x`. */

const AT = Date.parse('2026-01-31T12:00:00Z');
const text = { code: 'x', params: {} };
const monitor = { degraded: false, reasons: [], isolatedSince: null, configError: null };

const node: LiveNode = {
  status: {
    id: 'x',
    name: 'x',
    labels: { zone: 'a' },
    state: 'up',
    flags: [],
    since: AT,
    certainty: { kind: 'certain', confidence: 1 },
    incarnation: { id: null, startedAt: null },
  },
  clusters: [{ id: 'x', membership: 'voter', role: 'follower' }],
  phi: 0.5,
  downLimit: 8,
  silentSince: null,
};
const cluster: ClusterStatus = {
  id: 'x',
  name: 'x',
  system: 'raft',
  protocol: 'raft',
  level: 'healthy',
  sentence: text,
  why: null,
  since: AT,
  leader: null,
  quorum: null,
  members: [
    {
      node: 'x',
      membership: 'voter',
      role: 'follower',
      nativeRole: null,
      term: null,
      leader: null,
      agrees: null,
      readError: null,
    },
  ],
  brokenLinks: [],
};
const live: LiveChanges = {
  at: AT,
  version: 1,
  boot: 'b',
  nodes: [node],
  removedNodes: [],
  clusters: [
    {
      status: cluster,
      observedAt: AT,
      commit: null,
      headings: null,
      members: [],
      peers: [],
      groups: null,
      consumers: null, seesClients: false,
      mostSuspect: null,
    },
  ],
  removedClusters: [],
  monitor: { ...monitor, stallSeconds: 0 },
};
const detail: NodeDetail = {
  at: AT,
  phi: 0.5,
  suspectLimit: 3,
  downLimit: 8,
  silentMs: 100,
  timeToSuspectMs: null,
  timeToDownMs: null,
  downBy: 'phi',
  maxSilenceMs: 0,
  detector: 'phi',
  explain: text,
  limitedBy: null,
  recent: [],
  phiHistory: [],
  samples: 0,
  meanMs: null,
  stdDevMs: null,
  poolSamples: 0,
  histogram: [],
  tail: [],
};
const incident: IncidentStatus = {
  id: 'x',
  severity: 'critical',
  since: AT,
  endedAt: null,
  clusters: ['x'],
  nodes: ['x'],
  news: [text],
  next: null,
  correction: null,
  owner: null,
};
const alert: AlertStatus = {
  id: 'x',
  ruleId: 'x',
  rule: 'Down',
  state: 'firing',
  severity: 'critical',
  labels: { alertname: 'Down', node: 'x' },
  annotations: {},
  since: AT,
  firedAt: AT,
  value: 0,
  limit: null,
  forMs: 0,
};
const past = projectionToJson({
  nodes: new Map([['x', node.status]]),
  clusters: new Map([['x', cluster]]),
  alerts: new Map(),
  incidents: new Map([['x', incident]]),
  incidentCount: 1,
  merges: new Map(),
  monitor,
});

/** Lists these alerts as thread `data` would. */
export const listOf =
  (alerts: readonly AlertStatus[]): Engine['alerts']['list'] =>
  async (_at, resolved, query) => {
    const clusters = new Map([['x', cluster]]);
    const listing = listAlerts({ alerts: new Map(alerts.map((each) => [each.id, each])), clusters, merges: new Map(), nodes: new Map() }, resolved, query);
    return { ...listing, alerts: listing.alerts.map((each) => ({ ...each, notification: null })) };
  };

const logStats = { chunks: 0, readChunks: 0, lines: 0, bytes: 0, elapsedMs: 0 };

const settings = { intervalMs: 5000, limit: 0, queryOffsetMs: 0, labels: {} };
export const ruleDraft = {
  group: 'x',
  kind: 'alert' as const,
  name: 'Down',
  expr: 'up == 0',
  forMs: 0,
  keepFiringForMs: 0,
  labels: {},
  annotations: {},
  enabled: true,
};
export const objectiveDraft = {
  name: 'x',
  indicator: { kind: 'targets', job: 'x' },
  targetPercent: 99,
  windowMs: 7 * 86_400_000,
  labels: {},
  annotations: {},
} as const;
const group: RuleGroupView = {
  ...settings,
  name: 'x',
  source: 'ui',
  file: null,
  version: 1,
  evaluation: null,
  rules: ([{ id: 'x', source: 'ui' }, { id: 'ready-NodeDown', name: 'NodeDown', source: 'builtin' }] as const).map((own) => ({
      rule: { ...ruleDraft, ...own, file: null, version: 1 },
      health: 'ok',
      error: null,
      evaluatedAt: AT,
      evaluationMs: 1,
      alerts: [],
      changedAt: AT,
      actor: 'local',
    })),
};
const rules: RulesView = { at: AT, groups: [group], problems: [] };
const version = { id: 'x', version: 1, change: 'created', at: AT, actor: 'local' } as const;

export const receiverDraft = {
  name: 'x',
  kind: 'webhook' as const,
  url: 'http://127.0.0.1:1/x',
  matchers: [],
  groupBy: [],
  byIncident: false,
  groupWaitMs: 0,
  groupIntervalMs: 60_000,
  repeatIntervalMs: 3_600_000,
  sendResolved: true,
};
const receiver: ReceiverView = {
  id: 'x',
  source: 'ui',
  version: 1,
  draft: receiverDraft,
  waiting: 0,
  last: null,
};
const route = {
  ...{ id: 'x', source: 'ui' as const, version: 1, receiver: 'x', receiverName: 'x', isSilent: false },
  ...{ ...USUAL_SETTINGS, isFallback: false, continue: true, mutedDuring: [], activeDuring: [], leftOut: [] },
};
const silenceDraft: SilenceDraft = {
  matchers: [{ name: 'job', op: '=', value: 'x' }],
  startsAt: AT,
  endsAt: AT + 3_600_000,
  createdBy: 'me',
  comment: '',
};
const rotation = {
  name: 'x',
  receivers: ['x'],
  starts: '2026-01-05T09:00',
  every: 'week',
  timeZone: 'UTC',
  overrides: [],
} as const;
const tested = { status: 200, error: null, elapsedMs: 1 };

const target: AddedTarget = {
  id: 'x',
  kind: 'tcp',
  address: '127.0.0.1:1',
  scheme: 'http',
  path: '/',
  name: 'x',
  addedAt: AT,
  actor: null,
};
const stamp = { id: 'x', version: 1, changedAt: '2026-01-31T12:00:00.000Z' };
export const pageDraft = { slug: 'x', title: 'x', components: [{ cluster: 'x', name: 'x' }] };
const statusPage = { showsLostRedundancy: false, logo: null, links: [], ...pageDraft, ...stamp, description: '', isPublished: true, days: 7 };
const notice = { ...stamp, page: 'x', title: 'x', clusters: [], window: null, incident: null, updates: [] };
const embed = {
  id: 'x',
  panel: 'overview',
  cluster: null,
  node: null,
  query: null,
  at: null,
  range: null,
  createdAt: AT,
  expiresAt: null,
  lastUsedAt: null,
};
const savedView = { id: 'x', name: 'x', href: '/' };
const dashboard = { id: 'x', version: 1, changedAt: AT, draft: { name: 'x', panels: [], variables: [] } };
const empty = new Map<never, never>();

const traces: TracesService = {
  trace: async () => [makeSpan({ id: 'x' })],
  search: async () => ({ traces: [], searchedFrom: AT }),
  services: async () => [],
  operations: async () => [],
  attributeKeys: async () => [],
  attributeValues: async () => [],
  heatMap: async () => ({ stepMs: 60_000, cells: [] }),
  differences: async () => ({ inside: 0, outside: 0, differences: [] }),
  storage: async () => ({
    spans: 1,
    bytes: 9,
    from: AT,
    columns: [['trace id', 8]],
    sampledOut: 0,
    damages: [],
  }),
};

const user = { id: 'x', name: 'x', role: 'administrator', editorOf: [], passwordHash: 'x', identity: null, passkeys: [], createdAt: AT } as const;
const credential = { id: 'x', hash: 'x', createdAt: AT, expiresAt: AT, lastUsedAt: AT };
const passkeyOptions = {
  challenge: 'x',
  rp: { name: 'x' },
  user: { id: 'x', name: 'x', displayName: 'x' },
  pubKeyCredParams: [],
};
const change = {
  id: 1,
  at: AT,
  actor: 'x',
  by: 'user',
  action: 'changed',
  kind: 'rules',
  subject: 'x',
  before: null,
  after: 'name: x\n',
} as const;
const session = { ...credential, user: 'x', browser: '', address: '127.0.0.1' };
const token = { ...credential, name: 'x', scope: 'read', cluster: null, editorOf: [], createdBy: 'x' } as const;

const maintenance = { id: 'x', nodes: ['x'], matchers: [], startsAt: AT, endsAt: AT, createdBy: 'x', comment: '' };

export const engine: Engine = {
  maintenance: {
    okToStop: async () => ({ answer: 'yes', nodes: ['x'], hosts: [], clusters: [], restsOn: [] }),
    hold: async () => undefined,
    restartPlan: async () => ({ order: [], singlePoints: [] }),
    begin: async () => null,
    end: async () => undefined,
    list: async () => [maintenance],
    get: async () => maintenance,
    progress: async () => ({ waiting: [{ node: 'x', obstacle: 'down' }], ageMs: 0 }),
  },
  monitorName: 'test',
  version: '1.0.0',
  stopping: new AbortController().signal,
  naming: () => NO_NAMING,
  titles: { inFile: () => [], set: async () => undefined },
  threads: () => [{ name: 'main', alive: true, restarts: 0, loopDelayP99Ms: 1 }],
  config: () => ({
    loadedAt: AT,
    error: null,
    file: null,
    warnings: [],
    configured: false,
    externalUrl: null,
    pushJobs: [{ name: 'edge', tokenHash: null, trusted: [] }],
    trustedProxies: [],
    allowedOrigins: [],
    allowUnsigned: false,
    alertmanagers: [],
    rejectedAt: null,
    scrapeJobs: ['x'],
metricStore: null,
    retention: { samplesMs: 86_400_000, thinnedMs: [], maxBytes: null, maxPercentage: null },
    listen: '127.0.0.1:9320',
    dataFolder: 'data',
  }),
  externalUrl: () => null,
  externalLabels: () => ({}),
  configText: () => 'scrape_configs: [{ job_name: x }]\n',
  reload: async () => undefined,
  backups: {
    create: async () => new Blob([]).stream(),
    upload: async () => undefined,
    stage: async () => undefined,
    restart: () => undefined,
  },
  checkConfig: async () => ({ problems: [], warnings: [], changes: [], undiscovered: [] }),
  metrics: async () => 'up 1\n',
  stall: async () => undefined,
  // The sandbox passes its functions to another thread, which makes them asynchronous.
  ruleSandbox: { run: (call) => call(ruleSandbox as unknown as Remote<RuleSandbox>), stop: async () => undefined },
  demo: {
    describe: () => ({ groups: [], services: [], faults: [] }),
    start: async () => undefined,
    stop: async () => undefined,
    remove: async () => [],
    inject: async () => 'x',
    heal: async () => undefined,
    healAll: async () => undefined,
  },
  telemetry: { isReady: async () => true, readOwn: async () => null, memberLog: async () => null,
prepared: async () => undefined, setAliases: async () => undefined, configure: async () => undefined },
  traces: { ...traces, unread: async () => [] },
  tracingApis: { ...createTracingApis(traces), otlpTraces: async () => new TextEncoder().encode('{}') },
  traceViews: createTraceViews(traces, { nodeOf: () => null }),
  logs: {
    query: async () => ({ type: 'matrix', series: [], stats: logStats }),
    labels: async () => [],
    values: async () => [],
    streams: async () => [],
    volume: async (_expression, { from, to }) => ({ from, stepMs: to - from, levels: [], stats: logStats }),
    patterns: async () => [],
    novelties: async () => [],
    tail: async () => ({ streams: [], lines: [], cursor: '', dropped: 0 }),
    storage: async () => ({ lines: 0, bytes: 0, diskBytes: 0, oldest: null, newest: null, damages: [] }),
    unread: async () => [],
  },
  senders: {
    status: async () => ({
      senders: [],
      spans: { total: 0, ofNodes: 0 },
      lines: { total: 0, ofNodes: 0 },
      aliases: [],
    }),
    address: async () => null,
    assign: async () => undefined,
  },
  push: {
    receive: async () => ({
      status: 200,
      headers: { 'content-type': 'application/json' },
      body: '{}',
      accepted: 0,
      lost: [],
    }),
    counts: async () => [],
    destinations: async () => [],
    listeners: async () => [],
  },
  remoteWrite: {
    receive: async (requests) => requests.map(() => ({ samples: 0, histograms: 0, exemplars: 0, rejected: [] })),
    receiveOtlp: async () => ({ rejected: [] }),
    destinations: async () => [],
  },
  targets: {
    list: () => [{ ...target, error: null }],
    probeAddress: async ({ address }) => ({
      address,
      scheme: 'http',
      found: [],
      status: null,
      error: null,
      elapsedMs: 1,
    }),
    watch: async () => [target],
    planImport: async () => ({ format: 'list', variables: [], entries: [] }),
    import: async () => ({ format: 'list', variables: [], entries: [] }),
    edit: async () => [target],
    restore: async () => [target],
    unwatch: async () => [target],
    readRules: async () => 'groups: []\n',
    readGrafanaRules: async () => 'apiVersion: 1\n',
  },
  dashboards: {
    list: () => [dashboard],
    get: () => dashboard,
    create: async () => dashboard,
    edit: async () => dashboard,
    remove: async () => undefined,
    restore: async () => dashboard,
  },
  oidc: {
    name: () => null,
    start: async () => ({ url: 'http://127.0.0.1:1/', state: 'x' }),
    take: () => null,
  },
  audit: { record: () => undefined, read: async () => [change], close: async () => undefined },
  accounts: {
    settings: () => ({ isRequired: true, isAnonymousReader: false, tokens: [] }),
    isInUse: () => true,
    authenticate: ({ authorization }) => ({
      ...(authorization === 'site' || authorization === 'observer' ? { reportsAs: authorization } : {}),
      kind: 'user',
      name: 'x',
      permissions: ['read', 'ingest', 'write', 'administer'],
      cluster: null,
      editorOf: [],
      user: 'x',
      credential: 'x',
    }),
    ended: () => new AbortController().signal,
    ownToken: '',
    grants: {
      include: () => undefined,
      lostWith: () => [],
      isOrphaned: () => false,
      unattributed: () => [],
      toReview: () => [],
      handOver: () => undefined,
      makerOf: () => ({ createdBy: 'x' }),
    },
    reporters: {
      grants: () => [],
      list: () => [],
      get: () => undefined,
      holderOf: () => undefined,
      create: async () => 'x',
      replace: async () => 'x',
      revoke: async () => undefined,
    },
    users: {
      revokeExternal: () => null,
      recover: async () => ({ secret: 'x', formerRole: null }),
      list: () => [user],
      external: async () => user,
      get: () => user,
      firstInvitation: () => null,
      create: async () => user,
      setRole: async () => user,
      remove: async () => undefined,
      invite: async () => 'x',
      invitation: () => ({ name: 'x', role: 'viewer' }),
      accept: async () => user,
      setPassword: async () => undefined,
    },
    sessions: {
      list: () => [session],
      open: () => 'x',
      logIn: async () => 'x',
      assertPassword: async () => undefined,
      revoke: async () => undefined,
    },
    passkeys: {
      startRegistration: async () => passkeyOptions,
      register: async () => undefined,
      remove: async () => undefined,
      startLogin: async () => passkeyOptions,
      logIn: async () => user,
    },
    tokens: { list: () => [token], create: async () => ({ token, secret: 'x' }), takeOver: async () => 'x', revoke: async () => undefined },
  },
  pingUrls: {
    grants: () => [],
    isStopped: () => false,
    record: async () => undefined,
    rename: async () => undefined,
    remove: async () => undefined,
    restore: async () => undefined,
  },
  isHub: () => false,
  kubernetes: { session: () => null },
  uplink: () => null,
  hub: {
    list: () => [],
    get: (name) => ({ name, state: 'new', url: null, ageMs: null, summary: null, heldMs: 0, isOverdue: false, isDuplicated: false }),
    hear: (site) => ({ site, needsSummary: false }),
  },
  observers: {
    list: async () => [],
    hearings: async () => [],
    hear: async () => ({ ticket: { boot: 'x', at: 0 }, version: 'x', assignment: null, diagnosed: [], resized: [] }),
  },
  savedViews: {
    list: () => [savedView],
    save: async () => savedView,
    restore: async () => savedView,
    remove: async () => undefined,
  },
  statusPages: {
    page: () => statusPage, pages: () => [statusPage], notices: () => [notice], revision: () => 0,
    createPage: async () => statusPage, editPage: async () => statusPage, removePage: async () => undefined,
    createNotice: async () => notice, editNotice: async () => notice, addUpdate: async () => notice, removeNotice: async () => undefined,
    restorePage: async () => statusPage, restoreNotice: async () => notice, takeOff: async () => [], putBack: async () => [],
  },
  allowedOrigins() {
    return this.config().allowedOrigins;
  },
  embeds: {
    grants: () => [],
    takeOver: async () => ({ embed, token: 'token' }),
    embedOf: () => undefined,
    sites: { list: () => [], allow: async (origin) => ({ id: 'x', origin }), remove: async () => undefined },
    list: () => [embed],
    create: async () => ({ embed, token: 'token' }),
    verify: (token) => token === 'token',
    revoke: async () => true,
  },
  rules: {
    overrideWarnings: async () => [],
    list: async () => rules,
    listAt: async () => rules,
    group: async () => ({ version: 1, settings }),
    versions: async () => [{ ...version, draft: ruleDraft }],
    groupVersions: async () => [{ ...version, draft: settings }],
    defaults: async () => settings,
    edit: async () => ['x'],
    objectives: async () => [{ ...version, draft: { ...objectiveDraft, source: 'ui' } }],
    attainment: async () => ({ observedMs: 0, isComplete: false, attainedPercent: null, budgetLeftPercent: null, burnRate: null }),
    editObjective: async () => undefined,
    example: async () => ({ labels: {}, annotations: {} }),
    preview: async () => ({
      at: AT,
      evaluatedEveryMs: 5000,
      elapsedMs: 1,
      seriesRead: 0,
      now: [],
      series: [],
      limit: null,
      bands: [],
      bandCount: 0,
      fired: 0,
      warnings: [],
    }),
  },
  alerts: {
    list: listOf([alert]),
    places: async () => ({ version: 1, places: [] }),
    post: async () => undefined,
    routed: async () => ({ alerts: [], receivers: ['x'], config: '' }),
    silence: async () => 'x',
    silences: async () => [{ ...version, draft: silenceDraft }],
    silenceById: async (id) => (id === 'x' ? { ...version, draft: silenceDraft } : null),
    expire: async () => undefined,
    selected: async () => [],
    acknowledge: async () => undefined,
    linked: async () => ['x'],
    noticeOn: async () => ({ lang: 'en', topics: [], more: 0 }),
    audience: async () => ({ receivers: [], unrouted: 0, choices: [] }),
    unheard: async () => ({ clusters: [], others: false }),
    explain: async () => [{ receiver: 'x', isSent: false, texts: [text] }],
  },
  receivers: {
    list: async () => [receiver],
    coverage: async () => ({ silentRoutes: [], forwardsAlerts: false, hasLinks: true }),
    listAt: async () => [receiver],
    edit: async () => 'x',
    test: async () => tested,
    testNew: async () => tested,
    testWith: async () => tested,
    preview: async () => ({ to: 'x', content: 'x' }),
    pushKey: async () => 'x',
    rotations: async () => [{ id: 'x', source: 'ui', version: 1, draft: rotation, shift: null }],
    editRotation: async () => 'x',
    remove: async () => undefined,
    restore: async () => 'x',
    restoreRoute: async () => undefined,
    restoreRotation: async () => 'x',
    outlookWithout: async () => ({ unheard: { clusters: [], others: false }, heirs: [] }),
    routes: async () => [route],
    routesAt: async () => [route],
    saveRoute: async () => 'x',
    removeRoute: async () => undefined,
  },
  watchdogs: {
    list: async () => [
      {
        id: 'x',
        source: 'ui',
        version: 1,
        watchdog: { name: 'x', schedule: { periodMs: 1000 }, graceMs: 1000, labels: {}, isPaused: false },
        state: 'new',
        record: { id: 'x', settings: '', since: AT, last: null, startedAt: null, outage: null, dueAt: AT },
        deadline: AT,
      },
    ],
    edit: async () => ({ id: 'x', pingPath: '/api/ping/x' }),
    restore: async () => 'x',
    ping: async () => undefined,
  },
  queries: {
    query: async () => ({
      ok: true,
      json: [Buffer.from('{"resultType":"scalar","result":[1,"1"]}')],
      isTruncated: false,
      warnings: [],
      infos: [],
    }),
    chart: async () => ({ ok: true, series: [], total: 0, warnings: [] }),
    series: async () => [{ job: 'x' }],
    labelNames: async () => ['job'],
    labelValues: async () => ['x'],
    search: async () => [{ text: 'x', score: 1 }],
    blocks: async () => [{ id: 1, level: 0, firstAt: AT, lastAt: AT, samples: 1, series: 1 }],
    metadata: async () => [{ metric: 'up', type: 'gauge', help: '', unit: '' }],
    targetMetadata: async () => [],
    remoteRead: async () => ({ type: 'samples', body: new Uint8Array() }),
    headStats: async () => ({
      series: 0,
      sampled: 0,
      labelPairs: 0,
      firstAt: null,
      lastAt: null,
      seriesByMetric: [],
      valuesByLabel: [],
      bytesByLabel: [],
      seriesByPair: [],
    }),
    exemplars: async () => [
      { labels: { job: 'x' }, exemplars: [{ labels: { trace_id: 't' }, value: 1, at: 1, hasOwnTime: true }] },
    ],
    federate: async () => 'up 1\n',
  },
  infrastructure: {
    failingProbes: async () => [],
    probeJobs: async () => [],
    find: async () => [],
    read: async () => ({
      at: AT,
      hosts: [{ instance: 'x:9100', name: 'x', cpuShare: 0.5, memoryShare: null, disk: null }],
      workloads: [],
      pods: [],
      calls: [],
      counts: { hosts: 1, workloads: 0, degraded: 0, calls: 0, failing: 0, unknown: 0 },
    }),
  },
  risks: {
    list: async () => ({ at: AT, counts: { open: 0, accepted: 0 }, risks: [] }),
    limits: async () => ({ at: AT, limits: [], withoutDisk: [] }),
    clustersOf: async () => null,
    accept: async () => undefined,
    reopen: async () => undefined,
  },
  incidents: {
    list: async () => ({ open: [incident], count: 1 }),
    own: async () => undefined,
    close: async () => undefined,
    note: async () => undefined,
  },
  scraping: {
    targets: async () => [],
    dropped: async () => ({ targets: [], counts: {} }),
    relabelSteps: async () => [],
    preview: async () => [],
    targetsAt: async () => [],
  },
  past: {
    numbers: async () => ({
      phi: empty,
      downLimit: empty,
      probed: empty,
      rttSeconds: empty,
      silentSeconds: empty,
      timeToDownSeconds: empty,
      commit: empty,
      peerRttSeconds: empty,
      writeSeconds: empty,
      reportsWaiting: empty,
      commitIndex: empty,
      appliedIndex: empty,
      lag: empty,
      lagSeconds: new Map(),
      heardBy: empty,
      unheardBy: empty,
    }),
    phi: async () => [],
  },
  confirmClock: () => undefined,
  troubles: {
    list: () => [],
    dismiss: () => undefined,
  },
  imports: {
    status: async () => ({ copied: null, retentionMs: null }),
    add: async () => ({ stored: 0, known: 0, recent: 0, deleted: 0, invalid: 0 }),
    keepProgress: async () => undefined,
  },
  admin: {
    deleteSeries: async () => undefined,
    cleanTombstones: async () => undefined,
    snapshot: async () => '20260131T120000Z-0123456789abcdef',
  },
  replica: { list: () => [], remove: async () => true, whyLeaderless: () => null,
 gateway: { respond: () => false, upgrade: () => false } },
  data: {
    leftovers: async () => ({ unstored: {}, recent: {} }),
    followPods: async () => undefined,
    setNaming: async () => undefined,
    rejectedRuleFiles: () => Promise.resolve([]),
    reach: async () => ({ up: 0, down: 0, roundMs: 0 }),
    adopt: async () => undefined,
    status: async () => ({
      ready: true,
      waitingFor: null,
      scrapers: { total: 0, late: 0 },
      canary: null,
      disk: { freeBytes: 1, behindMs: 0, error: null },
      lastEventId: '1',
      damagedRecords: 0,
      recordedSince: null,
    }),
    configure: async () => undefined,
    metrics: async () => '',
  },
  detection: {
    changesSince: async () => live,
    renewNumbers: async () => undefined,
    node: async (id) => (id === 'x' ? detail : null),
    heartbeatTargets: async () => [],
    lookAgain: async () => 0,
    source: async () => ({ kind: 'configured', job: 'kv', address: null, leaving: [] }),
    sensitivity: async () => ({ recordedMs: 0, intervalMs: 1000, downAfterMs: null, falseAlarms: 0, settings: { tolerateMs: 0, maxSilenceMs: 30_000, budget: 1 }, limits: [] }),
    forget: async () => null,
    checkNow: async () => undefined,
    acceptSize: async () => undefined,
    groups: async () => ({
      observedAt: AT,
      found: 1,
      groups: [
        { id: 'x', leader: null, replicas: 3, inSync: 2, minInSync: null, state: 'no-leader' as const },
      ],
    }),
    push: async (beats) => ({ accepted: beats.length, rejected: [] }),
  },
  watch: { followPlatform: async () => undefined, observations: async () => null, record: async () => undefined, configure: async () => undefined, metrics: async () => '' },
  history: {
    lastEventId: async () => '1',
    readEvents: async () => ({ events: [], next: null }),
    alertCounts: async () => ({ fired: new Map(), resolved: 0 }),
    projectionAt: async () => past,
    deletedUntil: async () => null,
    recentLevels: async () => [],
    timeline: async () => ({ lanes: [], truncated: false }),
    latest: async () => [{ ...version, draft: silenceDraft }] as never, // only silences are read
    eventDensity: async (_from, _to, buckets) =>
      Array.from({ length: buckets }, () => ({ info: 0, warning: 0, critical: 0 })),
  } as Partial<Engine['history']> as Engine['history'], // routes use only these
};
