import { minOf, type NodeId } from '@moldau/core';

export interface PlacementBroker {
  readonly id: NodeId;
  readonly rack: string | undefined;
  /** Unfenced and not shutting down. Others get replicas only where there are too few of these. */
  readonly available: boolean;
  /** Replicas it holds already, and how many of them as the preferred leader. */
  readonly replicas: number;
  readonly preferred: number;
}

interface Candidate extends PlacementBroker {
  /** Its rack; a broker without one stands alone. */
  readonly place: string | NodeId;
  replicas: number;
  preferred: number;
  /** The same within the topic being placed. */
  topicReplicas: number;
  topicPreferred: number;
  /** Replicas of this topic still to be placed here. */
  owed: number;
  /** Partitions placed here together with another broker. */
  readonly shared: Map<Candidate, number>;
}

/**
 * Chooses brokers for new partitions. Replicas and preferred leaders differ by at most one between equal brokers, within
 * a topic and over the cluster; replicas of a partition go to as many racks as there are. Each broker shares its partitions
 * with all others alike, so that they take over alike when it dies. No chance involved: the same cluster gives the same
 * answer.
 */
export class ReplicaPlacement {
  readonly #brokers: readonly Candidate[];
  /** Those in which a broker is available. */
  readonly #racks: number;
  #placed = 0;

  constructor(brokers: readonly PlacementBroker[]) {
    const sorted = [...brokers].sort((a, b) => a.id - b.id);
    const none = { topicReplicas: 0, topicPreferred: 0, owed: 0 };
    this.#brokers = sorted.map((broker) => ({
      ...broker,
      ...none,
      place: broker.rack ?? broker.id,
      shared: new Map(),
    }));
    this.#racks = new Set(this.#brokers.filter(({ available }) => available).map(({ place }) => place)).size;
  }

  /** Partitions so far. */
  get placed(): number {
    return this.#placed;
  }

  /**
   * Assignments for `count` further partitions of a topic, the leader first. `existing` are those it has. The next topic
   * placed by the same object sees the load of this one. `replicationFactor` is at most the number of brokers.
   */
  place(count: number, replicationFactor: number, existing: readonly (readonly NodeId[])[] = []): NodeId[][] {
    for (const broker of this.#brokers) {
      broker.topicReplicas = existing.filter((replicas) => replicas.includes(broker.id)).length;
      broker.topicPreferred = existing.filter(([first]) => first === broker.id).length;
    }
    this.#shareOut(count, replicationFactor);
    const partitions = Array.from({ length: count }, (_, i) => this.#placeOne(replicationFactor, count - i));
    this.#evenOutLeaders(partitions);
    for (const [leader, led] of Map.groupBy(partitions, ([first]) => first!)) evenOutHeirs(leader, led);
    this.#placed += count;
    return partitions.map((replicas) => replicas.map(({ id }) => id));
  }

  /** How many replicas each broker gets, before any partition is looked at: only so the last ones go where they are lacking. */
  #shareOut(count: number, replicationFactor: number): void {
    for (const broker of this.#brokers) broker.owed = 0;
    const perRack = new Map<Candidate['place'], number>();
    const perRackMax = count * Math.ceil(replicationFactor / this.#racks);
    const isFull = ({ place }: Candidate) => Number((perRack.get(place) ?? 0) >= perRackMax);
    for (let replica = 0; replica < count * replicationFactor; replica++) {
      const next = lowest(
        this.#brokers,
        (a, b) =>
          Number(a.owed === count) - Number(b.owed === count) ||
          Number(b.available) - Number(a.available) ||
          isFull(a) - isFull(b) ||
          a.topicReplicas + a.owed - b.topicReplicas - b.owed ||
          a.replicas + a.owed - b.replicas - b.owed ||
          a.preferred - b.preferred, // who has less of both can be given both
      );
      next.owed++;
      perRack.set(next.place, (perRack.get(next.place) ?? 0) + 1);
    }
  }

  /** One of `left` partitions that are still to be placed. */
  #placeOne(replicationFactor: number, left: number): Candidate[] {
    const indispensable = this.#brokers.filter(({ owed }) => owed === left);
    const mayLead = indispensable.length === replicationFactor ? indispensable : this.#brokers;
    const chosen = [
      lowest(
        mayLead,
        (a, b) =>
          Number(b.available) - Number(a.available) ||
          Number(b.owed > 0) - Number(a.owed > 0) ||
          byLeaderships(a, b) ||
          b.replicas + b.owed - a.replicas - a.owed,
      ),
    ];
    while (chosen.length < replicationFactor) {
      const next = lowest(
        this.#brokers.filter((broker) => !chosen.includes(broker)),
        (a, b) =>
          Number(b.available) - Number(a.available) ||
          inRackOf(chosen, a) - inRackOf(chosen, b) ||
          b.owed - a.owed ||
          byLeaderships(b, a) || // who leads little keeps room to lead
          sharedWith(chosen, a) - sharedWith(chosen, b),
      );
      chosen.push(next);
    }
    for (const broker of chosen) {
      broker.owed--;
      broker.topicReplicas++;
      broker.replicas++;
      for (const other of chosen) broker.shared.set(other, (broker.shared.get(other) ?? 0) + 1);
    }
    const leader = lowest(chosen, (a, b) => Number(b.available) - Number(a.available) || byLeaderships(a, b));
    leader.topicPreferred++;
    leader.preferred++;
    return [leader, ...chosen.filter((broker) => broker !== leader)];
  }

  /** Hands leaderships on, from partition to partition, until none can go from who leads more to who leads less. */
  #evenOutLeaders(partitions: Candidate[][]): void {
    for (let handovers = pathToLessBusy(this.#brokers, partitions); handovers !== undefined; ) {
      for (const { partition, to } of handovers) {
        const [former] = partition;
        for (const [broker, change] of [
          [former!, -1],
          [to, 1],
        ] as const) {
          broker.topicPreferred += change;
          broker.preferred += change;
        }
        partition.splice(partition.indexOf(to), 1);
        partition.unshift(to);
      }
      handovers = pathToLessBusy(this.#brokers, partitions);
    }
  }
}

/**
 * The second replica takes over when the leader dies. Each follower is second as often as the others. Those that are level take
 * turns from one topic to the next, by how many partitions the leader had before.
 */
function evenOutHeirs(leader: Candidate, partitions: readonly Candidate[][]): void {
  const inherited = new Map<Candidate, number>();
  const inheritedBy = (broker: Candidate) => inherited.get(broker) ?? 0;
  for (const [index, partition] of partitions.entries()) {
    const followers = partition.slice(1).filter(({ available }) => available);
    if (followers.length === 0) continue;
    const least = minOf(followers.map(inheritedBy));
    const level = followers.filter((broker) => inheritedBy(broker) === least).sort((a, b) => a.id - b.id);
    const heir = level[(leader.preferred - partitions.length + index) % level.length]!;
    inherited.set(heir, least + 1);
    partition.splice(partition.indexOf(heir), 1);
    partition.splice(1, 0, heir);
  }
}

interface Handover {
  readonly partition: Candidate[];
  readonly to: Candidate;
}

/** The shortest chain of handovers that takes one leadership from a broker and gives one to a less busy one. */
function pathToLessBusy(brokers: readonly Candidate[], partitions: readonly Candidate[][]): Handover[] | undefined {
  const busy = brokers.filter((from) => brokers.some((broker) => leadsTooMuch(from, broker)));
  if (busy.length === 0) return undefined;
  const led = Map.groupBy(partitions, ([leader]) => leader);
  for (const from of busy) {
    const paths = new Map<Candidate, Handover[]>([[from, []]]);
    for (const [broker, path] of paths) {
      if (leadsTooMuch(from, broker)) return path;
      for (const partition of led.get(broker) ?? []) {
        for (const to of partition) if (!paths.has(to) && to.available) paths.set(to, [...path, { partition, to }]);
      }
    }
  }
  return undefined;
}

function leadsTooMuch(a: Candidate, than: Candidate): boolean {
  const inTopic = a.topicPreferred - than.topicPreferred;
  return inTopic > 1 || (inTopic === 1 && a.preferred - than.preferred > 1);
}

function inRackOf(chosen: readonly Candidate[], { place }: Candidate): number {
  return chosen.reduce((sum, other) => sum + Number(other.place === place), 0);
}

function sharedWith(chosen: readonly Candidate[], { shared }: Candidate): number {
  return chosen.reduce((sum, other) => sum + (shared.get(other) ?? 0), 0);
}

function byLeaderships(a: Candidate, b: Candidate): number {
  return a.topicPreferred - b.topicPreferred || a.preferred - b.preferred;
}

/** The first of the lowest. */
function lowest(brokers: readonly Candidate[], compare: (a: Candidate, b: Candidate) => number): Candidate {
  return brokers.reduce((least, next) => (compare(next, least) < 0 ? next : least));
}
