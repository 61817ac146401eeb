/** A broker as the planner sees it. */
export interface PlacementBroker {
  readonly id: number;
  /** Empty if the broker has no rack. Such a broker counts as being alone in a rack of its own. */
  readonly rack: string;
  /** Whether the broker may receive replicas. */
  readonly isEligible: boolean;
  /** How many replicas the broker has of partitions that the planner was not given. It only breaks ties. */
  readonly elsewhere: number;
}

/** A partition and its planned replicas, with the preferred leader first. */
export interface PlacedPartition {
  readonly topic: string;
  readonly partition: number;
  replicas: number[];
  /** The size of one replica, if it is known. */
  readonly bytes?: number | undefined;
}

/** Which of the eligible brokers suit one partition. */
export interface TargetRules<Partition> {
  canHost(id: number, partition: Partition): boolean;
  /** Whether the broker is chosen only if no other one can take the replica. */
  isLastResort(id: number, partition: Partition): boolean;
}

/** The working state of a plan: the load of each broker and the racks of each partition's replicas. */
export class ReplicaPlacement<Partition extends PlacedPartition = PlacedPartition> {
  /** How many more bytes each broker may receive. A broker without an entry has no limit. */
  readonly freeBytes = new Map<number, number>();
  /** The largest replica that each broker may receive. Its free bytes may be spread over several disks. */
  readonly replicaBytesMax = new Map<number, number>();
  readonly #brokers: ReadonlyMap<number, PlacementBroker>;
  readonly #hosted = new Map<number, Set<Partition>>();
  readonly #ofTopic = new Map<number, Map<string, number>>();
  readonly #rules: TargetRules<Partition> | undefined;

  constructor(
    brokers: readonly PlacementBroker[],
    partitions: Iterable<Partition> = [],
    rules?: TargetRules<Partition>,
  ) {
    this.#rules = rules;
    this.#brokers = new Map(brokers.map((broker) => [broker.id, broker]));
    for (const partition of partitions) this.include(partition);
  }

  /** Counts the replicas that a partition has before the plan. */
  include(partition: Partition): void {
    for (const id of partition.replicas) this.#count(partition, id, 1);
  }

  /** Returns the brokers that may receive replicas, least loaded first. */
  eligibleBrokers(): number[] {
    const ids = [...this.#brokers.values()].filter(({ isEligible }) => isEligible).map(({ id }) => id);
    return ids.sort((one, other) => this.load(one) - this.load(other) || one - other);
  }

  held(id: number): Iterable<Partition> {
    return this.#hosted.get(id) ?? [];
  }

  load(id: number): number {
    return this.#hosted.get(id)?.size ?? 0;
  }

  topicLoad(id: number, topic: string): number {
    return this.#ofTopic.get(id)?.get(topic) ?? 0;
  }

  /** Counts the partition's replicas in the rack of broker `id`, except those on `id` and on `leaving`. */
  rackPeers({ replicas }: PlacedPartition, id: number, leaving = id): number {
    const rack = this.#brokers.get(id)?.rack ?? '';
    if (rack === '') return 0;
    return replicas.filter((other) => other !== id && other !== leaving && this.#brokers.get(other)?.rack === rack)
      .length;
  }

  /** Whether broker `id` has the space for the replica that `leaving` has, without more replicas sharing a rack. */
  mayTake(id: number, partition: Partition, leaving: number): boolean {
    return this.#fits(id, partition) && this.rackPeers(partition, id, leaving) <= this.rackPeers(partition, leaving);
  }

  /**
   * Returns the best broker for an additional replica or to replace `leaving`. Undefined if every eligible broker
   * already has a replica or lacks the space.
   */
  bestBroker(partition: Partition, leaving?: number, among = this.eligibleBrokers()): number | undefined {
    const free = among.filter((id) => this.#fits(id, partition));
    const rank = (id: number) => [
      this.#rules?.isLastResort(id, partition) ? 1 : 0,
      this.rackPeers(partition, id, leaving),
      this.load(id),
      this.topicLoad(id, partition.topic),
      this.#brokers.get(id)!.elsewhere,
    ];
    return lowest(free, rank);
  }

  fitsOneDisk(id: number, bytes: number): boolean {
    return bytes <= (this.replicaBytesMax.get(id) ?? Number.POSITIVE_INFINITY);
  }

  add(partition: Partition, id: number): void {
    this.#reserve(id, partition);
    partition.replicas.push(id);
    this.#count(partition, id, 1);
  }

  drop(partition: Partition, id: number): void {
    partition.replicas = partition.replicas.filter((other) => other !== id);
    this.#count(partition, id, -1);
  }

  /** The new replica takes the position of the old one in the replica list. */
  replace(partition: Partition, from: number, to: number): void {
    this.#reserve(to, partition);
    partition.replicas = partition.replicas.map((id) => (id === from ? to : id));
    this.#count(partition, from, -1);
    this.#count(partition, to, 1);
  }

  #fits(id: number, partition: Partition): boolean {
    const { replicas, bytes = 0 } = partition;
    if (replicas.includes(id) || this.#rules?.canHost(id, partition) === false) return false;
    return bytes <= (this.freeBytes.get(id) ?? Number.POSITIVE_INFINITY) && this.fitsOneDisk(id, bytes);
  }

  /** The space of a replica that leaves is not returned, because it is needed until the move has completed. */
  #reserve(id: number, { bytes = 0 }: Partition): void {
    const free = this.freeBytes.get(id);
    if (free !== undefined) this.freeBytes.set(id, free - bytes);
  }

  #count(partition: Partition, id: number, change: 1 | -1): void {
    const hosted = this.#hosted.get(id) ?? new Set();
    this.#hosted.set(id, hosted);
    if (change > 0) hosted.add(partition);
    else hosted.delete(partition);
    const ofTopic = this.#ofTopic.get(id) ?? new Map<string, number>();
    this.#ofTopic.set(id, ofTopic.set(partition.topic, (ofTopic.get(partition.topic) ?? 0) + change));
  }
}

/** Returns the first item with the lowest rank. Ranks are compared lexicographically. */
export function lowest<Item>(items: Iterable<Item>, rank: (item: Item) => readonly number[]): Item | undefined {
  let best: { readonly item: Item; readonly rank: readonly number[] } | undefined;
  for (const item of items) {
    const own = rank(item);
    const difference = best && own.map((part, index) => part - best!.rank[index]!).find((part) => part !== 0);
    if (best === undefined || (difference ?? 0) < 0) best = { item, rank: own };
  }
  return best?.item;
}
