import { z } from 'zod';

import type { StopAnswerDto } from '#lib/maintenance/api/schema.ts';
import { clusterHref } from '#lib/model/hrefs.ts';

import { NAME } from './arguments.ts';
import { joined } from './rows.ts';
import { tool } from './tool.ts';

const names = (meaning: string): z.ZodOptional<z.ZodArray<z.ZodString>> =>
  z.array(NAME).max(100).optional().describe(meaning);

export const okToStopTool = tool({
  name: 'ok_to_stop',
  title: 'Whether nodes may stop',
  description:
    'Whether all clusters keep working if these nodes, hosts, racks or zones stop together now. Only "yes" is safe. It stops and reserves nothing, and may take a few seconds.',
  input: {
    nodes: names('Ids of nodes.'),
    hosts: names('Names of hosts.'),
    racks: names('Names of racks.'),
    zones: names('Names of zones.'),
    askedAgoMs: z
      .number()
      .min(0)
      .optional()
      .describe('Only when you repeat a pending question: the time since you first asked it.'),
  },
  run: async ({ nodes: node, hosts: host, racks: rack, zones: zone, askedAgoMs }, { read, link }) => {
    const question = { node, host, rack, zone, askedAgoMs };
    const { answer, isPending, nodes, clusters } = await read<StopAnswerDto>('/api/ok-to-stop', question);
    return {
      data: {
        answer,
        nodes,
        clusters: clusters.map((cluster) => ({
          id: cluster.id,
          answer: cluster.answer,
          reason: cluster.reason.text,
          assumption: cluster.assumption?.text,
          margin: cluster.margin,
          stopsLeader: cluster.stopsLeader,
          notCounted: joined(cluster.notCounted.map(({ why }) => why)),
          url: link(clusterHref(cluster.id)),
        })),
      },
      notes: [
        answer === 'yes' && 'This holds for now, and reserves nothing: somebody else may get a yes, too.',
        isPending === true && 'Newer readings are pending. Ask again with askedAgoMs.',
        answer !== 'yes' &&
          clusters.every((cluster) => cluster.answer !== answer) &&
          'The reason is something that this token may not read.',
      ],
    };
  },
});
