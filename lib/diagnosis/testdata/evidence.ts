import { atom } from '../inference/evidence.ts';
import type { Atom, EvidenceKind } from '../inference/evidence.ts';
import type { Scope } from '../inference/cause.ts';

export const NODES = ['n1', 'n2', 'n3', 'n4', 'n5'];
export const scopeWith = (...monitors: string[]): Scope => ({
  cluster: 'C',
  nodes: NODES.map((id, i) => ({ id, host: null, rack: null, zone: 'aabbc'[i] ?? null })),
  monitors: monitors.map((id) => ({ id })),
  settled: [],
});
export const ONE = scopeWith('M');

/** The evidence of a healthy cluster, which scenarios modify. */
export class Evidence {
  atoms: Atom[];
  constructor({ nodes, monitors }: Scope = ONE) {
    const ids = nodes.map(({ id }) => id);
    this.atoms = [
      ...monitors.flatMap(({ id: monitor }) => [
        atom('canary', 'ok', monitor, monitor),
        atom('delay', 'ok', monitor, monitor),
        ...ids.flatMap((node) => [
          atom('tcp', 'ok', node, monitor),
          atom('http', 'ok', node, monitor),
          atom('phi', 'low', node, monitor),
          atom('host', 'up', node, monitor),
          atom('self', 'up', node, monitor),
        ]),
      ]),
      ...ids.flatMap((node) => [
        atom('start', 'same', node, node),
        atom('lag', 'ok', node, node),
        atom('clock', 'ok', node, node),
        atom('disk', 'ok', node, node),
        atom('cpu', 'ok', node, node),
        atom('latency', 'ok', node, node),
        ...ids.filter((peer) => peer !== node).map((peer) => atom('peer', 'up', peer, node)),
      ]),
      atom('leaders', 'one', 'C', 'C'),
      atom('elections', 'normal', 'C', 'C'),
      atom('commit', 'advancing', 'C', 'C'),
    ];
  }
  /** Replaces this kind of evidence about the subjects, or adds it if there is none. Null means all observers. */
  say(
    kind: EvidenceKind,
    value: string,
    subjects: readonly string[],
    observers: readonly string[] | null = null,
    reliability = 1,
  ): this {
    for (const subject of subjects) {
      const isMeant = (each: Atom): boolean =>
        each.kind === kind &&
        each.subject === subject &&
        (observers === null || observers.includes(each.observer));
      const meant = this.atoms.filter(isMeant);
      const saying = meant.length > 0 ? meant.map(({ observer }) => observer) : (observers ?? [subject]);
      this.atoms = [
        ...this.atoms.filter((each) => !isMeant(each)),
        ...saying.map((observer) => ({ kind, value, subject, observer, reliability })),
      ];
    }
    return this;
  }
  /** Removes this kind of evidence about a subject. */
  forget(kind: EvidenceKind, subject: string): this {
    this.atoms = this.atoms.filter((each) => each.kind !== kind || each.subject !== subject);
    return this;
  }
  /** Removes all reports from these nodes. */
  mute(...nodes: string[]): this {
    this.atoms = this.atoms.filter(({ observer }) => !nodes.includes(observer));
    return this.say('self', 'down', nodes);
  }
  /** Makes connections from the observers to these nodes time out. */
  silence(nodes: readonly string[], observers: readonly string[] = ['M']): this {
    return this.say('tcp', 'timeout', nodes, observers)
      .say('http', 'timeout', nodes, observers)
      .say('phi', 'extreme', nodes, observers)
      .say('host', 'down', nodes, observers);
  }
  /** Partitions two groups: no messages arrive in either direction. */
  cut(a: readonly string[], b: readonly string[]): this {
    return this.say('peer', 'down', a, b).say('peer', 'down', b, a);
  }
}

export const others = (...nodes: string[]): string[] => NODES.filter((node) => !nodes.includes(node));
export const crashed = (evidence: Evidence, node: string): Evidence =>
  evidence
    .mute(node)
    .say('tcp', 'refused', [node], ['M'])
    .say('phi', 'extreme', [node], ['M'])
    .say('peer', 'down', [node]);

