// `moldau copy`: copies topics and group offsets between any two Kafka clusters, as a client. Start with
// cluster-copy.ts, which runs one copy-session.ts after another. source-reader.ts fetches, convert-batches.ts rewrites
// the batches, and transactional-writer.ts commits them together with their positions (checkpoints.ts).
//
// Selecting topics: check-patterns.ts. Creating them, with their configs: create-topics.ts. Checking existing ones:
// compare-configs.ts. Where a partition begins or continues: survey-topics.ts. Its progress: partition-copy.ts. The size
// of transactions: transaction-size.ts. Group offsets: group-sync.ts, translate-offset.ts. Configs of share groups:
// share-configs.ts.

export { CHECKPOINT_TOPIC } from './checkpoints.ts';
export { ClusterCopy, type CopyProgress, type CopyReport, isCompleteCopy } from './cluster-copy.ts';
export { CopyError } from './copy-error.ts';
export type { CopyOptions, PromotedTopic } from './copy-options.ts';
export type { GroupResult } from './group-sync.ts';
