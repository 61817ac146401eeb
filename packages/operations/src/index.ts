// What the command line and the console share, so that both describe, plan and report in the same way.

export { type Move, moveTo } from '@moldau/placement';
export { BrokerLoads } from './describe/broker-loads.ts';
export { aclAsOptions, type ExplainedAccess, explainAccess, listUsers } from './describe/describe-access.ts';
export { describeQuorum, describeSettings } from './describe/describe-cluster.ts';
export { describedGroup } from './describe/describe-group.ts';
export { describedTopics, describeTopics, topicOffsets } from './describe/describe-topics.ts';
export { areManyElsewhere, findingLine, findingsOf, leadersElsewhere, type Watched } from './findings/findings.ts';
export { PartitionSurvey, surveyTopics } from './findings/partition-survey.ts';
export { aclDoubt, aclDoubts, aclProblem, operationProblem, quotaDoubt, quotaProblem } from './findings/unmatchable.ts';
export { checkMoves, faultOf, notesOn, refuseFaults } from './plan/check-moves.ts';
export { type ClusterLayout, checkBrokers, readLayout } from './plan/cluster-layout.ts';
export { asPlanned, copyProgress } from './plan/copy-progress.ts';
export { parseAssignments } from './plan/parse-assignments.ts';
export { nameOf, type PlannedReset, planReset, type Target } from './plan/plan-reset.ts';
export { planWish, type Wish } from './plan/plan-wish.ts';
export {
  type AppliedThrottle,
  liftThrottle,
  namesReplicas,
  RATE_MIN,
  RATES,
  REPLICAS,
  throttle,
  throttledTopics,
} from './plan/throttle.ts';
export { formatJsonRecord, fromJson, isBlank, parseJsonRecord, recordLine } from './records/json-record.ts';
export { describeOmission, originOf, sentBack, timesRedriven } from './records/sent-back.ts';
export { Refusal, refusalOf, rowError, wrongRequest } from './refusal.ts';
export type * from './shapes/index.ts';
export { formatByteSize } from './words/byte-size.ts';
export { durationOf, formatDuration } from './words/duration.ts';
export { findJson } from './words/find-json.ts';
export { printable } from './words/printable.ts';
export { shellWord } from './words/shell-word.ts';
export { timeOf } from './words/time.ts';
