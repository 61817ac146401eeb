/** The topic that the pipeline consumes. The value of each record is its sequence number within the partition. */
export const INPUT_TOPIC = 'invoices';
/** The topic that gets one record for each input record. Topics that get copies of them are named `receipts.N`. */
export const OUTPUT_TOPIC = 'receipts';

/**
 * Keeps the pipeline's topics in one segment. Rolling segments is slow to simulate, and other topics already test it.
 */
export const NO_ROLLING = { 'segment.ms': '604800000' };

/** The group of the consume-transform-produce loop, which commits in transactions. */
export const PROCESSOR_GROUP = 'processors';
/** A group that reads the same input and commits without transactions. */
export const AUDITOR_GROUP = 'auditors';
