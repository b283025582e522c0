/** Whether a panel can be limited to a cluster. The others ignore the parameter `cluster`. */
export const takesCluster = (panel: string): boolean =>
  !['overview', 'chart', 'fleet', 'services', 'dashboard'].includes(panel);
