export { CHECKPOINT_TOPIC } from './checkpoints.ts';
export { ClusterCopy, type CopyProgress, type CopyReport, isCompleteCopy } from './cluster-copy.ts';
export { CopyError } from './copy-error.ts';
export type { CopyOptions, PromotedTopic } from './copy-options.ts';
export type { GroupResult } from './group-sync.ts';
export { NameSelection } from './name-selection.ts';
