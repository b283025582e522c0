import { connect } from '#lib/mcp/testdata/assistant.ts';
import { TOOLS } from '#lib/mcp/tools/registry.ts';

import type { Call } from './call.ts';
import type { Installation } from './installation.ts';

/** A call of each tool for assistants, by the SDK's client. */
export const toolCalls = async (
  { product, subjects: { cluster, incident }, spare }: Installation,
  running: AsyncDisposableStack,
): Promise<Call[]> => {
  const { client, ask } = await connect(product.url, null);
  running.defer(() => client.close());
  const args: Readonly<Record<string, Record<string, unknown>>> = {
    get_cluster: { cluster },
    get_incident: { incident },
    ok_to_stop: { nodes: [spare] },
    query_metrics: { query: 'min(quorate_cluster_quorum_margin)', rangeMinutes: 60 },
  };
  return TOOLS.map(({ name }) => ({
    name: `tool ${name}`,
    run: async () => ({ size: (await ask(name, args[name])).length }),
  }));
};
