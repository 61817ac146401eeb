import { type Cluster, MoldauError, type NodeDescription } from '@moldau/client';
import type { CurrentPartition, PlacementBroker } from '@moldau/placement';
import { HttpError } from '../http-error.ts';

/** The brokers and replica assignments from which a plan starts. */
export interface ClusterLayout {
  readonly brokers: readonly {
    readonly id: number;
    readonly rack: string;
    readonly state: string;
    /** The broker keeps its replicas, but gets no new ones. */
    readonly isCordoned?: boolean;
    /** How many of its replicas belong to topics that the client may not describe. */
    readonly hiddenReplicas?: number;
  }[];
  /** Says why the brokers' `hiddenReplicas` are unknown. */
  readonly hiddenUnknown?: string;
  /** The partitions of all topics, including internal ones. */
  readonly partitions: readonly CurrentPartition[];
  readonly tiering?: Tiering | undefined;
  /** Says why `tiering` is absent, although the cluster may have tiered topics. */
  readonly tieringWarning?: string;
}

/** The tiered topics, and the brokers that get no replica of them because they have no object store. */
export interface Tiering {
  readonly topics: ReadonlySet<string>;
  readonly storeless: readonly number[];
}

export function lacksStore(tiering: Tiering | undefined, broker: number, topic: string): boolean {
  return tiering?.topics.has(topic) === true && tiering.storeless.includes(broker);
}

export async function readLayout(cluster: Cluster): Promise<ClusterLayout> {
  const [{ brokers, topics }, { nodes, ...unknown }, tiering] = await Promise.all([
    cluster.admin.metadata({ internal: true }),
    nodesOrReason(cluster),
    tieringIfVisible(cluster),
  ]);
  const partitions = topics.flatMap(({ name: topic, partitions }) =>
    partitions.map((partition) => ({ topic, ...partition })).sort((one, other) => one.partition - other.partition),
  );
  const withNode = (broker: (typeof brokers)[number]) => {
    const { cordoned = false, replicas = 0 } = nodes.find(({ id }) => id === broker.id) ?? {};
    const visible = partitions.filter((partition) => partition.replicas.includes(broker.id)).length;
    return { ...broker, isCordoned: cordoned, hiddenReplicas: Math.max(0, replicas - visible) };
  };
  return { brokers: brokers.map(withNode).sort((one, other) => one.id - other.id), partitions, ...unknown, ...tiering };
}

/** A cluster that lacks the request has no way to count the replicas, so that is no failure. */
async function nodesOrReason(cluster: Cluster): Promise<{ nodes: readonly NodeDescription[]; hiddenUnknown?: string }> {
  try {
    return { nodes: (await cluster.admin.describeNodes({ timeoutMs: 10_000 })).nodes };
  } catch (error) {
    if (!(error instanceof MoldauError)) throw error;
    if (error.error === 'UNSUPPORTED_VERSION') return { nodes: [] };
    return { nodes: [], hiddenUnknown: `the nodes could not be described (${error.message})` };
  }
}

/** A broker that lacks the request has no tiered storage. Any other failure leaves the tiered topics unknown. */
async function tieringIfVisible(cluster: Cluster): Promise<Pick<ClusterLayout, 'tiering' | 'tieringWarning'>> {
  try {
    const { brokers, topics } = await cluster.admin.storage.status({ timeoutMs: 10_000 });
    const storeless = brokers.filter(({ state }) => state === 'unconfigured').map(({ id }) => id);
    return { tiering: { topics: new Set(topics.map(({ name }) => name)), storeless } };
  } catch (error) {
    if (!(error instanceof MoldauError)) throw error;
    if (error.error === 'UNSUPPORTED_VERSION') return {};
    const cause =
      error.error === 'CLUSTER_AUTHORIZATION_FAILED'
        ? 'without Describe on the cluster'
        : `because the request for the storage status failed (${error.message})`;
    return {
      tieringWarning: `${cause}, the plan cannot avoid brokers that have no object store; the controller rejects the move of a tiered partition to such a broker`,
    };
  }
}

/** A cluster that does not describe its nodes to this client has none. The controller still rejects a cordoned target. */
export async function nodesIfVisible(cluster: Cluster): Promise<readonly NodeDescription[]> {
  try {
    return (await cluster.admin.describeNodes({ timeoutMs: 2_000 })).nodes;
  } catch (error) {
    if (error instanceof MoldauError) return [];
    throw error;
  }
}

/** Describes the brokers for the planner. Only active, uncordoned brokers that pass `isWanted` may receive replicas. */
export function placementBrokers(
  { brokers, partitions }: ClusterLayout,
  isWanted: (id: number) => boolean,
  isPlanned: (partition: CurrentPartition) => boolean = () => true,
): PlacementBroker[] {
  const others = partitions.filter((partition) => !isPlanned(partition));
  return brokers.map(({ id, rack, state, isCordoned }) => ({
    id,
    rack,
    isEligible: state === 'active' && !isCordoned && isWanted(id),
    elsewhere: others.filter(({ replicas }) => replicas.includes(id)).length,
  }));
}

/** Throws an HttpError if one of the brokers is not registered. */
export function checkBrokers(ids: readonly number[], { brokers }: Pick<ClusterLayout, 'brokers'>): void {
  const unknown = ids.find((wanted) => !brokers.some(({ id }) => id === wanted));
  if (unknown === undefined) return;
  const known = brokers.map(({ id }) => id).join(', ');
  throw new HttpError(404, 'BROKER_ID_NOT_REGISTERED', `there is no broker ${unknown}`, `the cluster has ${known}`);
}
