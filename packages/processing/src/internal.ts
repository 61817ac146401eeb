// What the simulator and the connectors use. Nothing here loads LMDB. It is not a published entry point.
export { Scheduler } from './jobs/scheduler.ts';
export { Backoff, mayPass, pause, retry } from './retry.ts';
export { checkProducerOptions, checkTexts } from './run/check-options.ts';
export { Committer } from './run/committer.ts';
export { LEAVE_TIMEOUT_MS, Lifetime } from './run/lifetime.ts';
export { needsSeek } from './run/poll-errors.ts';
export { deleteStoppedGroup } from './run/reset.ts';
export { MISMATCHES_MAX } from './run/restore-task.ts';
export { CHANGELOG, ensureTopics } from './run/topics.ts';
export { FETCHING, offsetsAt, readLastCommit } from './state/changelog-reader.ts';
export { MemoryStateDirectory } from './state/memory-state-directory.ts';
export type * from './state/state-file.ts';
export { rejectionOf, withTimestampMargin } from './task/record-limits.ts';
export type { TaskRecords } from './task/task-records.ts';
export { SOURCE_POSITION_KEY } from './task/task-records.ts';
export {
  checkIsCompacted,
  checkSettingsAreKnown,
  confirmMissing,
  describeTopics,
  missingTopics,
  recordBytesOf,
  type TopicFacts,
} from './topic-descriptions.ts';
export { checkFunction, checkIntegers } from './topology/check-arguments.ts';
export { checkApplicationName } from './topology/plan.ts';
export { Topology } from './topology.ts';
