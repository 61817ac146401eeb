import type { Configuration, NodeId, StreamAcceptor, Transport } from '@moldau/core';
import type { ClusterImage } from '@moldau/metadata';
import type { Partition, ReplicaLogs, ReplicaManager } from '@moldau/replication';
import { methods } from '@moldau/rpc';
import type { GroupCoordinator } from '../groups/group-coordinator.ts';
import type { ShardPorts } from '../shard-ports.ts';
import { MarkerReceiver } from './marker-receiver.ts';
import { MarkerSender } from './marker-sender.ts';
import { MarkerWriter } from './marker-writer.ts';
import type { ProducerIds } from './producer-ids.ts';
import { TransactionCoordinator } from './transaction-coordinator.ts';
import { TransactionJoins } from './transaction-joins.ts';
import { TransactionVerifier } from './transaction-verifier.ts';

export interface TransactionsOptions extends ShardPorts {
  readonly nodeId: NodeId;
  readonly brokerEpoch: () => number;
  readonly image: ClusterImage;
  readonly configuration: Configuration;
  readonly logs: Pick<ReplicaLogs, 'retentionTime'>;
  readonly replicas: Pick<ReplicaManager, 'partition' | 'prove'>;
  readonly groups: Pick<GroupCoordinator, 'transactionEnded'>;
  readonly producerIds: ProducerIds;
  readonly transport: Transport;
}

/**
 * Wires up a broker's two roles in transactions: coordinator of transactional ids, and leader of the partitions that
 * transactions write to.
 */
export class Transactions {
  readonly coordinator: TransactionCoordinator;
  readonly verifier: TransactionVerifier;
  readonly markers: MarkerWriter;
  readonly #markerSender: MarkerSender;
  readonly #receiver: MarkerReceiver;
  readonly #joins: TransactionJoins;

  constructor(options: TransactionsOptions) {
    this.verifier = new TransactionVerifier({
      ...options,
      join: (producer, partitions, done) => this.#joins.join(producer, partitions, done),
    });
    this.markers = new MarkerWriter({ ...options, verifier: this.verifier });
    this.#markerSender = new MarkerSender({ ...options, writer: this.markers });
    this.#receiver = new MarkerReceiver(this.markers, options);
    this.coordinator = new TransactionCoordinator({ ...options, markerSender: this.#markerSender });
    this.#joins = new TransactionJoins({ ...options, coordinator: this.coordinator });
  }

  /** The RPC methods that other brokers call on the peer port. */
  peerServices(): [path: string, acceptor: StreamAcceptor][] {
    return [...this.#joins.peerServices(), [methods.Participants.WriteMarkers.path, this.#receiver.accept]];
  }

  /** Called when this broker gains or loses the leadership of a partition. */
  onLeadershipChange(partition: Partition): void {
    this.verifier.onLeadershipChange(partition);
    this.coordinator.onLeadershipChange(partition);
  }

  close(): void {
    this.coordinator.close();
    this.#markerSender.close();
    this.#joins.close();
  }
}
