// What the simulator and the connectors use. Nothing here loads LMDB. It is not a published entry point.
export { Scheduler } from './jobs/scheduler.ts';
export { checkProducerOptions, checkTexts } from './run/check-options.ts';
export { deleteStoppedGroup } from './run/reset.ts';
export { MISMATCHES_MAX } from './run/restore-task.ts';
export { CHANGELOG, ensureTopics } from './run/topics.ts';
export { Committer } from './runtime/committer.ts';
export { LEAVE_TIMEOUT_MS, Lifetime } from './runtime/lifetime.ts';
export { needsSeek } from './runtime/poll-errors.ts';
export { rejectionOf, withTimestampMargin } from './runtime/record-limits.ts';
export { Backoff, mayPass, pause, retry } from './runtime/retry.ts';
export {
  checkIsCompacted,
  checkSettingsAreKnown,
  confirmMissing,
  describeTopics,
  missingTopics,
  recordBytesOf,
  type TopicFacts,
} from './runtime/topic-descriptions.ts';
export { FETCHING, offsetsAt, readLastCommit } from './state/changelog-reader.ts';
export { MemoryStateDirectory } from './state/memory-state-directory.ts';
export type * from './state/state-file.ts';
export type { TaskRecords } from './task/task-records.ts';
export { SOURCE_POSITION_KEY } from './task/task-records.ts';
export { checkFunction, checkIntegers } from './topology/check-arguments.ts';
export { checkApplicationName } from './topology/plan.ts';
export { Topology } from './topology.ts';
