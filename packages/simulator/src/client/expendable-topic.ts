/** The only topic whose records the simulated operator gives up. It exists for a few seconds, with one or two replicas. */
export const EXPENDABLE_TOPIC = 'expendable';
