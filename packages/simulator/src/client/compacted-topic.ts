/** The topic with `cleanup.policy=compact`. */
export const COMPACTED_TOPIC = 'prices';
