import { z } from 'zod';

import { canonical } from './inbox.ts';
import type { Message, Webhook } from './inbox.ts';
import { branchesOf, holds, inhibits, INTERVALS, SECOND_SHIFT, textOf } from './routing.ts';
import type { Branch, Condition, Labels } from './routing.ts';
import type { Firing, Stream } from './streams.ts';
import { FLUSH_MS, SLOT_MS, slotOf } from './timing.ts';

/**
 * Judges explanations. What is true comes from the generator, which knows what it did to each alert, and from the
 * messages that the receivers got. None of Quorate's code is used.
 */

export const ExplanationSchema = z.object({
  notifications: z.array(
    z.object({
      receiver: z.string(),
      isSent: z.boolean(),
      texts: z.array(z.object({ code: z.string(), params: z.record(z.string(), z.unknown()) })),
    }),
  ),
});
export type Explanation = z.infer<typeof ExplanationSchema>['notifications'];
type Statement = Explanation[number]['texts'][number];

/** An alert at the end of a slot. */
export interface Situation {
  readonly tree: Branch;
  readonly stream: Stream;
  readonly origin: number;
  readonly slot: number;
  readonly alert: Firing;
  /** All messages of the stream, also later ones. */
  readonly messages: readonly Message[];
}

/** A statement's code and parameters, with times as slots and lists of matchers sorted. */
const wordsOf = ({ code, params }: Statement, origin: number): string => {
  const valueOf = (name: string, value: string): unknown => {
    if (name.endsWith('At')) return slotOf(Date.parse(value), origin);
    if (name !== 'needed' && name !== 'matchers') return value;
    return value
      .replaceAll(/^\{|\}$|\^\(\?:|\)\$/g, '')
      .split(/, ?/)
      .toSorted()
      .join();
  };
  const values = Object.entries(params).map(([name, value]) => [name, valueOf(name, String(value))]);
  return cause(code.replace('notified.', ''), Object.fromEntries(values));
};
const cause = (code: string, params: object): string => `${code} ${canonical(params)}`;
const listOf = (conditions: readonly Condition[]): string => conditions.map(textOf).toSorted().join();

const pathTo = (branch: Branch, to: Branch): Branch[] =>
  branch === to
    ? [to]
    : branch.children
        .filter((child) => branchesOf(child).includes(to))
        .flatMap((child) => [branch, ...pathTo(child, to)]);

/** Why the tree doesn't lead an alert to a branch; none: it does. */
const detoursOf = (tree: Branch, branch: Branch, labels: Labels): string[] => {
  const path = pathTo(tree, branch);
  const failing = path.flatMap(({ conditions }) => conditions.filter((each) => !holds(each, labels)));
  if (failing.length > 0)
    return failing.map(({ name: label }) => {
      const [needed, value] = [listOf(failing), labels[label]];
      return cause(value === undefined ? 'mismatch.missing' : 'mismatch', { needed, label, value });
    });
  const fits = ({ conditions }: Branch): boolean => conditions.every((each) => holds(each, labels));
  const by = (kind: string) => (other: Branch) =>
    cause(`diverted.${kind}`, { matchers: listOf(other.conditions), name: other.receiver });
  const earlier = path.slice(1).flatMap((step, depth) => {
    const siblings = path[depth]?.children ?? [];
    return siblings.slice(0, siblings.indexOf(step)).filter((sibling) => fits(sibling) && !sibling.continues);
  });
  return [...earlier.map(by('earlier')), ...branch.children.filter(fits).map(by('child'))];
};

/** Everything that keeps a branch from sending the alert in this slot, whether or not it was sent before. */
const obstaclesOf = ({ stream, origin, slot, alert }: Situation, branch: Branch): string[] => {
  const { activeSilence: silence = null, firing = [] } = stream.slots[slot] ?? {};
  const found = firing
    .filter(({ labels }) => inhibits(labels, alert.labels))
    .map(({ labels }) => cause('inhibited', { source: labels.alertname }));
  if (silence !== null && (silence.condition === null || holds(silence.condition, alert.labels))) {
    const { title, author, until: untilAt } = silence;
    found.push(
      title === undefined ? cause('silenced', { author, untilAt }) : cause('maintenance', { title, untilAt }),
    );
  }
  const period = Math.floor((origin + slot * SLOT_MS + FLUSH_MS) / SLOT_MS);
  const muting = (branch.muted ?? []).filter((name) => INTERVALS[name](period));
  if (muting.length > 0) found.push(cause('interval.muted', { names: muting.join(', ') }));
  if (branch.active?.some((name) => INTERVALS[name](period)) === false)
    found.push(cause('interval.inactive', { names: branch.active.join(', ') }));
  const isSecondShift = slot >= SECOND_SHIFT[0] && slot < SECOND_SHIFT[1];
  if (branch.rotation?.isFirst === isSecondShift) {
    // After the override, the first receiver is on call for the rest of its week.
    const untilAt = SECOND_SHIFT.find((edge) => edge > slot) ?? '*';
    found.push(cause('off-duty', { name: branch.rotation.other, untilAt }));
  }
  return found;
};

const groupOf = ({ groupBy }: Branch, labels: Labels): string =>
  canonical(
    Object.fromEntries(
      Object.entries(labels).filter(([name]) => groupBy[0] === '...' || groupBy.includes(name)),
    ),
  );

/** The slot in which the alert's group is next due, counting this one. */
const dueSlotOf = ({ stream, slot, alert }: Situation, branch: Branch): number => {
  if (!branch.isSlow) return slot;
  const group = groupOf(branch, alert.labels);
  const first =
    1 +
    stream.slots.findIndex(({ firing }) => firing.some(({ labels }) => groupOf(branch, labels) === group));
  return slot <= first ? first : slot + ((slot - first) % 2);
};

/** The slots in which the receiver was notified that the alert fires, and whether the group's last message says so. */
const heardOf = ({ origin, slot, alert, messages }: Situation, branch: Branch) => {
  const ofGroup = messages.flatMap((message) =>
    'webhook' in message &&
    message.webhook.receiver === branch.receiver &&
    canonical(message.webhook.groupLabels) === groupOf(branch, alert.labels) &&
    slotOf(message.at, origin) <= slot
      ? [message]
      : [],
  );
  const tells = ({ webhook }: { webhook: Webhook }): boolean =>
    webhook.alerts.some(
      ({ status, labels }) => status === 'firing' && canonical(labels) === canonical(alert.labels),
    );
  const slots = ofGroup.filter(tells).map(({ at }) => slotOf(at, origin));
  return { slots, isCurrent: ofGroup.slice(-1).some(tells) };
};

/** The causes that an explanation may name, or else what is wrong with the messages themselves. */
const truthOf = (situation: Situation, branch: Branch, isSaidSent: boolean): readonly string[] | string => {
  const { tree, slot, alert } = situation;
  const heard = heardOf(situation, branch);
  const last = heard.slots.at(-1) ?? -Infinity;
  const withheld = (causes: readonly string[]) =>
    last === slot ? `it was sent despite ${causes.join()}` : causes;
  const detours = detoursOf(tree, branch, alert.labels);
  if (detours.length > 0) return withheld(detours);
  const obstacles = obstaclesOf(situation, branch);
  if (obstacles.length > 0) return withheld(obstacles);

  const { by, until = 0 } = alert.acknowledgement ?? {};
  if (until > slot) {
    const causes = [
      until === Infinity
        ? cause('acknowledged', { by })
        : cause('acknowledged.until', { by, untilAt: until }),
    ];
    if (
      branch.escalateSlots !== undefined ||
      branch.rotation !== undefined ||
      heard.slots.length > 1 ||
      last < slot
    )
      return withheld(causes);
    return causes; // an acknowledgement doesn't keep the first message from an ordinary receiver
  }
  const escalatesAt = Math.max(alert.since, until) + (branch.escalateSlots ?? 0);
  if (escalatesAt > slot && !heard.isCurrent) return withheld([cause('escalates', { nextAt: escalatesAt })]);
  const due = dueSlotOf(situation, branch);
  if (due > slot && !isSaidSent)
    return heard.isCurrent && last >= alert.since ? 'it was sent' : [cause('waits', { nextAt: due })];
  if (!heard.isCurrent) return 'nothing withholds it, but it wasn’t sent';
  const every = branch.isSlow ? 2 : 1;
  const repeat = last + Math.ceil(branch.repeatMs / SLOT_MS / every) * every;
  if (repeat <= slot && due === slot) return 'it wasn’t repeated';
  return [cause('repeats', { nextAt: Math.max(repeat, due) })];
};

/** A verdict on what an explanation says about one receiver. */
export interface Verdict {
  /** The code of the cause that it names. */
  readonly code: string;
  /** Null: it is true. */
  readonly fault: string | null;
}

const verdictOf = (situation: Situation, branch: Branch, { isSent, texts }: Explanation[number]): Verdict => {
  const [reason = '', sent] = texts.map((text) => wordsOf(text, situation.origin)).toReversed();
  const code = reason.split(' ')[0] ?? '';
  const truth = truthOf(situation, branch, isSent);
  if (typeof truth === 'string') return { code, fault: `says ${reason}, but ${truth}` };
  if (![reason, reason.replace(/"untilAt":\d{3,}/, '"untilAt":"*"')].some((each) => truth.includes(each)))
    return { code, fault: `says ${reason} instead of ${truth.join(' or ')}` };
  const last = heardOf(situation, branch).slots.at(-1);
  const isSentTrue = isSent
    ? sent === cause('sent', { sentAt: last })
    : sent === undefined && last !== situation.slot;
  return {
    code,
    fault: isSentTrue ? null : `says ${sent ?? 'not sent'}, but it was last sent in slot ${last}`,
  };
};

/** The causes that the explanation of a resolution may name. */
const endTruthOf = (situation: Situation, branch: Branch): string[] => {
  const { origin, slot, alert, messages } = situation;
  const isSent = messages.some(
    (message) =>
      'webhook' in message &&
      message.webhook.receiver === branch.receiver &&
      slotOf(message.at, origin) === slot &&
      message.webhook.alerts.some(
        ({ labels, status }) => status === 'resolved' && canonical(labels) === canonical(alert.labels),
      ),
  );
  const dueAt = dueSlotOf(situation, branch);
  if (isSent || dueAt > slot) return [cause(isSent ? 'end.sent' : 'end.waits', { dueAt })];
  const obstacles = obstaclesOf(situation, branch).join('\n');
  const holding = {
    unwanted: !branch.sendsResolved,
    interval: /^interval/m.test(obstacles),
    muted: /^(?:silenced|maintenance|inhibited)/m.test(obstacles),
    unheard: !heardOf(situation, branch).isCurrent,
  };
  return Object.entries(holding).flatMap(([name, isTrue]) =>
    isTrue ? [cause(`end.${name}`, { dueAt })] : [],
  );
};

const endVerdictOf = (
  situation: Situation,
  branch: Branch,
  { isSent, texts }: Explanation[number],
): Verdict => {
  const said = texts.map((text) => wordsOf(text, situation.origin)).join();
  const [code = ''] = said.split(' ');
  const truth = endTruthOf(situation, branch);
  const isTrue = truth.includes(said) && isSent === (code === 'end.sent');
  return { code, fault: isTrue ? null : `says ${said} instead of ${truth.join(' or ') || 'sending it'}` };
};

/** Judges what an explanation says about each receiver. One that it leaves out is a fault, too. */
export const judge = (situation: Situation, explanation: Explanation): Verdict[] =>
  branchesOf(situation.tree).flatMap((branch) => {
    const entries = explanation.filter(({ receiver }) => receiver === branch.receiver);
    const hasEnded = situation.stream.slots[situation.slot]?.ended.includes(situation.alert) === true;
    // Receivers that the alert never reached have nothing to hear of its end.
    if (
      hasEnded &&
      entries.length === 0 &&
      detoursOf(situation.tree, branch, situation.alert.labels).length > 0
    )
      return [];
    const verdicts =
      entries.length === 0
        ? [{ code: 'none', fault: 'says nothing' }]
        : entries.map((entry) => (hasEnded ? endVerdictOf : verdictOf)(situation, branch, entry));
    return verdicts.map(({ code, fault }) => ({
      code,
      fault: fault === null ? null : `${branch.receiver}: ${fault}`,
    }));
  });
