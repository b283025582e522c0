import type { Random } from '#bench/harness/random.ts';
import { REPORT_MS } from '#lib/observers/report.ts';

import type { Agenda } from './agenda.ts';
import type { Network } from './network.ts';
import type { Watcher } from './watcher.ts';

export const OBSERVER = 'observer';

interface Options {
  readonly agenda: Agenda;
  readonly network: Network;
  readonly random: Random;
  readonly monitor: Watcher;
  readonly observer: Watcher;
  readonly nodes: readonly string[];
  readonly isLinked: () => boolean;
}

/** Lets an observer with a wrong clock report over a link that loses, delays and repeats. Three in ten fail themselves. */
export const startObserver = ({
  agenda,
  network,
  random,
  monitor,
  observer,
  nodes,
  isLinked,
}: Options): void => {
  const travel = (work: () => void): void => {
    if (isLinked() && !random.chance(0.02)) agenda.after(5 + random.below(60), work);
  };
  observer.jump((random.next() - 0.5) * 7_200_000);
  agenda.every(REPORT_MS, () => {
    observer.written();
    if (observer.projection() === null) return;
    observer.exchange((own) => {
      const report = own.report();
      travel(() =>
        monitor.exchange(({ hear }) => {
          const receipt = hear(OBSERVER, report);
          travel(() => observer.exchange(({ follow }) => follow(receipt)));
        }),
      );
      if (random.chance(0.2))
        agenda.after(random.below(20_000), () =>
          travel(() => monitor.exchange(({ hear }) => void hear(OBSERVER, report))),
        );
    });
  });
  const cut = (): void => {
    for (const node of random.some(nodes, 1)) network.trouble(observer.name, node, { isCut: true });
  };
  if (random.chance(0.3))
    agenda.after(random.below(40_000), random.pick([cut, () => observer.freeze(), () => observer.restart()]));
};
