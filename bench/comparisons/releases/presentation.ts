import type { Client, Read } from './scene.ts';

const LOGO = `data:image/svg+xml;base64,${btoa('<svg xmlns="http://www.w3.org/2000/svg"><circle r="9"/></svg>')}`;

const storeTitles = async (client: Client): Promise<Read[]> => {
  await client.text('PUT /api/titles', { kind: 'host', id: 'db1', title: '数据库' });
  await client.text('PUT /api/titles', { kind: 'cluster', id: 'kv', title: 'Orders, 上海' });
  await client.text('PUT /api/titles', { kind: 'cluster', id: 'front', title: 'Front page' });
  return [['/api/titles', 'titles host db1 cluster kv front']];
};

const storeRuleWithUnit = async (client: Client): Promise<Read[]> => {
  const annotations = {
    quorate_quantity: 'Queue use',
    quorate_unit: 'percentunit',
    quorate_critical_threshold: '0.9',
    quorate_resolve_when: 'queue_ratio <= 0.7',
    quorate_hours: 'Mon-Fri 09:00-17:00 Europe/Berlin',
    quorate_critical_hours: 'always',
  };
  const { id } = await client.json<{ id: string }>('POST /api/rules', {
    group: 'shop',
    name: 'QueueFull',
    expr: 'queue_ratio > 0.8',
    labels: { severity: 'warning' },
    annotations,
  });
  return [[`/api/rules/${id}`, `name expr annotations ${Object.keys(annotations).join(' ')}`]];
};

const storePageWithLogo = async (client: Client): Promise<Read[]> => {
  await client.text('POST /api/status-pages', {
    slug: 'brand',
    title: 'Brand',
    logo: LOGO,
    links: [{ text: 'Help', url: 'https://example.org/help' }],
    components: [{ cluster: 'kv', name: 'Orders', followsTitle: true, group: 'Shop' }],
  });
  const fields = 'pages id slug title isPublished days showsLostRedundancy logo links text url';
  return [['/api/status-pages', `${fields} components cluster name followsTitle group`]];
};

/** One variable is chosen in the snippet, and the other has a fixed default. */
const storeEmbeddedDashboard = async (client: Client): Promise<Read[]> => {
  const { id } = await client.json<{ id: string }>('POST /api/dashboards', {
    name: 'Queues',
    variables: [
      { name: 'queue', from: { label: 'queue', selector: 'queue_ratio' } },
      { name: 'job', options: ['shop', 'web'] },
    ],
    panels: [
      {
        kind: 'value',
        title: 'Use',
        width: 6,
        queries: [{ expr: 'queue_ratio{job="$job",queue="$queue"}' }],
      },
    ],
  });
  const { path } = await client.json<{ path: string }>('POST /api/embeds', {
    panel: 'dashboard',
    dashboard: id,
    variables: 'var-queue=订单',
    at: new Date().toISOString(),
  });
  return [
    [`${path.replace('?', '/data?')}&tile=0`, 'questions expr results data result metric job queue'],
    ['/api/embeds', 'embeds id panel dashboard variables createdAt'],
  ];
};

/** Stores titles, a rule with a unit, a logo and an embedded dashboard. A release that has titles has all of them. */
export const storePresentation = async (client: Client): Promise<Read[]> => [
  ...(await storeTitles(client)),
  ...(await storeRuleWithUnit(client)),
  ...(await storePageWithLogo(client)),
  ...(await storeEmbeddedDashboard(client)),
];
