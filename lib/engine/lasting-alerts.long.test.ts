import assert from 'node:assert/strict';
import { after, test } from 'node:test';

import * as fc from 'fast-check';

import { startReceiver } from '#bench/harness/receiver.ts';
import type { RuleDraft } from '#lib/alerting/rules/rule.ts';

import { startLongRun } from './testdata/long-run.ts';
import type { Pod } from './testdata/long-run.ts';

const [MINUTE, HOUR] = [60_000, 3_600_000];
/** A fault has its alert after this time, and a repair its resolution. That includes `max_silence`. */
const [ALERT_MS, RESOLVE_MS] = [40_000, 60_000];
/** A message about the state before a change may arrive for this long. */
const LATE_MS = 15_000;

const RULE: RuleDraft = {
  group: 'own',
  kind: 'alert',
  name: 'Errors',
  expr: 'rate(errors_total[15s]) > 1',
  forMs: 0,
  keepFiringForMs: 0,
  labels: { severity: 'critical' },
  annotations: {},
  enabled: true,
};

const FAULTS = { isDead: 'ready-NodeDown', isFailing: 'own' } as const;
type Fault = keyof typeof FAULTS;

const action = fc.record({
  what: fc.constantFrom(
    ...(['isDead', 'isDead', 'isDead', 'isFailing', 'isFailing', 'step', 'step', 'step'] as const),
    ...(['restart', 'freeze', 'replace', 'join', 'fill', 'rename', 'threshold', 'acknowledge'] as const),
  ),
  pod: fc.nat(2),
  ms: fc.constantFrom(3000, 20_000, MINUTE, 10 * MINUTE, 8 * HOUR),
  isBack: fc.boolean(),
  seconds: fc.constantFrom(1, 7, 45, 65),
});
type Action = typeof action extends fc.Arbitrary<infer T> ? T : never;

const receiver = await startReceiver();
after(receiver.stop);

const play = async (actions: readonly Partial<Action>[]): Promise<void> => {
  receiver.received.length = 0;
  let made = 0;
  const newPod = (): [string, Pod] => [`pod${(made += 1)}:1`, { isDead: false, isFailing: false, errors: 0 }];
  const pods = new Map([newPod(), newPod(), newPod()]);
  const quorate = await startLongRun(receiver.url, pods);
  const now = quorate.system.mono;
  let draft = RULE;
  const edit = (id: string | null) =>
    quorate
      .run()
      .alerting.rules.edit([
        { id, change: id === null ? 'created' : 'edited', draft, expected: null, actor: null },
      ]);
  /** By fault and pod: the time that Quorate has run since it began or ended, and whether the receiver takes it to last. */
  const ages = new Map<string, number>();
  const told = new Set<string>();
  const acknowledged = new Set<string>();

  const check = (ruleId: string): void => {
    const alerts = [...quorate.run().projection().alerts.values()];
    for (const { status, labels, annotations } of receiver.received
      .splice(0)
      .flatMap(({ body }) => body.alerts)) {
      const fault =
        labels.alertname === 'NodeDown' ? 'isDead' : labels.alertname?.startsWith('Errors') && 'isFailing';
      if (!fault) continue;
      const name = labels.node ?? labels.instance ?? '';
      const key = `${fault} ${name}`;
      if (status === 'firing') {
        const isRecent = pods.get(name)?.[fault] === true || (ages.get(key) ?? Infinity) < RESOLVE_MS;
        assert.ok(isRecent || told.has(key), `${key} is a false alarm`);
        told.add(key);
      } else {
        told.delete(key);
        assert.ok(annotations.resolved_reason, `the end of ${key} has no reason`);
        assert.ok(
          pods.get(name)?.[fault] !== true || (ages.get(key) ?? 0) < LATE_MS,
          `${key} is said to have recovered`,
        );
      }
    }
    for (const [key, ageMs] of ages) {
      const [fault, name = ''] = key.split(' ') as [Fault, string];
      const alert = alerts.find(
        (each) =>
          each.ruleId === (fault === 'isDead' ? FAULTS.isDead : ruleId) &&
          (each.labels.node ?? each.labels.instance) === name,
      );
      const calmMs = Math.min(ageMs, now() - quorate.startedAt());
      const isBroken = pods.get(name)?.[fault] === true;
      if (isBroken && calmMs >= ALERT_MS)
        assert.deepEqual([alert?.state, told.has(key)], ['firing', true], `${key} has no alert`);
      if (isBroken && acknowledged.has(key))
        assert.ok(alert?.acknowledgement, `${key} has lost its acknowledgement`);
      // After a gap, a target that was removed meanwhile is awaited for five minutes.
      const mayWait = fault === 'isFailing' && !pods.has(name) && now() - quorate.startedAt() < 6 * MINUTE;
      const isFlapping = alert?.held?.by === 'flapping' && calmMs < 6 * MINUTE;
      if (!isBroken && !mayWait && !isFlapping && calmMs >= RESOLVE_MS)
        assert.deepEqual([alert, told.has(key)], [undefined, false], `${key} goes on`);
    }
  };

  try {
    const [ruleId = ''] = await edit(null);
    for (const { what, pod = 0, ms = 0, isBack = false, seconds = 45 } of [
      { seconds: 20 },
      ...actions,
      { seconds: 65 },
    ] as Partial<Action>[]) {
      const [name, state] = [...pods].at(-1 - pod) ?? assert.fail();
      const changed = (fault: Fault): void => {
        ages.set(`${fault} ${name}`, 0);
        acknowledged.delete(`${fault} ${name}`);
      };
      if (what === 'isDead' || what === 'isFailing') {
        state[what] = !state[what];
        changed(what);
      } else if (what === 'replace') {
        pods.delete(name);
        pods.set(...newPod());
        changed('isDead');
        changed('isFailing');
        await quorate.reload();
      } else if (what === 'join') {
        pods.set(...newPod());
        await quorate.reload();
      } else if (what === 'rename' || what === 'threshold') {
        draft =
          what === 'rename'
            ? { ...draft, name: `Errors${now()}` }
            : { ...draft, expr: `rate(errors_total[15s]) > ${pod + 1}` };
        await edit(ruleId);
      } else if (what === 'acknowledge' && state.isDead && (ages.get(`isDead ${name}`) ?? 0) >= ALERT_MS) {
        const alerts = [...quorate.run().projection().alerts.values()].flatMap(({ id, labels }) =>
          labels.node === name ? id : [],
        );
        await quorate.run().alerting.alerts.acknowledge({ alerts, by: 'ops', until: null, actor: 'ops' });
        acknowledged.add(`isDead ${name}`);
      } else if (what === 'step') quorate.system.offsetMs += isBack ? -ms : ms;
      else if (what === 'restart') await quorate.restart(ms);
      else if (what === 'freeze') quorate.freeze(ms);
      else if (what === 'fill') quorate.run().fill();
      for (let i = 0; i < seconds; i += 1) {
        await quorate.second();
        for (const [key, ageMs] of ages) ages.set(key, ageMs + 1000);
        check(ruleId);
      }
    }
  } finally {
    await quorate.stop();
  }
};

const BOTH = [
  { what: 'isDead', seconds: 1 },
  { what: 'isFailing' },
  { what: 'acknowledge', seconds: 1 },
] as const;

test('after the clock was set back, alerts go on and new faults have theirs at once', async () => {
  for (const ms of [3000, MINUTE, 2 * HOUR])
    await play([
      ...BOTH,
      { what: 'step', ms, isBack: true, seconds: 1 },
      { what: 'isDead', pod: 1, seconds: 1 },
      { what: 'isFailing', pod: 1 },
    ]);
});

test('a step back into a fault that is over raises no alarm', async () => {
  await play([
    ...BOTH,
    { what: 'isDead', seconds: 1 },
    { what: 'isFailing', seconds: 65 },
    { what: 'step', ms: 90_000, isBack: true },
  ]);
});

test('alerts and acknowledgements outlast a step forward, a stop and a freeze', async () => {
  await play([...BOTH, ...(['step', 'restart', 'freeze'] as const).map((what) => ({ what, ms: 8 * HOUR }))]);
});

test('a pod that joins when there is no room for series has its alert', async () => {
  await play([{ what: 'fill', seconds: 1 }, { what: 'join', seconds: 7 }, { what: 'isDead' }]);
});

test('the alert of a pod that is removed ends', async () => {
  await play([{ what: 'isDead' }, { what: 'replace' }]);
});

test('a rule that is renamed announces no recovery', async () => {
  await play([
    { what: 'isFailing' },
    { what: 'rename' },
    { what: 'restart', ms: 3000 },
    { what: 'isFailing' },
  ]);
});

test('whatever is broken has an alert and no recovery, and whatever was repaired has none, through any changes', async () => {
  await fc.assert(fc.property(fc.array(action, { minLength: 8, maxLength: 14 }), play), {
    numRuns: Number(process.env.QUORATE_RUNS ?? 6),
    endOnFailure: true,
  });
});
