import { message } from '#lib/messages/message.ts';
import type { CauseKind } from '#lib/model/clusters/finding.ts';
import { conditionText } from '#lib/model/clusters/node-condition.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';
import { QUORUM } from '#lib/model/clusters/quorum-rules.ts';
import { listed } from '#lib/model/strings/listed.ts';
import type { Text } from '#lib/model/text.ts';

import { groupsWithoutSpare } from '../findings/data.ts';
import type { Facts, Finding } from '../findings/facts.ts';
import { stoppedSentence } from './dependency-sentences.ts';
import { groupNames } from './group-names.ts';
import { elsewhere } from './node-sentences.ts';
import type { Ranking } from './ranking.ts';

const MAX_NODES = 5;
const MAX_LINKS = 4;

/** A finding, with its subjects as text and the first of them. */
type Named = Finding & { readonly nodes: string; readonly first: NodeId };
type Wording = (finding: Named, facts: Facts) => Text | null;

/** Lists nodes, with why the checks of the first one fail. */
const failing =
  (list: 'down' | 'suspect' | 'unheard' | 'unreadable'): Wording =>
  ({ nodes, first }, { liveness, cluster }) => {
    const { failure } = liveness(first);
    if (failure?.kind === 'delayed') return message('why.delayed', { nodes });
    if (failure !== undefined) return message('why.failing', { list, nodes, ...failure });
    const error =
      list === 'unreadable' ? cluster.members.find(({ node }) => node === first)?.readError : null;
    return error == null
      ? message(`why.${list}`, { nodes })
      : message('why.failing', { list, nodes, kind: 'answer', error: error.replace(/\.$/, '') });
  };

const down: Wording = (finding, facts) => {
  const { quorum } = facts.cluster;
  const works = facts.view?.hasQuorum === true && quorum !== null && quorum.margin.optimistic >= 0;
  const zones = works ? quorum.zones.flatMap(({ zone, losesQuorum }) => (losesQuorum ? zone : [])) : [];
  return zones.length === 0
    ? failing('down')(finding, facts)
    : message('why.down-zone', { nodes: finding.nodes, zones: zones.join(' / ') });
};

const condition: Wording = ({ first }, { nodes }) => {
  const worst = nodes.find(({ node }) => node === first)?.condition;
  return worst === undefined ? null : conditionText(first, worst);
};

const disagrees: Wording = ({ nodes }, { view }) => {
  const rule = view?.hasQuorum === true ? view.writes.quorum.rule : 'metadata';
  return QUORUM[rule].isByView
    ? message('why.not-primary', { rule, nodes })
    : message('why.disagrees', { rule, nodes, leader: view?.leader.node ?? null });
};

const groupsBehind: Wording = ({ subjects = [] }, { view }) => {
  const { unit, belowMinIsr = 0, underReplicated, worst = [] } = view?.groups ?? {};
  if (subjects.length > 0)
    return message('why.replicas-behind', {
      nodes: listed(subjects, MAX_NODES),
      names: groupNames(
        worst.map(({ id }) => id),
        underReplicated,
      ),
    });
  return belowMinIsr > 0
    ? message('why.groups-below-min', { groups: `${unit} ${belowMinIsr}` })
    : message('why.groups-behind', { groups: `${unit} ${underReplicated}` });
};

const OF_CAUSE: Readonly<Record<CauseKind, Wording>> = {
  withheld: ({ nodes }) => message('why.withheld', { nodes }),
  unstarted: ({ nodes }) => message('why.unstarted', { nodes }),
  down,
  suspect: failing('suspect'),
  condition,
  recovering: ({ nodes }) => message('why.recovering', { nodes }),
  returning: ({ nodes }) => message('why.recovering', { nodes }),
  unheard: failing('unheard'),
  alarm: (_finding, { view }) => message('why.alarm', { alarms: view?.alarms.join(', ') ?? null }),
  'not-serving': ({ nodes }) => message('why.not-serving', { nodes }),
  stuck: ({ nodes, subjects = [] }) => message('why.stuck', { nodes, count: subjects.length }),
  'no-connections': ({ nodes, error = '' }) => message('why.no-connections', { nodes, error }),
  'slow-disk': ({ nodes }) => message('why.slow-disk', { nodes }),
  'write-check-broken': ({ error = '' }) =>
    message('why.write-check-broken', { error: error.replace(/\.$/, '') }),
  disagrees,
  links: (_finding, { cluster }) => {
    const links = cluster.brokenLinks.flatMap(({ from, to, by }) =>
      by === 'member' ? `${from} → ${to}` : [],
    );
    return message('why.links', { links: listed(links, MAX_LINKS) });
  },
  stalled: () => message('why.stalled'),
  lagging: ({ nodes }) => message('why.lagging', { nodes }),
  diverged: ({ nodes }) => message('why.diverged', { nodes }),
  'groups-behind': groupsBehind,
  'log-offline': (_finding, { view }) => {
    const places = view?.writes.replicas?.offline?.map(({ node, directory }) => `${node}:${directory}`) ?? [];
    return message('why.log-offline', { directories: listed(places, MAX_NODES), count: places.length });
  },
  'few-replicas': (_finding, { view }) =>
    view && message('why.few-replicas', { names: groupNames(groupsWithoutSpare(view)) }),
  unread: failing('unreadable'),
  contested: ({ nodes }) => message('why.contested', { nodes }),
  'no-lock': () => message('why.no-lock'),
  'holder-stopped': ({ nodes }) => message('why.holder-stopped', { nodes }),
  'holder-silent': ({ nodes }) => message('why.holder-silent', { nodes }),
  unpromotable: ({ nodes }) => message('why.unpromotable', { nodes }),
  unfenced: ({ nodes }) => message('why.unfenced', { nodes }),
  unlisted: (_finding, { view }) =>
    message('why.unmonitored', { members: view?.writes.rules.unlisted.length ?? 0 }),
  removed: ({ nodes }) => message('why.missing', { nodes }),
  maintenance: ({ nodes }) => message('why.maintenance', { nodes }),
  'dependency-alone': ({ dependency = '' }) => message('why.dependency-alone', { dependency }),
  'dependency-unknown': ({ dependency = '' }) => message('why.dependency-unknown', { dependency }),
  assumption: (_finding, { view }) =>
    message('why.assumes', { assumes: view?.writes.rules.assumes ?? 'other' }),
};

/** Why a cluster has its verdict; null: nothing more is known. */
export const reasonOf = (ranking: Ranking, facts: Facts): Text | null => {
  if (stoppedSentence(ranking, facts) !== null) return null;
  const [impact] = ranking.impacts;
  const [cause] = ranking.causes;
  const named = (finding: Finding): Named => {
    const { subjects = [] } = finding;
    // Each voter matters, but a job may have thousands of nodes.
    const nodes = listed(subjects, facts.view?.hasQuorum === true ? Infinity : MAX_NODES);
    return { ...finding, nodes, first: subjects[0] ?? '' };
  };
  if (impact?.kind === 'split') return message('why.split', { nodes: named(impact).nodes });
  if (impact?.kind === 'unreadable' || impact?.kind === 'leader-unreadable')
    return message('why.unreadable', { nodes: named(impact).nodes });
  if (impact?.kind === 'nodes-degraded') return condition(named(impact), facts);
  if (impact?.domain !== undefined) return elsewhere(facts.cluster.name, impact.domain);
  return cause === undefined ? null : OF_CAUSE[cause.kind](named(cause), facts);
};
