/** The topic whose records are all written in transactions. */
export const TRANSACTIONAL_TOPIC = 'payments';
