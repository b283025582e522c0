/** One request for both servers. */
export interface ApiRequest {
  /** Method and path. */
  readonly line: string;
  /** Sent as a form. */
  readonly form?: Readonly<Record<string, string>>;
  /** Only the types of the fields can be equal. */
  readonly isShape?: true;
}

/** What Grafana's Prometheus data source sends, in the order in which a user causes it. */
export const grafanaRequests = (from: number, to: number): readonly ApiRequest[] => {
  const range = { start: String(from), end: String(to), step: '15' };
  const dates = `start=${from}&end=${to}`;
  const post = (path: string, form: Readonly<Record<string, string>>): ApiRequest => ({
    line: `POST /api/v1/${path}`,
    form,
  });
  return [
    // The data source is saved and tested.
    post('query', { query: '1+1', time: '4' }),
    { line: 'GET /api/v1/status/buildinfo', isShape: true },
    // The query editor lists metrics, labels and their values.
    { line: 'GET /api/v1/metadata' },
    { line: 'GET /api/v1/metadata?limit=1' },
    { line: `GET /api/v1/label/__name__/values?${dates}&limit=40000` },
    { line: `GET /api/v1/label/__name__/values?${dates}&match[]={job="web"}` },
    post('labels', { start: String(from), end: String(to) }),
    post('labels', { start: String(from), end: String(to), 'match[]': 'requests_total' }),
    { line: `GET /api/v1/labels?${dates}&match[]={__name__="requests_total"}&limit=2` },
    { line: `GET /api/v1/label/code/values?${dates}&match[]={__name__="requests_total"}` },
    { line: `GET /api/v1/label/U__a_2e_b/values?${dates}` },
    post('series', { start: String(from), end: String(to), 'match[]': '{"a.b"="c"}' }),
    { line: `GET /api/v1/series?${dates}&match[]=requests_total&limit=1` },
    // Panels, with exemplars, and annotations.
    post('query_range', { ...range, query: 'sum by (code) (rate(requests_total[1m]))' }),
    post('query_range', { ...range, query: 'histogram_quantile(0.9, sum by (le) (rate(slow_bucket[1m])))' }),
    post('query_range', { ...range, query: 'rate(latency[1m])' }),
    post('query_range', { ...range, query: 'histogram_quantile(0.5, rate(latency[1m]))' }),
    post('query_range', { ...range, query: 'odd' }),
    post('query_range', { ...range, query: 'ALERTS{alertstate="firing"}' }),
    post('query_range', { ...range, query: 'requests_total{code="500"} > 1', step: '60' }),
    post('query', { query: 'requests_total', time: String(to) }),
    post('query', { query: 'latency', time: String(to) }),
    post('query', { query: 'topk(1, requests_total)', time: String(to), timeout: '10s' }),
    post('query_exemplars', { query: 'opened_total' }),
    post('query_exemplars', { query: 'rate(took_seconds_bucket[5m])' }),
    // The drilldown of labels, the list of alerts, and the explanation of queries.
    { line: 'GET /api/v1/rules' },
    { line: 'GET /api/v1/rules?type=alert' },
    { line: 'GET /api/v1/alerts' },
    { line: 'GET /api/v1/alertmanagers' },
    post('format_query', { query: 'sum(up)by(job)' }),
    post('parse_query', { query: 'sum by (job) (rate(up[5m] offset 1m)) > bool 2' }),
    // Mistakes of the user.
    post('query_range', { ...range, query: 'sum(' }),
    post('query_range', { ...range, query: 'up', step: '0' }),
    post('query_range', { ...range, query: 'up', step: '0.01' }),
    post('query', { query: 'requests_total * on (job) requests_total', time: String(to) }),
    post('query', { query: 'rate(temperature)' }),
  ];
};

/** The rest of Prometheus's HTTP API. */
export const otherRequests = (from: number, to: number): readonly ApiRequest[] => [
  ...[
    // What arrived by OTLP.
    `query?query={job="shop"}&time=${to}`,
    `series?match[]=target_info&match[]={job="shop"}&start=${from}&end=${to}`,
    'query_exemplars?query={job="shop"}',
    `query?query=requests_total&time=${to}&stats=all`,
    `query?query=requests_total&time=${to}&stats=other`,
    `query?query=requests_total[1m]&time=${to}.5`,
    `query?query=requests_total&time=${to}&limit=1`,
    `query?query=requests_total&time=${to + 400}&lookback_delta=10m`,
    `query?query=requests_total&time=${to}&timeout=0`,
    `query?query=requests_total&time=${new Date(to * 1000).toISOString()}`,
    `query_range?query=requests_total&start=${from}&end=${to}&step=5m&limit=2`,
    `query_range?query=requests_total&start=${to}&end=${from}&step=5m`,
    `query?query="text"&time=${to}`,
    `query?query=scalar(one)&time=soon`,
    'query?query=',
    'query',
    'query_exemplars?query=',
    'query_exemplars?query=up&start=2&end=1',
    'format_query?query=sum(',
    'format_query',
    'parse_query?query=foo+bar',
    'parse_query?query=info(up,+{version=~".%2B"})',
    'parse_query?query=sum_over_time(a[5m:1m]+@+end())+unless+on(b)+-c',
    'series',
    'series?match[]={}',
    'series?match[]=up&match[]=one',
    'series?match[]=up&limit=-1',
    'labels?limit=1',
    'labels?match[]=up&match[]=temperature',
    'label/job/values?match[]=up',
    'label/a..b/values',
    'label/%F0%9F%98%80/values',
    'label//values',
    'metadata?metric=temperature',
    'metadata?metric=nothing',
    'metadata?limit_per_metric=1&limit=2',
    'metadata?limit=x',
    'targets',
    'targets?state=active',
    'targets?state=dropped',
    'targets?scrapePool=house',
    'targets/metadata',
    'targets/metadata?metric=temperature',
    'targets/metadata?match_target={job="house"}&limit=1',
    'targets/relabel_steps?scrapePool=dropped&labels={"__address__":"gone:1"}',
    'targets/relabel_steps?scrapePool=none&labels={}',
    'targets/relabel_steps',
    'scrape_pools',
    'scrape_pools/config?scrapePool=house',
    'scrape_pools/config?scrapePool=none',
    'scrape_pools/config',
    'rules?rule_name[]=Warm',
    'rules?rule_group[]=house',
    'rules?rule_group[]=house&exclude_alerts=true',
    'rules?rule_group[]=house&match[]={severity="page"}',
    'rules?file[]=nothing',
    'rules?group_limit=1',
    'rules?group_next_token=x',
    'rules?type=all',
    'rules?exclude_alerts=perhaps',
    'notifications',
    'status/walreplay',
    'nothing',
  ].map((path) => ({ line: `GET /api/v1/${path}` })),
  ...[
    'status/config',
    'status/flags',
    'status/runtimeinfo',
    'status/tsdb',
    'status/tsdb?limit=0',
    'status/tsdb/blocks',
    'status/self_metrics?metric_name_pattern=process_cpu_seconds_total',
    'features',
  ].map((path) => ({ line: `GET /api/v1/${path}`, isShape: true as const })),
  { line: 'GET /federate?match[]={job="house",__name__!~"scrape.*|ALERTS_FOR_STATE"}' },
  { line: 'GET /federate' },
  { line: 'GET /version', isShape: true },
  { line: 'GET /-/healthy' },
  { line: 'GET /-/ready' },
  { line: 'GET /-/reload' },
  { line: 'POST /-/quit' },
  { line: 'POST /api/v1/admin/tsdb/clean_tombstones' },
  { line: 'POST /api/v1/admin/tsdb/delete_series' },
  { line: 'PUT /api/v1/admin/tsdb/snapshot' },
  { line: 'DELETE /api/v1/series?match[]=up' },
  { line: 'GET /api/v1/search/metric_names?match[]=up' },
  { line: 'GET /api/v1/openapi.yaml' },
];
