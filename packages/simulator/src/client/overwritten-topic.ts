/** A compacted topic whose records all have one key. */
export const OVERWRITTEN_TOPIC = 'overwritten';
