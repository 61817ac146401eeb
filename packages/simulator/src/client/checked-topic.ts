/** The topic whose records are tracked from the producer to the final read. Neither it nor its records are deleted. */
export const CHECKED_TOPIC = 'web';
