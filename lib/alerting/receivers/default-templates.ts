/** The firing alerts and then the resolved ones, each under a heading and written by a template. */
const byStatus = (heading: (text: string) => string, list: string): string =>
  ['Firing', 'Resolved']
    .map(
      (status) =>
        `{{ with .Alerts.${status} }}${heading(`Alerts ${status}:`)}\n{{ template "${list}" . }}\n{{ end }}`,
    )
    .join('');

/**
 * Templates that Alertmanager defines and that people's own templates call by name (Alertmanager documentation,
 * "Configuration", the defaults of each receiver). Template files can define them differently.
 */
const SHARED = {
  __alertmanager: 'Quorate',
  __alertmanagerURL: '{{ with .ExternalURL }}{{ . }}/alerts{{ end }}',
  __description: '',
  __subject: [
    '{{ $others := .CommonLabels.Remove .GroupLabels.Names }}',
    '[{{ toUpper .Status }}{{ with .Alerts.Firing }}:{{ len . }}{{ end }}] ',
    '{{ if .CommonAnnotations.may_repeat }}(may repeat) {{ end }}',
    '{{ join " " .GroupLabels.Values }} ',
    '{{ if $others }}({{ join " " $others.Values }}){{ end }}',
  ].join(''),
  __pairs: '{{ range .SortedPairs }}{{ printf " - %s = %s\\n" .Name .Value }}{{ end }}',
  __text_alert_list: [
    '{{ range . }}Labels:',
    '{{ template "__pairs" .Labels }}Annotations:',
    '{{ template "__pairs" .Annotations }}Source: {{ .GeneratorURL }}',
    '{{ end }}',
  ].join('\n'),
  __text_alert_list_markdown: [
    '{{ range . }}',
    'Labels:',
    '{{ template "__pairs" .Labels }}',
    'Annotations:',
    '{{ template "__pairs" .Annotations }}',
    'Source: {{ .GeneratorURL }}',
    '{{ end }}',
  ].join('\n'),
  __html_pairs: '<ul>{{ range .SortedPairs }}<li>{{ .Name }} = {{ .Value }}</li>{{ end }}</ul>',
  __html_alert_list: [
    '{{ range . }}<b>Labels</b>{{ template "__html_pairs" .Labels }}',
    '<b>Annotations</b>{{ template "__html_pairs" .Annotations }}',
    '<p><a href="{{ .GeneratorURL }}">Source</a></p>{{ end }}',
  ].join('\n'),
  __text_alerts: byStatus((text) => text, '__text_alert_list'),
  __markdown_alerts: byStatus((text) => `# ${text}`, '__text_alert_list_markdown'),
  __annotated_alerts: '{{ join " " .CommonAnnotations.Values }}\n{{ template "__text_alerts" . }}',
  __status_color: '{{ if .Alerts.Firing }}danger{{ else }}good{{ end }}',
  __linked_subject: '{{ template "__subject" . }} | {{ template "__alertmanagerURL" . }}',
  __nothing: '',
  'email.default.html': [
    '<h2><a href="{{ template "__alertmanagerURL" . }}">{{ template "__subject" . }}</a></h2>',
    byStatus((text) => `<h3>${text}</h3>`, '__html_alert_list'),
  ].join('\n'),
};

/** The templates of receivers, by the shared one that they stand for. */
const ALIASES = {
  __alertmanager: [
    'slack.default.username',
    'pagerduty.default.client',
    'mattermost.default.username',
    'victorops.default.monitoring_tool',
    'rocketchat.default.alias',
  ],
  __alertmanagerURL: [
    'slack.default.titlelink',
    'pagerduty.default.clientURL',
    'opsgenie.default.source',
    'pushover.default.url',
    'mattermost.default.titlelink',
    'rocketchat.default.titlelink',
  ],
  __description: ['slack.default.pretext', 'slack.default.text', 'slack.default.footer'],
  __subject: [
    'slack.default.title',
    'email.default.subject',
    'pagerduty.default.description',
    'opsgenie.default.message',
    'pushover.default.title',
    'discord.default.title',
    'msteamsv2.default.title',
    'msteams.default.title',
    'msteams.default.summary',
    'mattermost.default.title',
    'victorops.default.entity_display_name',
    'rocketchat.default.title',
  ],
  __text_alert_list: ['pagerduty.default.instances'],
  __text_alerts: ['telegram.default.message', 'discord.default.message'],
  __markdown_alerts: ['msteamsv2.default.text', 'msteams.default.text', 'mattermost.default.text'],
  __annotated_alerts: [
    'opsgenie.default.description',
    'pushover.default.message',
    'victorops.default.state_message',
    'webex.default.message',
  ],
  __status_color: ['slack.default.color', 'mattermost.default.color'],
  __linked_subject: ['slack.default.fallback', 'mattermost.default.fallback'],
  __nothing: [
    'slack.default.callbackid',
    'slack.default.iconemoji',
    'slack.default.iconurl',
    'discord.default.content',
    'rocketchat.default.emoji',
    'rocketchat.default.iconurl',
    'rocketchat.default.text',
  ],
};

const define = (name: string, body: string): string => `{{ define "${name}" }}${body}{{ end }}`;

/** Their definitions, as a template file would contain them. */
export const DEFAULT_TEMPLATES = [
  ...Object.entries(SHARED).map(([name, body]) => define(name, body)),
  ...Object.entries(ALIASES).flatMap(([shared, names]) =>
    names.map((name) => define(name, `{{ template "${shared}" . }}`)),
  ),
].join('');
