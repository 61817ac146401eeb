import type { Cluster } from '@moldau/client';
import { compareReplicas } from '../../kit/replica-bytes.ts';
import type { Machines } from '../kit/machines.ts';
import type { PlannedFault } from '../rounds/fault-plan.ts';
import { type FaultListener, injectFaults } from '../rounds/faults.ts';
import type { WatchedBroker } from '../rounds/gap-watch.ts';

/** What the history check needs of a running cluster, which may be Moldau or Apache Kafka. */
export interface HistoryCluster {
  readonly bootstrap: string;
  /** Begins the names of topics, groups and transactional ids, so that several rounds can use one cluster. */
  readonly prefix?: string;
  /** Multiplies the clients' pauses, to leave CPU time for other workloads. It is an integer. */
  readonly slowdown?: number;
  /** Further settings of the Java clients, as `name=value`. */
  readonly javaSettings?: readonly string[];
  /** The round writes its files here. */
  readonly directory: string;
  readonly brokers: readonly WatchedBroker[];
  /** Describes each exit of a node that no fault caused. */
  readonly crashes: readonly string[];
  /** Connects a client that is closed with the cluster. */
  connect(): Promise<Cluster>;
  /** Resolves to how often each kind of fault took effect, once all are repaired. */
  injectFaults(listener: FaultListener): Promise<ReadonlyMap<string, number>>;
  /** Resolves when all replicas of the topic are in sync. */
  checkReplicas(client: Cluster, topic: string): Promise<unknown>;
}

/** Nodes of Moldau under planned faults. Their replicas must also have identical bytes. */
export function onMachines(machines: Machines, plan: readonly PlannedFault[], lengthMs: number): HistoryCluster {
  const { cluster } = machines;
  return {
    bootstrap: cluster.bootstrap,
    directory: cluster.directory,
    brokers: machines.brokers,
    get crashes() {
      return machines.all.flatMap(({ crashes }) => crashes);
    },
    connect: () => cluster.connect(),
    injectFaults: (listener) => injectFaults(machines, plan, lengthMs, listener),
    checkReplicas: (client, topic) => compareReplicas(cluster, client, topic),
  };
}
