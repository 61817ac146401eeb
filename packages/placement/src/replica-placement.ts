/** A broker as a place for replicas. */
export interface PlacementBroker {
  readonly id: number;
  /** Empty: it stands alone. */
  readonly rack: string;
  /** May be given replicas. */
  readonly takes: boolean;
  /** Replicas that no plan touches; they decide between brokers that are equally full otherwise. */
  readonly elsewhere: number;
}

/** A partition and who shall hold it, the preferred leader first. */
export interface PlacedPartition {
  readonly topic: string;
  readonly partition: number;
  replicas: number[];
}

/** Who holds what while a plan is made: how full brokers are, and how near to each other the replicas of a partition. */
export class ReplicaPlacement {
  readonly #brokers: ReadonlyMap<number, PlacementBroker>;
  readonly #held = new Map<number, Set<PlacedPartition>>();
  readonly #ofTopic = new Map<string, number>();

  constructor(brokers: readonly PlacementBroker[], partitions: Iterable<PlacedPartition>) {
    this.#brokers = new Map(brokers.map((broker) => [broker.id, broker]));
    for (const partition of partitions) for (const id of partition.replicas) this.#count(partition, id, 1);
  }

  /** Brokers that may be given replicas, the emptiest first. */
  takers(): number[] {
    const ids = [...this.#brokers.values()].filter(({ takes }) => takes).map(({ id }) => id);
    return ids.sort((one, other) => this.load(one) - this.load(other) || one - other);
  }

  held(id: number): Iterable<PlacedPartition> {
    return this.#held.get(id) ?? [];
  }

  load(id: number): number {
    return this.#held.get(id)?.size ?? 0;
  }

  topicLoad(id: number, topic: string): number {
    return this.#ofTopic.get(`${id}/${topic}`) ?? 0;
  }

  /** How many of the partition's replicas share the rack of broker `id`, besides the one on it and the one on `leaving`. */
  neighbours({ replicas }: PlacedPartition, id: number, leaving = id): number {
    const rack = this.#brokers.get(id)?.rack ?? '';
    if (rack === '') return 0;
    return replicas.filter((other) => other !== id && other !== leaving && this.#brokers.get(other)?.rack === rack)
      .length;
  }

  /** The best broker for one more replica, or for that of `leaving`; undefined when all that take any hold one. */
  bestTaker(partition: PlacedPartition, leaving?: number): number | undefined {
    const free = this.takers().filter((id) => !partition.replicas.includes(id));
    const rank = (id: number) => [
      this.neighbours(partition, id, leaving),
      this.load(id),
      this.topicLoad(id, partition.topic),
      this.#brokers.get(id)!.elsewhere,
    ];
    return lowest(free, rank);
  }

  add(partition: PlacedPartition, id: number): void {
    partition.replicas.push(id);
    this.#count(partition, id, 1);
  }

  drop(partition: PlacedPartition, id: number): void {
    partition.replicas = partition.replicas.filter((other) => other !== id);
    this.#count(partition, id, -1);
  }

  /** The new replica takes the former one's place in the order. */
  replace(partition: PlacedPartition, from: number, to: number): void {
    partition.replicas = partition.replicas.map((id) => (id === from ? to : id));
    this.#count(partition, from, -1);
    this.#count(partition, to, 1);
  }

  #count(partition: PlacedPartition, id: number, change: 1 | -1): void {
    const held = this.#held.get(id) ?? new Set();
    this.#held.set(id, held);
    if (change > 0) held.add(partition);
    else held.delete(partition);
    this.#ofTopic.set(`${id}/${partition.topic}`, this.topicLoad(id, partition.topic) + change);
  }
}

/** The first of those whose rank is lowest; ranks are compared number by number. */
export function lowest<Item>(items: Iterable<Item>, rank: (item: Item) => readonly number[]): Item | undefined {
  let best: { readonly item: Item; readonly rank: readonly number[] } | undefined;
  for (const item of items) {
    const own = rank(item);
    const difference = best && own.map((part, index) => part - best!.rank[index]!).find((part) => part !== 0);
    if (best === undefined || (difference ?? 0) < 0) best = { item, rank: own };
  }
  return best?.item;
}
