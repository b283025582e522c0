import assert from 'node:assert/strict';
import { test } from 'node:test';

import { loadConfig } from '#lib/settings/load.ts';
import { formatDuration, parseDuration } from '#lib/model/time.ts';
import type { Ms } from '#lib/model/time.ts';

import { createDispatcher } from '../dispatch.ts';
import type { NotificationLogEntry } from '../notification-log.ts';
import type { Route } from '../route.ts';
import type { RoutedAlert } from '../routed-alert.ts';
import { createRoster } from '../rotation.ts';
import { createSilencer, silenceMatchers } from '../../silences/silence.ts';
import type { Silence } from '../../silences/silence.ts';

/*
 * Transcripts of notifications. After the configuration, a line is a time with something that
 * happens then:
 *   10s  DiskFull node=a severity=page   an alert fires
 *   15s  NoLeader cluster=kv builtin     one of a built-in rule does; `incident=1` and `for=15s` are no labels
 *   18s  NoLeader cluster=kv kept        only `keep_firing_for` keeps it firing, until it `holds` again
 *   20s  DiskFull node=a resolved        the alert of this name and node resolves
 *   30s  ops fails                       the receiver accepts no messages until `ops works`
 *   35s  silence 1h node="a"             alerts that the matcher selects are silenced for an hour
 *   37s  acknowledge 1h                  somebody takes care of all firing alerts for an hour; without a time: to their end
 *   40s  restart                         Quorate starts again with what it had stored
 *   50s  stop                            it doesn't run until `restart`
 *   1h   end
 * The indented lines are the messages, with the time, the receiver, the labels of the group, and its alerts.
 */

const msOf = (text: string): Ms => parseDuration(text) ?? assert.fail(`no duration: ${text}`);

type Source = 'alertmanager.yml' | 'file' | 'ui';

const writtenIn = ({ source: _file, ...route }: Route, source: Source): Route => ({
  ...route,
  ...(source !== 'alertmanager.yml' && { source }),
  routes: route.routes.map((child) => writtenIn(child, source)),
});

const play = (source: Source, config: string, lines: readonly string[]): string[] => {
  const loaded = loadConfig(config, 'q.yml');
  assert.ok(loaded.ok, JSON.stringify(loaded));
  const { route, receivers, rotations } = loaded.config.notify ?? assert.fail('no notify block');
  const byId = new Map(receivers.map((receiver) => [receiver.id, receiver]));
  const stored = new Map<string, NotificationLogEntry>();
  const alerts = new Map<string, RoutedAlert>();
  const kept = new Set<string>();
  const failing = new Set<string>();
  const acknowledged = new Map<string, Ms>();
  const silences: Silence[] = [];
  let silencer = createSilencer(silences);
  const start = (at: Ms) =>
    createDispatcher([writtenIn(route, source)], byId, stored.values(), alerts.values(), at, {
      isMuted: ({ labels }, now) => silencer.silencedBy(labels, now).length > 0,
      acknowledgedUntil: (id) => acknowledged.get(id) ?? 0,
      isOnCall: createRoster(rotations),
      isKept: ({ id }) => kept.has(id),
    });
  let dispatcher = start(0);
  let isRunning = true;
  const log: string[] = [];

  const flush = (at: Ms): void => {
    const made = dispatcher.flush(at);
    const ends = made.notifications.map(({ group, key, alerts: sent }) => {
      const name = byId.get(group.receiver)?.name ?? '';
      const nodes = (isFiring: boolean): string =>
        sent
          .filter(({ endsAt }) => (endsAt === null) === isFiring)
          .map(({ labels }) => labels.node ?? labels.alertname)
          .join(' ');
      const resolved = nodes(false) === '' ? '' : `resolved ${nodes(false)}`;
      const shown = [nodes(true), resolved].filter((text) => text !== '').join(', ');
      const isTaken = !failing.has(name);
      const labels = Object.values(group.labels).join(' ');
      log.push(`  ${formatDuration(at)} ${name} [${labels}]: ${shown}${isTaken ? '' : ' (failed)'}`);
      return dispatcher.settled(group.id, key, isTaken);
    });
    for (const { remembered, forgotten } of [made, ...ends]) {
      for (const entry of remembered) stored.set(entry.id, entry);
      for (const id of forgotten) stored.delete(id);
    }
    for (const { id, endsAt } of [...alerts.values()])
      if (endsAt !== null && !dispatcher.holds(id)) alerts.delete(id);
  };

  const happen = (words: readonly string[], at: Ms): void => {
    const [name = '', second = ''] = words;
    if (name === 'restart') {
      dispatcher = start(at);
      isRunning = true;
    } else if (name === 'stop') isRunning = false;
    else if (name === 'silence') {
      const matchers = silenceMatchers(words.slice(2));
      const id = String(silences.length);
      silences.push({ id, matchers, startsAt: at, endsAt: at + msOf(second), createdBy: '', comment: '' });
      silencer = createSilencer(silences);
    } else if (name === 'acknowledge') {
      for (const id of alerts.keys()) acknowledged.set(id, second === '' ? Infinity : at + msOf(second));
    } else if (second === 'fails') failing.add(name);
    else if (second === 'works') failing.delete(name);
    else if (name !== 'end') {
      const pairs = words.filter((word) => word.includes('=')).map((word) => word.split('='));
      const { incident, for: held = '0s', ...labels } = Object.fromEntries(pairs);
      const id = `${name} ${labels.node ?? labels.cluster}`;
      if (words.includes('kept')) return void kept.add(id);
      if (words.includes('holds')) return void kept.delete(id);
      const known = alerts.get(id);
      const alert: RoutedAlert = words.includes('resolved')
        ? { ...(known ?? assert.fail(`${id} does not fire`)), endsAt: at, changedAt: at }
        : {
            id,
            labels: { alertname: name, ...labels },
            annotations: {},
            startsAt: at,
            activeAt: at - msOf(held),
            incident,
            ...(words.includes('alone') && { isAlone: true }),
            ...(words.includes('builtin') && { isBuiltin: true }),
            endsAt: null,
            changedAt: at,
            generatorUrl: '',
          };
      alerts.delete(id);
      alerts.set(id, alert);
      acknowledged.delete(id);
      dispatcher.update(alert, at);
    }
  };

  let now: Ms = 0;
  for (const line of lines) {
    const [time = '', ...words] = line.split(/\s+/);
    const at = msOf(time);
    for (; now < at; now += 1000) {
      if (silences.some(({ endsAt }) => endsAt === now))
        for (const { id, labels } of alerts.values())
          if (silencer.silencedBy(labels, now - 1).length > 0 && silencer.silencedBy(labels, now).length === 0)
            dispatcher.unsilenced(id, now);
      if (isRunning && dispatcher.isDue(now)) flush(now);
    }
    log.push(line);
    happen(words, at);
  }
  return log;
};

/** Returns a function that defines a test, for routes that act as if they were written there. */
export const transcripts = (source: Source) => (title: string, config: string, indented: string): void => {
  test(title, () => {
    const transcript = indented
      .trimEnd()
      .split('\n')
      .slice(1)
      .map((line) => line.slice(4));
    const played = play(
      source,
      config,
      transcript.filter((line) => !line.startsWith(' ')),
    );
    assert.equal(played.join('\n'), transcript.join('\n'));
  });
};

