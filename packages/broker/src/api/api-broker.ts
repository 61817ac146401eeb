import type {
  BrokerEpoch,
  Clock,
  Configuration,
  DeadlineScheduler,
  FileSystem,
  Logger,
  NodeId,
  Random,
  Timers,
} from '@moldau/core';
import type { ClusterImage } from '@moldau/metadata';
import type { ReplicaManager } from '@moldau/replication';
import type { Access } from '@moldau/security';
import type { ShareManager } from '@moldau/share';
import type { DirectorySet } from '@moldau/storage';
import type { GroupCoordinator } from '../coordination/groups/group-coordinator.ts';
import type { ProducerIds } from '../coordination/transactions/producer-ids.ts';
import type { Transactions } from '../coordination/transactions/transactions.ts';
import type { ControllerChannel } from '../lifecycle/controller-channel.ts';
import type { MetadataBarrier } from '../lifecycle/metadata-barrier.ts';
import type { QuorumView } from '../quorum-view.ts';
import type { ClientQuotas } from '../requests/client-quotas.ts';
import type { RequestScheduler } from '../requests/request-scheduler.ts';
import type { ClusterOffsets } from '../stats/leader-offsets.ts';
import type { ClientTraffic } from './client-traffic.ts';
import type { CheckNodeSettings } from './cluster/check-node-settings.ts';
import type { DeletedTopics } from './cluster/deleted-topics.ts';
import type { FetchSessions } from './records/fetch-sessions.ts';

/** The broker as its request handlers see it. */
export interface ApiBroker {
  readonly nodeId: NodeId;
  readonly clusterId: string;
  /** The quorum id, if a recovery began this history. */
  readonly recoveryId?: string | undefined;
  readonly configuration: Configuration;
  readonly image: ClusterImage;
  readonly access: Access;
  readonly replicas: ReplicaManager;
  readonly groups: GroupCoordinator;
  readonly shares: ShareManager;
  readonly transactions: Transactions;
  readonly producerIds: ProducerIds;
  readonly lifecycle: { readonly brokerEpoch: BrokerEpoch; readonly metadataBarrier: Pick<MetadataBarrier, 'wait'> };
  readonly traffic: ClientTraffic;
  /** Collects the offsets of topics from their leaders. */
  readonly stats: { offsets(topics: readonly string[], done: (offsets: ClusterOffsets) => void): void };
  readonly deletedTopics: DeletedTopics;
  readonly fetchSessions: FetchSessions;
  readonly controller: ControllerChannel;
  readonly quorum: QuorumView;
  readonly checkNodeSettings?: CheckNodeSettings | undefined;
  readonly scheduler: DeadlineScheduler;
  readonly requestScheduler: RequestScheduler;
  readonly quotas: ClientQuotas;
  readonly files: Pick<FileSystem, 'space'>;
  /** Undefined if the broker has only one log directory. */
  readonly directories?: DirectorySet | undefined;
  readonly clock: Clock;
  readonly timers: Timers;
  readonly random: Random;
  readonly logger: Logger;
}
