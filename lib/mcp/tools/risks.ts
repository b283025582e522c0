import { risksHref } from '#lib/model/hrefs.ts';
import type { RiskDto, RisksDto } from '#lib/risks/api/schema.ts';

import type { Fields } from '../answer.ts';
import { CLUSTER, limit } from './arguments.ts';
import { confinedNote } from './rows.ts';
import { tool } from './tool.ts';

const riskRow = (risk: RiskDto): Fields => ({
  severity: risk.severity,
  title: risk.title.text,
  why: risk.why?.text,
  nextStep: risk.next.text,
  clusters: risk.clusters,
  fullAt: risk.limit?.forecast?.fullAt,
  acceptance: risk.acceptance,
});

export const risksTool = tool({
  name: 'list_risks',
  title: 'Risks',
  description:
    'What may cause the next outage, the most urgent first: disks, quotas and certificates that run out, and settings that make a failure worse.',
  input: { cluster: CLUSTER, limit: limit(15) },
  run: async (args, caller) => {
    const cluster = args.cluster ?? caller.cluster;
    const { at, counts, risks } = await caller.read<RisksDto>('/api/risks', { ...args, cluster });
    return {
      data: { at, url: caller.link(risksHref(cluster ?? undefined)), counts, risks: risks.map(riskRow) },
      hasMore: { risks: risks.length < counts.open + counts.accepted },
      notes: [confinedNote(caller)],
    };
  },
});
