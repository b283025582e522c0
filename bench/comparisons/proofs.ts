import { script } from '../proof.ts';
import type { Proofs } from '../proof.ts';

/** Each gives Quorate and another program, or another release, the same work. */
export const COMPARISONS: Proofs = {
  release: {
    run: script('comparisons/releases/side-by-side/main.ts'),
    does: 'the messages that only this build or another sends; about an hour',
    needs: 'root, nft, strace, etcd, Redis, Patroni, PostgreSQL',
    takes: 'CHECKOUT [--step NAME] [--only defaults|write-checks]',
    isMarkdown: true,
  },
  alertmanager: {
    run: script('comparisons/alertmanager/main.ts', '--built'),
    does: 'messages for generated streams of alerts, and the commands of amtool',
    needs: 'prometheus-alertmanager, amtool, two idle cores or QUORATE_SLOT_MINUTES=3',
    takes: '[--waves N] [--on-call-waves N] [--seed N]',
    isMarkdown: true,
  },
  delivery: {
    run: script('comparisons/delivery.ts'),
    does: 'delivery after an edit and behind many warnings, against Alertmanager',
    needs: 'prometheus-alertmanager; PostgreSQL for a checkout',
    takes: '[CHECKOUT to upgrade from]',
    isMarkdown: true,
  },
  prometheus: {
    run: script('comparisons/prometheus/main.ts'),
    does: 'cost and responses, against Prometheus; soak takes an hour',
    needs:
      'prometheus with its Alertmanager, blackbox exporter and node exporter, victoria-metrics, etcd, Chromium',
    takes: '[exporters|soak|queries|start|heartbeats|requests|expressions [ARGUMENT…]]',
    isMarkdown: true,
  },
  promql: {
    run: script('comparisons/promql/main.ts'),
    does: 'random queries, against a plain evaluator and Prometheus',
    needs: 'prometheus and promtool, unless plain is given',
    takes: '[COUNT [SEED [plain]]]',
    defaults: ['100000'],
    isUnbuilt: true,
  },
  promtool: {
    run: script('comparisons/promtool/main.ts'),
    does: 'the requests of promtool and Grafana, against Prometheus',
    needs: 'prometheus and promtool of version 3',
    isUnbuilt: true,
    isMarkdown: true,
  },
  race: {
    run: script('comparisons/race/main.ts'),
    does: 'who reports 24 broken nodes, and how soon; nine minutes',
    needs: 'root, nft, prometheus with its Alertmanager and blackbox exporter, two idle cores',
    takes: '[CHECKOUT] [--seed N] [--seconds N]',
    isMarkdown: true,
  },
};
