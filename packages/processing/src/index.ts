// The entry point `moldau/processing`: stream processing, tables and scheduled jobs. Start with topology.ts, then
// run/processing-loop.ts. A topology is a plan of steps, and each partition number has a task that runs them as stages.
// The loop polls records, passes them through the tasks, and commits output, state and offsets in one transaction.
//
// topology/   The methods of a stream: stream.ts. The steps and the names of internal topics: plan.ts. Which repartitions
//             are ordered: ordering.ts.
// run/        The start and the shutdown: topology-run.ts. Options: check-options.ts. The checks of topics: topics.ts.
//             Rebalances: assignment.ts, assigned-task.ts. Polls and their memory: input-reader.ts. Restoring state:
//             restore-task.ts. Commits: commit-tasks.ts. Purging repartition topics: maintenance.ts. Resets: reset.ts,
//             kept-layout.ts.
//             Looking up high watermarks for waiting records, and their stalls: order-waits.ts. What a process reports:
//             topology-status.ts.
// task/       One task: task.ts. Its partitions, also added ones: layout.ts. Its polled records: input.ts. Its output and
//             dead letters: task-output.ts. Its stored progress: task-records.ts, open-inputs.ts. Whether an input has
//             caught up: catch-up.ts. Missed tombstones of a table: table-deletions.ts. Unread reports: received-reports.ts.
// stages/     The order of records, and when one waits for another input: source-merge.ts. Delayed rows of a table:
//             row-look-ahead.ts. Decoding, event time and idle partitions: input-source.ts. Repartitioning: send-stage.ts,
//             repartition-source.ts. How often tasks report: report-pace.ts. Watermarks of several inputs: watermarks.ts.
//             Maps, filters and async steps: stateless-stages.ts. The memory of a round: output-budget.ts.
//             Timers: stateful-stage.ts. Misplaced keys: placement-check.ts. Output: sinks.ts.
// operators/  Windows: windows.ts, window-bounds.ts. Joins: joins.ts. `process`, `aggregate` and `distinct`: per-key.ts.
//             Late records: operator.ts.
// state/      A step's entries: store.ts. Checkpoints: local-state.ts. Changelogs: changelog-record.ts,
//             changelog-reader.ts.
// io/         The state directory and its LMDB files: lmdb-state-directory.ts, lmdb-state-file.ts. A full disk:
//             disk-errors.ts.
// table/      `openTable`: table.ts, table-follower.ts. A key in two partitions: table-rows.ts.
// jobs/       Delayed and recurring jobs: scheduler.ts. Cron expressions and time zones: cron.ts, check-schedule.ts.
// driver/     `testDriver`, which runs the real tasks in memory: test-driver.ts.
// runtime/    What connectors use too; its index.ts lists all files. Transactions: committer.ts. Outages: retry.ts.
//             Stopping: lifetime.ts. Creating topics: internal-topics.ts. Limits of records: record-limits.ts.
//             Reports to `NAME.moldau-status`: status-reporter.ts.

export { type RestartOptions, TestDriver, type TestDriverOptions, type TestRecord } from './driver/test-driver.ts';
export { openTable, scheduler, testDriver, topology } from './io/entry-points.ts';
export { type JobSender, type ScheduledJob, Scheduler, type SchedulerOptions } from './jobs/scheduler.ts';
export type * from './run-contract.ts';
export { StepError } from './step-error.ts';
export { type RowOf, Table } from './table/table.ts';
export type { TableOptions } from './table/table-follower.ts';
export { Stream } from './topology/stream.ts';
export type * from './topology/stream-contract.ts';
export { Topology } from './topology.ts';
