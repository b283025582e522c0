/** The pages of what is monitored. */
export const nodeHref = (id: string): string => `/nodes/${encodeURIComponent(id)}`;
export const hostHref = (name: string): string => `/hosts/${encodeURIComponent(name)}`;
export const clusterHref = (id: string): string => `/clusters/${encodeURIComponent(id)}`;
export const checkHref = (id: string): string => `/checks/${encodeURIComponent(id)}`;
export const incidentHref = (id: string): string => `/incidents/${encodeURIComponent(id)}`;
export const ruleHref = (id: string): string => `/rules/${encodeURIComponent(id)}`;
/** @param cluster absent: those of all */
export const risksHref = (cluster?: string): string =>
  cluster === undefined ? '/risks' : `/risks?cluster=${encodeURIComponent(cluster)}`;
