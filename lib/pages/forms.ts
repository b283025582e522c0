/** What pages need for their forms. */
export { receiverForms } from '#lib/alerting/receivers/api/receivers.ts';
export { systemNames } from '#lib/targets/api/targets.ts';
