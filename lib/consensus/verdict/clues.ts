import { harmsClients } from '#lib/model/clusters/finding.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';
import { CLUE_FAULTS } from '#lib/model/evidence/clue.ts';
import type { Clue, Clues } from '#lib/model/evidence/clue.ts';
import type { Ms } from '#lib/model/time.ts';

import type { Facts } from '../findings/facts.ts';
import { KINDS } from '../findings/registry.ts';
import type { Finding, FindingKind } from '../findings/registry.ts';
import { isDirect, namesCause } from '../findings/stored.ts';
import { sinceOf } from './planning.ts';
import { effectOfKind, rank } from './ranking.ts';

/** A trouble is found within this time of its cause. */
const FOUND_MS: Ms = 25_000;
/** A fault that ends a process does so at once. The clocks may differ a little. */
const DYING_MS: Ms = 10_000;
/** A member that works on has got over what it logged this long ago. */
const RECENT_MS: Ms = 90_000;
/** Clients may take a while to run into a new setting. */
const SETTING_MS: Ms = 3_600_000;

/** These say how a member fails, and leave open why. */
const UNEXPLAINED: readonly FindingKind[] = ['hangs', 'restart-loses-data', 'state-fault'];
const POD_SYMPTOMS: readonly string[] = ['crash-loop', 'exit'];
const ORDER: readonly string[] = Object.keys(CLUE_FAULTS);

/** The settings that a finding names, by its reason or else its kind. */
const NAMED_SETTINGS: Readonly<Record<string, RegExp>> = {
  'connection-limit': /^(?:max_connections|maxclients|maxClientCnxns|superuser_reserved_connections)$/,
  readonly: /^(?:(?:super_|default_transaction_)?read_only|cluster\.blocks\.read_only\w*)$/,
  blocked: /^cluster\.blocks\./,
  replicas:
    /^(?:synchronous_standby_names|min-replicas-to-write|rpl_semi_sync_\w*(?:enabled|_count|timeout))$/,
  insync: /^min\.insync\.replicas$/,
  memory: /^maxmemory(?:-policy)?$/,
  saving: /^(?:dir|dbfilename)$/,
  flood: /^cluster\.routing\.allocation\.disk\.watermark\./,
  maxshards: /^cluster\.max_shards_per_node$/,
  resources: /^(?:disk_free_limit|mem_limit)$/,
};

const isExplained = (finding: Finding): boolean =>
  finding.pods?.some(({ reason }) => !POD_SYMPTOMS.includes(reason)) ??
  ((isDirect(finding) && !UNEXPLAINED.includes(finding.kind)) || namesCause(finding));

/** Whether clients notice a finding, so that its cause may be in any member. */
const isFelt = (finding: Finding): boolean =>
  KINDS[finding.kind].role === 'impact' &&
  (harmsClients(effectOfKind(finding)) || effectOfKind(finding) === 'slows');

/** Whether a clue fits what is wrong with its member, and has come with it. */
const explains = (clue: Clue, trouble: Finding, facts: Facts): boolean => {
  const { node, fault, firstAt, lastAt, peer } = clue;
  const { state, withheld, isCrashed = false, silentSince, condition } = facts.liveness(node);
  const isSilent = (state === 'down' || state === 'suspect') && !withheld;
  const hasRestarted = state === 'recovering' || (condition !== undefined && condition.kind !== 'slow');
  if (CLUE_FAULTS[fault] === 'stop' && !isSilent && !hasRestarted) return false;
  if (CLUE_FAULTS[fault] === 'stall' && isCrashed) return false;
  // Beside a member that is away, nobody can connect to it.
  if (peer !== undefined && [node, peer].some((each) => facts.liveness(each).state !== 'up')) return false;
  const foundAt = sinceOf(trouble, facts);
  const began = isCrashed ? Math.min(silentSince ?? foundAt, foundAt) - DYING_MS : foundAt - FOUND_MS;
  const hasComeWith = firstAt < foundAt + RECENT_MS;
  // What has stopped a member, or all writes, is often logged only once.
  if (hasComeWith && peer === undefined && (isSilent || isFelt(trouble))) return firstAt >= began;
  // A later error may say why a member doesn't start again. Beside one that runs, it is probably about something else.
  const mayComeLater = isSilent || CLUE_FAULTS[fault] === 'stall';
  return firstAt >= began && (hasComeWith || mayComeLater) && facts.now - lastAt < RECENT_MS;
};

/** The best clue of each member that is in trouble for a reason that isn't known. */
const fitting = (troubles: readonly Finding[], faults: Clues['faults'], facts: Facts): Clue[] => {
  const explained = troubles.filter(isExplained);
  const isOpen = (node: NodeId): boolean => explained.every(({ subjects = [] }) => !subjects.includes(node));
  // Members that have ended account for the impact, whatever the others log about it.
  const isAccountedFor =
    explained.length > 0 || facts.nodes.some(({ node }) => facts.liveness(node).isCrashed);
  const isAbout = (trouble: Finding, { node, peer = node }: Clue): boolean =>
    isFelt(trouble)
      ? !isAccountedFor
      : (KINDS[trouble.kind].role === 'cause' || effectOfKind(trouble) === 'hides') &&
        [node, peer].some((each) => trouble.subjects?.includes(each));
  const all = faults
    .filter((clue) => isOpen(clue.node))
    .filter((clue) => troubles.some((trouble) => isAbout(trouble, clue) && explains(clue, trouble, facts)))
    .sort((a, b) => ORDER.indexOf(a.fault) - ORDER.indexOf(b.fault));
  const best = (node: NodeId | undefined): Clue | undefined => all.find((each) => each.node === node);
  // A member with a fault of its own may also fail to take connections.
  return all.filter(
    (clue) => clue.fault === best(clue.node)?.fault && (best(clue.peer) ?? clue).fault === clue.fault,
  );
};

const withSetting = (finding: Finding, changes: Clues['changes'], facts: Facts): Finding => {
  const { subjects = [], reason = finding.kind, state } = finding;
  const since = sinceOf(finding, facts);
  // Some states are settings, such as Galera's `wsrep_desync`.
  const states = facts.ownReports
    ?.flatMap(({ states: seen }) => seen)
    .filter((seen) => state !== undefined && seen.state?.meaning === state.meaning);
  const isNamed = (name: string): boolean =>
    NAMED_SETTINGS[reason]?.test(name) ?? states?.some(({ words }) => words.startsWith(`${name}: `)) ?? false;
  // One that was changed after the trouble began is an attempt to repair it.
  const changed = changes.findLast(
    ({ node, name, after, before }) =>
      isNamed(name) &&
      (subjects.length === 0 || subjects.includes(node)) &&
      after <= since &&
      before > since - SETTING_MS,
  );
  return changed === undefined ? finding : { ...finding, setting: changed.name };
};

/**
 * Adds the causes that a closer look has found. A clue is never a trouble by itself, and changes no level: it counts only if it
 * can explain a trouble of its member, and is new since just before that.
 */
export const withClues = (findings: readonly Finding[], facts: Facts): readonly Finding[] => {
  const { faults = [], changes = [] } = facts.clues ?? {};
  if (faults.length + changes.length === 0) return findings;
  const troubles = findings.filter((each) => each.isPlanned !== true && effectOfKind(each) !== 'none');
  const named = findings.map((each) => (troubles.includes(each) ? withSetting(each, changes, facts) : each));
  const all = [...Map.groupBy(fitting(troubles, faults, facts), ({ fault }) => fault)].reduce(
    (known, [kind, clues]): readonly Finding[] => {
      const present = known.find((each) => each.kind === kind && each.isPlanned !== true);
      const nodes = new Set([
        ...(present?.subjects ?? []),
        ...clues.flatMap(({ node, peer = node }) => [node, peer]),
      ]);
      const subjects = facts.nodes.map(({ node }) => node).filter((node) => nodes.has(node));
      return [...known.filter((each) => each !== present), { ...present, kind, subjects }];
    },
    named,
  );
  return rank(all).effect === rank(findings).effect ? all : named;
};
