import { Errors, sleep } from '@moldau/core';
import type { ClusterWorld } from '../../cluster/cluster-world.ts';
import { type QueueHistory, recordKey } from '../../history/queue-history.ts';
import { type QueueClient, type QueuePartition, RETRY_MS } from './queue-client.ts';
import { type Acknowledged, type AcquiredRecord, QueueSession } from './queue-session.ts';

export interface QueueWorkerOptions {
  readonly memberId: string;
  readonly topics: readonly string[];
  readonly lockMs: number;
  readonly history: QueueHistory;
  readonly world: ClusterWorld;
}

const HEARTBEAT_MS = 1000;
const METADATA_MS = 1000;
/** Every worker releases the records at multiples of this offset, so that they reach the delivery limit. */
const POISON_EVERY = 29;

/**
 * A share consumer of the Kafka protocol that accepts, releases, rejects, renews, hangs and crashes at random. It fetches
 * from each broker what that broker believes it leads, so deposed leaders get requests too.
 */
export class QueueWorker {
  /** While it is true, the worker neither hangs nor crashes. */
  isCareful = false;
  isStopped = false;
  readonly #client: QueueClient;
  readonly #options: QueueWorkerOptions;
  #assigned = new Set<string>();
  /** The records for which this worker has not yet sent anything that ends their lock. */
  readonly #held = new Set<AcquiredRecord>();

  constructor(client: QueueClient, options: QueueWorkerOptions) {
    this.#client = client;
    this.#options = options;
    void this.#sendHeartbeats();
    for (const broker of client.brokers) void this.#workAt(broker);
  }

  get #now(): number {
    return this.#options.world.scheduler.now;
  }

  async #sendHeartbeats(): Promise<void> {
    const { groupId, ports } = this.#client;
    const { memberId, topics } = this.#options;
    for (let memberEpoch = 0; !this.isStopped; await sleep(ports, memberEpoch === 0 ? RETRY_MS : HEARTBEAT_MS)) {
      const request = { groupId, memberId, memberEpoch, subscribedTopicNames: memberEpoch === 0 ? topics : null };
      const response = await this.#client.toCoordinator('shareGroupHeartbeat', request, ({ errorCode }) => errorCode);
      if (response?.errorCode === Errors.UNKNOWN_MEMBER_ID) memberEpoch = 0;
      if (response?.errorCode !== Errors.NONE) continue;
      memberEpoch = response.memberEpoch;
      const assigned = response.assignment?.topicPartitions.flatMap(({ topicId, partitions }) =>
        partitions.map((partition) => `${topicId}${partition}`),
      );
      if (assigned !== undefined) this.#assigned = new Set(assigned);
    }
  }

  async #workAt(broker: string): Promise<void> {
    for (; !this.isStopped; await sleep(this.#client.ports, RETRY_MS)) {
      const session = new QueueSession(this.#client, broker, this.#options.memberId);
      await this.#runSession(session, broker);
      session.drop();
    }
  }

  async #runSession(session: QueueSession, broker: string): Promise<void> {
    const { ports } = this.#client;
    let led: QueuePartition[] = [];
    let ledAt = Number.NEGATIVE_INFINITY;
    let acks: Acknowledged[] | undefined = [];
    while (acks !== undefined && session.connection.isOpen && !this.isStopped) {
      if (this.#now - ledAt >= METADATA_MS) {
        led = await this.#client.ledBy(session.connection, broker, this.#options.topics);
        ledAt = this.#now;
      }
      const partitions = led.filter(({ topicId, partition }) => this.#assigned.has(`${topicId}${partition}`));
      if (partitions.length + acks.length === 0) {
        await sleep(ports, METADATA_MS);
        continue;
      }
      const isStillHeld = this.#watchLocks(session, broker, partitions);
      const requestedAt = this.#now;
      this.#sending(acks);
      const exchange = await session.fetch(partitions, acks);
      if (exchange === undefined) return;
      const repeated = this.#settle(acks, exchange.errors, broker);
      for (const record of exchange.records) {
        this.#held.add(record);
        const delivery = { ...record, broker, requestedAt, receivedAt: this.#now };
        this.#options.history.delivered(delivery, (at) => isStillHeld(record, at));
      }
      if (exchange.hasFailedPartitions) await sleep(ports, RETRY_MS);
      acks = await this.#process(session, broker, exchange.records, repeated);
    }
  }

  /** Resolves to the acknowledgements for the next fetch, or to undefined if the session is to end. */
  async #process(
    session: QueueSession,
    broker: string,
    records: readonly AcquiredRecord[],
    repeated: readonly Acknowledged[],
  ): Promise<Acknowledged[] | undefined> {
    const { ports } = this.#client;
    const happens = (chance: number) => !this.isCareful && records.length > 0 && ports.random.next() < chance;
    if (happens(0.02)) return undefined;
    if (happens(0.04)) {
      await sleep(ports, this.#options.lockMs * 0.7);
      await session.acknowledge(records.map((record) => ({ record, type: 'renew' })));
      await sleep(ports, this.#options.lockMs * 0.7);
    } else await sleep(ports, happens(0.02) ? this.#options.lockMs * 1.3 : ports.random.integer(30));
    const keys = new Set(records.map(recordKey));
    const acks = [
      ...repeated.filter(({ record }) => !keys.has(recordKey(record))),
      ...records.flatMap((record) => (happens(0.02) ? [] : { record, type: this.#outcomeOf(record) })),
    ];
    if (acks.length === 0 || ports.random.integer(2) === 0) return acks;
    const closes = happens(0.04);
    this.#sending(acks);
    const errors = await session.acknowledge(acks, closes);
    return errors && this.#settle(acks, errors, broker);
  }

  #outcomeOf({ offset, value }: AcquiredRecord): Acknowledged['type'] {
    const draw = this.#client.ports.random.next();
    if (value === undefined) return 'gap';
    if (offset % POISON_EVERY === 0 || draw < 0.08) return 'release';
    return draw < 0.11 ? 'reject' : 'accept';
  }

  #sending(acks: readonly Acknowledged[]): void {
    const keys = new Set(acks.map(({ record }) => recordKey(record)));
    // The broker applies an acknowledgement to whichever delivery of the record this member holds.
    for (const record of this.#held) if (keys.has(recordKey(record))) this.#held.delete(record);
    for (const { record, type } of acks)
      if (type === 'accept' || type === 'reject') this.#options.history.sent(record, type);
  }

  /** Returns the acknowledgements to repeat, because their outcome is unknown. */
  #settle(acks: readonly Acknowledged[], errors: readonly number[], broker: string): Acknowledged[] {
    return acks.filter(({ record, type }, index) => {
      if (type !== 'accept' && type !== 'reject') return false;
      if (errors[index] === Errors.NONE) this.#options.history.confirmed(record, type, broker, this.#now);
      return errors[index] === Errors.COORDINATOR_NOT_AVAILABLE;
    });
  }

  /**
   * Returns a test for the records of the next fetch: whether their lock is certainly still valid. That needs a look
   * into the broker, whose session or leadership may have ended without the worker noticing.
   */
  #watchLocks(session: QueueSession, broker: string, partitions: readonly QueuePartition[]) {
    const { world, memberId, lockMs } = this.#options;
    const machine = world.machines.find(({ name }) => broker.startsWith(`${name}:`))!;
    const sessionThere = () => world.nodeOn(machine)?.broker?.shares.findSession(this.#client.groupId, memberId);
    const roleThere = ({ topicId, partition }: QueuePartition) =>
      world.nodeOn(machine)?.broker?.replicas.partition(topicId, partition)?.role;
    const opened = session.isNew ? undefined : sessionThere();
    const roles = new Set(partitions.map(roleThere));
    const until = this.#now + lockMs;
    return (record: AcquiredRecord, at: string) => {
      const role = roleThere(record);
      const isSameLeadership = at === broker && role?.kind === 'leader' && roles.has(role);
      return isSameLeadership && this.#held.has(record) && this.#now < until && opened?.isOpen === true;
    };
  }
}
