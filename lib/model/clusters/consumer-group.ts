/** Whether a consumer group reads: it may be sharing out its partitions again, or have no members. */
export const CONSUMER_GROUP_STATES = ['stable', 'rebalancing', 'empty'] as const;
export type ConsumerGroupState = (typeof CONSUMER_GROUP_STATES)[number];
