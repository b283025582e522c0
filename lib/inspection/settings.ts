import type { NodeId } from '#lib/model/clusters/node.ts';
import type { Change, Difference } from '#lib/model/evidence/evidence.ts';
import { cut, isSecretSetting } from '#lib/model/evidence/redact.ts';
import type { Ms } from '#lib/model/time.ts';

/** The settings of a member. A secret is a number, which only tells whether it is the same, and is never stored. */
export type Settings = ReadonlyMap<string, string | number>;

const MAX_SETTINGS = 3000;
const MAX_VALUE = 200;
const MAX_DIFFERENCES = 20;
/** Names go into sentences. */
const NAME = /^[\w.-]{1,120}$/;

/** What makes a member itself: its names, addresses and files. */
const OWN =
  /(?:^|[_.-])(?:host(?:name)?|addr(?:ess(?:es)?)?|ip|port|bind|listen(?:ers)?|advertised?|name|id|u?uid|dir(?:s|ectory|ectories)?|path|file(?:name)?|socket|index|basename)(?:$|[_.-])|[a-z](?:Host|Addr|Address|Ip|Port|Name|I[dD]|Dir|Path|File)/;
/** Members differ in these by design. */
const OF_ROLE =
  /read_only|^primary_|^(?:replicaof|slaveof)$|^recovery_|^restore_command$|^auto_increment_offset$/;

export const withoutSecretValues = (
  read: Readonly<Record<string, string>>,
  digestOf: (secret: string) => number,
): Settings =>
  new Map(
    Object.entries(read)
      .filter(([name]) => NAME.test(name))
      .slice(0, MAX_SETTINGS)
      .map(([name, value]) => [name, isSecretSetting(name, value) ? digestOf(value) : value]),
  );

const shown = (value: string | number): string | null =>
  typeof value === 'number' ? null : cut(value, MAX_VALUE);

/**
 * @param after when the earlier ones were read
 * @param isUpgraded another version has other settings, which nobody has changed
 */
export const changesBetween = (before: Settings, now: Settings, after: Ms, isUpgraded: boolean): Change[] =>
  [...new Set([...before.keys(), ...now.keys()])].flatMap((name): Change[] => {
    const [from = '', to = ''] = [before.get(name), now.get(name)];
    if (from === to || (isUpgraded && before.has(name) !== now.has(name))) return [];
    const isSecret = [from, to].some((value) => typeof value === 'number');
    return [
      { what: 'setting', name, from: isSecret ? null : shown(from), to: isSecret ? null : shown(to), after },
    ];
  });

/** The settings in which members differ, although they needn't. */
export const differencesAmong = (members: ReadonlyMap<NodeId, Settings>): Difference[] =>
  [...new Set(members.values().flatMap((settings) => settings.keys()))]
    .filter((name) => !OWN.test(name) && !OF_ROLE.test(name))
    .flatMap((name): Difference[] => {
      // A member of another kind or version lacks some settings.
      const having = [...members].filter(([, settings]) => settings.has(name));
      const byValue = [...Map.groupBy(having, ([, settings]) => settings.get(name) ?? '')];
      const isOwn = byValue.every(([value]) => /^(?:\[")?\/|\d\.\d+\.\d+\.\d/.test(String(value)));
      if (byValue.length < 2 || isOwn) return [];
      const values = byValue.map(([value, same]) => ({
        value: shown(value),
        nodes: same.map(([node]) => node),
      }));
      return [{ name, values: values.sort((a, b) => b.nodes.length - a.nodes.length) }];
    })
    .slice(0, MAX_DIFFERENCES);
