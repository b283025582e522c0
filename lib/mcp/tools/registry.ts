import { clusterTool } from './cluster.ts';
import { eventsTool } from './events.ts';
import { incidentTool } from './incident.ts';
import { logsTool } from './logs.ts';
import { okToStopTool } from './ok-to-stop.ts';
import { promqlTool } from './promql.ts';
import { risksTool } from './risks.ts';
import type { Tool } from './tool.ts';
import { whatsWrongTool } from './whats-wrong.ts';

export const TOOLS: readonly Tool[] = [
  whatsWrongTool,
  clusterTool,
  incidentTool,
  eventsTool,
  risksTool,
  okToStopTool,
  promqlTool,
  logsTool,
];
