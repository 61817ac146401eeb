import type { Scenario } from './scenario.ts';
import { allKilled } from './scenarios/all-killed.ts';
import { bitsChanged } from './scenarios/bits-changed.ts';
import { brokerAdded } from './scenarios/broker-added.ts';
import { brokerLost, brokersAbsent } from './scenarios/brokers-lost.ts';
import { clusterGrown, joinedAcrossMachines, kafkaSamples } from './scenarios/cluster-grown.ts';
import { consumerBacklog, consumerBacklogOnKafka } from './scenarios/consumer-backlog.ts';
import { controllerKilled } from './scenarios/controller-killed.ts';
import { coordinatorKilled } from './scenarios/coordinator-killed.ts';
import { diskFull, oneDiskFull } from './scenarios/disk-full.ts';
import { disksHung, flushesHung, logDirHung, logDirsHung, sharedStorageHung } from './scenarios/disks-hung.ts';
import { fanOutLeaderKilled } from './scenarios/fan-out-leader-killed.ts';
import { indexesDamaged, recordDamaged } from './scenarios/files-damaged.ts';
import { foundersWiped, voterAddressStale } from './scenarios/founders-wiped.ts';
import { fullDiskFreed } from './scenarios/full-disk-freed.ts';
import { history, historyOnKafka } from './scenarios/history.ts';
import { idleApplications } from './scenarios/idle-applications.ts';
import { journalDeleted, journalReplayed } from './scenarios/journal-replayed.ts';
import { leaderKilled } from './scenarios/leader-killed.ts';
import { leaderPaused } from './scenarios/leader-paused.ts';
import { leadersMoved } from './scenarios/leaders-moved.ts';
import { leftAlone } from './scenarios/left-alone.ts';
import { logDirFailed } from './scenarios/log-dir-failed.ts';
import { backupsRestored, majorityLost } from './scenarios/majority-lost.ts';
import {
  burstAgainstKafka,
  halfRequests,
  producerBurst,
  producerFlood,
  slowConsumers,
} from './scenarios/many-clients.ts';
import { manyReplicasKilled, manyReplicasStopped } from './scenarios/many-replicas.ts';
import { mixedVersions } from './scenarios/mixed-versions.ts';
import { nodeCutOff, peerPortBlocked } from './scenarios/node-cut-off.ts';
import { nodeMoved } from './scenarios/node-moved.ts';
import { nodesDecommissioned } from './scenarios/nodes-decommissioned.ts';
import { nodesRestarted } from './scenarios/nodes-restarted.ts';
import {
  postgresOtherWal,
  postgresOutbox,
  postgresSnapshot,
  postgresTransaction,
} from './scenarios/postgres-captured.ts';
import { postgresCopied } from './scenarios/postgres-copied.ts';
import { postgresTwin } from './scenarios/postgres-twin.ts';
import { powerLost, powerLostUnflushed } from './scenarios/power-lost.ts';
import { quorumMigrated, quorumMigratedKraft1 } from './scenarios/quorum-migrated.ts';
import { restartedAtOnce } from './scenarios/restarted-at-once.ts';
import { rounds, roundsAcksOne, roundsUnflushed } from './scenarios/rounds.ts';
import { schemasRegistered } from './scenarios/schemas-registered.ts';
import { slowDiskCatchUp, slowDiskOverload } from './scenarios/slow-disks.ts';
import { soak } from './scenarios/soak.ts';
import { topicDeleted } from './scenarios/topic-deleted.ts';
import { lastBrokerRejects, lastBrokerServes } from './scenarios/two-brokers-killed.ts';
import { damagedUnderSendfile, deletedUnderSendfile, truncatedUnderSendfile } from './scenarios/under-sendfile.ts';
import { votersReplaced } from './scenarios/voters-replaced.ts';
import { workersKilled } from './scenarios/workers-killed.ts';

export const scenarios: readonly Scenario[] = [
  leaderKilled,
  fanOutLeaderKilled,
  controllerKilled,
  coordinatorKilled,
  allKilled,
  powerLost,
  powerLostUnflushed,
  journalReplayed,
  journalDeleted,
  lastBrokerServes,
  lastBrokerRejects,
  leaderPaused,
  leadersMoved,
  nodeMoved,
  nodesRestarted,
  restartedAtOnce,
  manyReplicasStopped,
  manyReplicasKilled,
  nodesDecommissioned,
  clusterGrown,
  joinedAcrossMachines,
  kafkaSamples,
  foundersWiped,
  voterAddressStale,
  brokerLost,
  brokersAbsent,
  brokerAdded,
  mixedVersions,
  votersReplaced,
  quorumMigrated,
  quorumMigratedKraft1,
  majorityLost,
  backupsRestored,
  indexesDamaged,
  recordDamaged,
  bitsChanged,
  damagedUnderSendfile,
  deletedUnderSendfile,
  truncatedUnderSendfile,
  topicDeleted,
  diskFull,
  oneDiskFull,
  fullDiskFreed,
  slowDiskCatchUp,
  slowDiskOverload,
  logDirFailed,
  logDirHung,
  disksHung,
  flushesHung,
  logDirsHung,
  sharedStorageHung,
  nodeCutOff,
  peerPortBlocked,
  schemasRegistered,
  producerBurst,
  producerFlood,
  slowConsumers,
  consumerBacklog,
  consumerBacklogOnKafka,
  halfRequests,
  burstAgainstKafka,
  leftAlone,
  idleApplications,
  rounds,
  roundsAcksOne,
  roundsUnflushed,
  history,
  historyOnKafka,
  workersKilled,
  postgresCopied,
  postgresTwin,
  postgresTransaction,
  postgresSnapshot,
  postgresOutbox,
  postgresOtherWal,
  soak,
];
