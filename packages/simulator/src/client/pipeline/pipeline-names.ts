/** The topic that the pipeline consumes. The value of each record is its sequence number within the partition. */
export const INPUT_TOPIC = 'invoices';
/** The topic that gets one record for each input record. The names of the topics with copies begin with this name. */
export const OUTPUT_TOPIC = 'receipts';

/** These topics keep one segment, because rolling is the most expensive part of a seed and other topics cover it. */
export const NO_ROLLING = { 'segment.ms': '604800000' };

/** The group of the consume-transform-produce loop, which commits in transactions. */
export const PROCESSOR_GROUP = 'processors';
/** A group that reads the same input and commits without transactions. */
export const AUDITOR_GROUP = 'auditors';
