import type { Rules } from '#lib/consensus/readings/rules.ts';

/**
 * The node asks the elected master about itself, over the connection that also carries votes and writes. It gives up before
 * our other requests have waited long.
 */
export const MASTER_PATH = '/_nodes/_master/http?timeout=700ms&filter_path=_nodes.total,_nodes.successful';

/** A node goes on naming its master for 30 s after it has lost the connection. */
export const master: Rules = {
  obstacle: { json: '_nodes.successful', map: { 0: 'cut-off' }, mapDefault: null },
};
