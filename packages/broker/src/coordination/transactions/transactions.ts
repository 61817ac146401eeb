import type { Clock, Configuration, Logger, NodeId, StreamAcceptor, Timers, Transport } from '@moldau/core';
import type { ClusterImage } from '@moldau/metadata';
import type { Partition, ReplicaLogs, ReplicaManager } from '@moldau/replication';
import { methods } from '@moldau/rpc';
import type { GroupCoordinator } from '../groups/group-coordinator.ts';
import { MarkerReceiver } from './marker-receiver.ts';
import { MarkerRounds } from './marker-rounds.ts';
import { MarkerWriter } from './marker-writer.ts';
import type { ProducerIds } from './producer-ids.ts';
import { TransactionCoordinator } from './transaction-coordinator.ts';
import { TransactionGate } from './transaction-gate.ts';
import { TransactionJoins } from './transaction-joins.ts';

export interface TransactionsOptions {
  readonly nodeId: NodeId;
  readonly brokerEpoch: () => number;
  readonly image: ClusterImage;
  readonly configuration: Configuration;
  readonly logs: Pick<ReplicaLogs, 'retentionTime'>;
  readonly replicas: Pick<ReplicaManager, 'partition' | 'prove'>;
  readonly groups: Pick<GroupCoordinator, 'transactionEnded'>;
  readonly producerIds: ProducerIds;
  readonly transport: Transport;
  readonly clock: Clock;
  readonly timers: Timers;
  readonly logger: Logger;
}

/** What a broker does for transactions: coordinates some, and guards the partitions that it leads. */
export class Transactions {
  readonly coordinator: TransactionCoordinator;
  readonly gate: TransactionGate;
  readonly markers: MarkerWriter;
  readonly #rounds: MarkerRounds;
  readonly #receiver: MarkerReceiver;
  readonly #joins: TransactionJoins;

  constructor(options: TransactionsOptions) {
    this.gate = new TransactionGate({
      ...options,
      join: (entrant, partitions, done) => this.#joins.join(entrant, partitions, done),
    });
    this.markers = new MarkerWriter({ ...options, gate: this.gate });
    this.#rounds = new MarkerRounds({ ...options, writer: this.markers });
    this.#receiver = new MarkerReceiver(this.markers, options);
    this.coordinator = new TransactionCoordinator({ ...options, rounds: this.#rounds });
    this.#joins = new TransactionJoins({ ...options, coordinator: this.coordinator });
  }

  /** For the peer port. */
  peerServices(): [path: string, acceptor: StreamAcceptor][] {
    return [...this.#joins.peerServices(), [methods.Participants.WriteMarkers.path, this.#receiver.accept]];
  }

  /** A leadership of this broker began or ended. */
  onLeadershipChange(partition: Partition): void {
    this.gate.onLeadershipChange(partition);
    this.coordinator.onLeadershipChange(partition);
  }

  close(): void {
    this.coordinator.close();
    this.#rounds.close();
    this.#joins.close();
  }
}
