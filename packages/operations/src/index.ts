// What the command and the console share, so that both describe, plan and report in the same way. Start with shapes/,
// the JSON of the HTTP API and of `--json`. Most functions call the SDK's admin client, and return one of those shapes
// or throw an error of http-error.ts.
//
// applications/  Which topology, scheduler, source or sink uses a topic or a group: find-applications.ts, which reads
//            through application-lookup.ts. What a change does to it: consequences.ts. Its reports: read-reports.ts.
//            The state that follows from them: application-state.ts. Lists and details: describe-applications.ts.
// describe/  describe-topics.ts, describe-group.ts, describe-nodes.ts, describe-mirrors.ts, describe-access.ts, and
//            describe-queue.ts with a queue's diagnosis.
// findings/  The rules of `moldau doctor` and of the console's findings: findings.ts. By subject: partition-survey.ts,
//            quorum-findings.ts, settings-findings.ts, security-findings.ts, storage-findings.ts, mirror-findings.ts.
//            ACLs and quotas that match no client: unmatchable.ts.
// jobs/      A scheduler's waiting jobs: job-index.ts, which reads job-record.ts into job-table.ts. Canceling and running
//            one: job-requests.ts.
// plan/      Reassignments: plan-request.ts, validate-reassignments.ts, throttle.ts, and their files in
//            parse-assignments.ts. Offset resets: plan-reset.ts. Decommissions: decommission.ts. Restores of tiered
//            topics: plan-restore.ts. Adoption by a mirror: plan-adoption.ts. Moves between log directories:
//            log-dir-moves.ts. What a plan cannot see: hidden-replicas.ts. Users and roles: change-users.ts.
// records/   The JSON lines of `consume` and `produce`: json-record.ts, kcat-record.ts. Schema ids: encode-record.ts.
// text/      Parsing times (time.ts), formatting sizes and durations, and quoting for a shell (shell-word.ts).

export { durationOf } from '@moldau/core';
export { type Reassignment, reassignmentTo } from '@moldau/placement';
export {
  type ApplicationLookup,
  collectRecords,
  LOOKUP_BYTES_MAX,
  LOOKUP_TIMEOUT_MS,
  type LogRange,
  lastOfRecords,
  marksApplication,
  TASKS_SUFFIX,
  type TextRecord,
} from './applications/application-lookup.ts';
export { consequencesOf } from './applications/consequences.ts';
export { describeApplication, listApplications } from './applications/describe-applications.ts';
export { balanceReport } from './describe/balance-report.ts';
export { BrokerLoads } from './describe/broker-loads.ts';
export { aclAsOptions, type ExplainedAccess, explainAccess, listRoles, listUsers } from './describe/describe-access.ts';
export { describeQuorum, describeSettings } from './describe/describe-cluster.ts';
export { describedGroup } from './describe/describe-group.ts';
export { mirrorRow, mirrorTopicRow } from './describe/describe-mirrors.ts';
export { describeNodes, nodeNotes, voterNotes } from './describe/describe-nodes.ts';
export { describedQueue, inflightList } from './describe/describe-queue.ts';
export { describedTopics, describeTopics, topicOffsets } from './describe/describe-topics.ts';
export { findTopic } from './describe/find-topic.ts';
export { balancerFindings } from './findings/balancer-findings.ts';
export {
  findingLine,
  findingsOf,
  hasLeaderImbalance,
  leaderImbalanceFinding,
  type Observations,
} from './findings/findings.ts';
export { mirrorFaultLines, mirrorFindings } from './findings/mirror-findings.ts';
export { cordonWithoutEffect, noEffectFindings } from './findings/no-effect-findings.ts';
export type * from './findings/node-report.ts';
export { PartitionSurvey, surveyTopics } from './findings/partition-survey.ts';
export { productionFindings } from './findings/production-findings.ts';
export { type Findings, hasLeader, quorumFindings } from './findings/quorum-findings.ts';
export { type ExaminedBroker, listenersIn, securityFindings } from './findings/security-findings.ts';
export { settingsFindings } from './findings/settings-findings.ts';
export { singleReplicaFindings } from './findings/single-replica-findings.ts';
export { storageFindings } from './findings/storage-findings.ts';
export { transactionMinIsrFindings } from './findings/transaction-min-isr-findings.ts';
export { aclProblem, aclWarnings, operationProblem, quotaProblem, quotaWarning } from './findings/unmatchable.ts';
export { unmatchableFindings } from './findings/unmatchable-findings.ts';
export { voterFindings } from './findings/voter-findings.ts';
export { HttpError, invalidRequest, rowError, toHttpError } from './http-error.ts';
export { changelogOf, JobIndex, type JobLog, noScheduler, type RunOutcome } from './jobs/job-index.ts';
export { pushChange, unwrapJob, waitingJob } from './jobs/job-record.ts';
export { cancelJob, isApplied, requestsOf, runJob } from './jobs/job-requests.ts';
export { changeMembers, checkIsNotOnlySuperUser, removeUserWithRoles } from './plan/change-users.ts';
export { type ClusterLayout, checkBrokers, readLayout } from './plan/cluster-layout.ts';
export { copyProgress, plannedRows } from './plan/copy-progress.ts';
export { DecommissionWatch, decommission } from './plan/decommission.ts';
export { drainedAmong, markDrainedBrokers, pinsReplicas } from './plan/drained-brokers.ts';
export { unevenBalance, unfinishedDrains } from './plan/hidden-replicas.ts';
export { LogDirLayout } from './plan/log-dir-layout.ts';
export { planLogDirMoves, startLogDirMoves } from './plan/log-dir-moves.ts';
export { parseAssignments, parsePlan } from './plan/parse-assignments.ts';
export { pinInPlace } from './plan/pin-in-place.ts';
export {
  type AdoptionPlan,
  type OffsetRange,
  planAdoption,
} from './plan/plan-adoption.ts';
export { type PlanRequest, planRequest } from './plan/plan-request.ts';
export { type PlannedReset, planReset, type ResetTarget } from './plan/plan-reset.ts';
export {
  type LeftOutTopic,
  planFullRestore,
  planTopicRestore,
  type RestoreOutcome,
  type RestorePlan,
  runRestore,
} from './plan/plan-restore.ts';
export {
  type AppliedThrottle,
  clearThrottle,
  listsThrottledReplicas,
  MIN_THROTTLE_RATE,
  THROTTLE_RATE_SETTINGS,
  THROTTLE_REPLICA_SETTINGS,
  throttle,
  throttledTopics,
} from './plan/throttle.ts';
export {
  reassignmentProblem,
  reassignmentWarnings,
  rejectProblems,
  validateReassignments,
} from './plan/validate-reassignments.ts';
export { type RecordPart, schemaIdHeader, withEncoded } from './records/encode-record.ts';
export { formatJsonRecord, fromJson, isBlank, parseJsonRecord, recordLine } from './records/json-record.ts';
export type * from './shapes/index.ts';
export { formatByteSize } from './text/byte-size.ts';
export { formatDuration } from './text/duration.ts';
export { findJson } from './text/find-json.ts';
export { shellWord } from './text/shell-word.ts';
export { futureTimeWarning, timeOf } from './text/time.ts';
