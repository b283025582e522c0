import { STANDING_MS } from '#bench/real/conformance/explanation.ts';
import { FAULTS } from '#bench/real/conformance/faults.ts';
import { LIMIT_FAULT } from '#bench/real/conformance/limit-trial.ts';
import type { Finding, Outcome } from '#bench/real/conformance/outcome.ts';
import { readResults } from '#bench/real/conformance/results.ts';
import type { Results } from '#bench/real/conformance/results.ts';
import { systemOf, SYSTEMS } from '#lib/systems/registry.ts';

import { code, page, table } from './markdown.ts';

/** The page of a system in `docs/systems`. */
export const pageOf = (id: string): string =>
  `${systemOf(id)?.tried !== undefined ? id.replace(/^kafka-.*/, 'kafka') : 'own-services'}.md`;

const BY_NAME = SYSTEMS.toSorted((a, b) => a.id.localeCompare(b.id, 'en'));
const resultsOf = (id: string): Results[] =>
  [...readResults().values()].filter(({ system }) => system === id);

/** How many of the outages raised a critical alert in time. */
const foundIn = (outcomes: readonly Outcome[], by: 'with' | 'without'): string => {
  const outages = outcomes.filter(({ isOutage }) => isOutage);
  const found = outages.filter((outcome) => !outcome[by].mistakes.includes('no critical alert in time'));
  const late = outages.filter((outcome) => outcome[by].alert !== null).length - found.length;
  return `${found.length} of ${outages.length}${late > 0 ? `, and ${late} later` : ''}`;
};

const summaryOf = (id: string): string[] => {
  const outcomes = resultsOf(id).flatMap((results) => Object.values(results.outcomes));
  if (outcomes.length === 0) return ['not run', '', '', ''];
  const right = outcomes.filter((outcome) => outcome.with.mistakes.length === 0);
  const grades = resultsOf(id).flatMap(({ explanations = {} }) => Object.values(explanations));
  const counts = ['right', 'unknown', 'wrong'].map((grade) => grades.filter((each) => each === grade).length);
  return [
    `${right.length} of ${outcomes.length}`,
    foundIn(outcomes, 'with'),
    foundIn(outcomes, 'without'),
    counts.join(' / '),
  ];
};

export const systemsPage = (): string =>
  page('Systems', [
    'To monitor a cluster, open the page of its system and copy the configuration. Each page also lists the settings that decide whether the system accepts writes. With `system: auto`, the default, Quorate detects the system.',
    'The systems aren’t equally well proven. The last four columns are from the [conformance suite](../reference/conformance.md), which breaks a real cluster in many ways while the system’s own client writes. An **experimental** system was never run: Quorate reads it by its documentation and source alone. Versions that aren’t listed were never tried.',
    table(
      [
        'System',
        '`system`',
        'Tried on a real cluster',
        'Faults judged right, with the write check',
        'Outages paged in 20 s, with it',
        'Without it',
        'Causes: right / not known / wrong',
      ],
      BY_NAME.map(({ id, name, tried = 'the sample cluster' }) => [
        `[${name}](${pageOf(id)})`,
        code(id),
        tried ?? '**experimental**',
        ...summaryOf(id),
      ]),
    ),
    '[Load on your clusters](../load.md) says how many requests a member gets, and [Footprint](../reference/footprint.md) what they are and what they leave in its log. [Where credentials go](../credentials.md) lists what each system gets.',
    'Quorate also monitors the nodes of [Kubernetes](kubernetes.md), anything that [answers HTTP or TCP](../heartbeats.md) or [pushes heartbeats](../heartbeats.md#pushed-heartbeats), and [clusters of which it has only the metrics](../clusters-from-metrics.md).',
  ]);

const cellOf = ({ alert, warning, mistakes }: Finding): string =>
  [
    warning === undefined
      ? alert === null
        ? 'no page'
        : `${code(alert.name)} after ${alert.seconds} s`
      : `${code(warning.name)} ${warning.seconds} s before`,
    ...mistakes.map((each) => `**${each}**`),
  ].join('; ');

const ALL_FAULTS = [...FAULTS, LIMIT_FAULT];
const GRADES = { right: 'right', unknown: 'not known', wrong: '**wrong**', none: '' };

const rowsOf = ({ outcomes, explanations }: Results): string[][] =>
  ALL_FAULTS.flatMap(({ name }) => {
    const outcome = outcomes[name];
    if (outcome === undefined) return [];
    const { isOutage, gapSeconds } = outcome;
    const writes = isOutage ? 'stop' : gapSeconds === 0 ? 'go on' : `pause for ${gapSeconds} s`;
    return [
      [
        code(name),
        writes,
        cellOf(outcome.with),
        cellOf(outcome.without),
        GRADES[explanations?.[name] ?? 'none'],
      ],
    ];
  });

export const conformancePage = (): string =>
  page('Conformance', [
    'Use this page to see what Quorate can and can’t tell about your system. Each system got the same faults on a real cluster, while its own client wrote once a second. After a failure, that client turned to the next member. All clusters except that of OpenSearch had TLS and logins. Two built Quorates watched, one with the [write check](../write-check.md) and one without.',
    'An outage is a time of 20 s in which every write fails, and must raise a critical alert within those 20 s. A harmless step must page nobody. Whatever ok-to-stop or the failure tolerance allowed was stopped, during the fault and right after its repair, and writes had to go on. Mistakes are in bold.',
    `The column **Cause** grades the explanation with the write check, on a replay of what the members responded. It is _right_ if Quorate names what was done to the cluster, and _not known_ if it only says what it saw, such as that a member has stopped or hangs. It is _wrong_ if a false cause or a misleading next step stands for ${STANDING_MS / 1000} s. The column is empty if there was no lasting explanation, or no recording.`,
    table(
      ['Fault', 'What happens'],
      ALL_FAULTS.map(({ name, meaning }) => [code(name), meaning]),
    ),
    'Each result is from one run, with all programs on one machine with two cores. Most runs shared that machine with those of one or two other systems, which makes alerts somewhat later. To repeat one, see [the suite](../../bench/README.md#the-conformance-suite).',
    ...BY_NAME.flatMap(({ id }) => resultsOf(id)).flatMap((results) => [
      `## ${results.tried}`,
      table(['Fault', 'Writes', 'With the write check', 'Without', 'Cause'], rowsOf(results)),
    ]),
  ]);
