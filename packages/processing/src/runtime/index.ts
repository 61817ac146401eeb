// The runtime of the libraries: what a topology and a connector both need to run as a group of processes that commit in
// transactions. It knows nothing of steps, state stores, sources or sinks, and imports nothing from the rest of this package.
// `@moldau/connectors` imports it as `@moldau/processing/runtime`, which is not a published entry point.
//
// A run uses the files in this order:
//
//   argument-checks.ts     rejects invalid arguments before any request is sent
//   lifetime.ts            ends the run when its signal aborts, its client closes or a part of it fails
//   retry.ts               repeats the steps below during an outage, and reports the stall
//   topic-descriptions.ts  reads and checks the partitions and settings of the run's topics
//   internal-topics.ts     creates the topics that belong to the run
//   log-reads.ts           finds the offsets and the last commit from which a task continues
//   poll-errors.ts         decides whether the run survives the error of a poll
//   record-limits.ts       finds a record that a broker would reject, before it can fail a transaction
//   committer.ts           writes records and offsets in one transaction
//   run-reporter.ts        emits the run's events, and remembers its stalls
//   status-reporter.ts     writes the run's state to `NAME.moldau-status`, with the options of status-options.ts
//   stopped-group.ts       deletes the group in a reset
export {
  checkApplicationName,
  checkFunction,
  checkIntegers,
  checkProducerOptions,
  checkTexts,
} from './argument-checks.ts';
export { Committer } from './committer.ts';
export { CHANGELOG, ensureTopics, SOURCE_POSITION_KEY } from './internal-topics.ts';
export { LEAVE_TIMEOUT_MS, Lifetime } from './lifetime.ts';
export { FETCHING, offsetsAt, readLastCommit } from './log-reads.ts';
export { needsSeek } from './poll-errors.ts';
export { ProgressWatch } from './progress-watch.ts';
export { rejectionOf, withTimestampMargin } from './record-limits.ts';
export { Backoff, MISMATCHES_MAX, mayPass, retry, sleepUnlessAborted } from './retry.ts';
export { RunReporter } from './run-reporter.ts';
export { type StatusOptions, type StatusSettings, statusSettingsOf } from './status-options.ts';
export { deleteStatusTopic, StatusReporter, stateAfterWait, type TaskSnapshot } from './status-reporter.ts';
export { deleteStoppedGroup } from './stopped-group.ts';
export {
  checkIsCompacted,
  checkSettingsAreKnown,
  confirmMissing,
  describeTopics,
  missingTopics,
  recordBytesOf,
  type TopicFacts,
} from './topic-descriptions.ts';
