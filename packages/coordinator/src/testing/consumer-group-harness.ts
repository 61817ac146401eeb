import {
  defaultConfiguration,
  Errors,
  type Instant,
  instantAfter,
  invariant,
  type LeaderEpoch,
  NO_PRODUCER,
  type Offset,
  pushAll,
  type Timestamp,
  type Uuid,
} from '@moldau/core';
import { apis, completed, type GroupRecord, metadataRecord } from '@moldau/kafka-protocol';
import { ClusterImage, ImageDelta } from '@moldau/metadata';
import { GroupState } from '../group/consumer/group-state.ts';
import type { GroupCallName, GroupCalls, GroupDecision, GroupInput, GroupReply } from '../group/group-calls.ts';
import { GroupShard } from '../group/group-shard.ts';
import type { Caller, Moment } from '../runtime/coordinator-shard.ts';
import { FakeConsumerClient } from './fake-consumer-client.ts';
import { compacted } from './rebalance-harness.ts';

/** One coordinator leadership. It keeps running for a while after it is deposed. */
interface Coordinator {
  readonly shard: GroupShard;
  /** Its state includes uncommitted records, so it can never respond again. */
  isLost: boolean;
}

interface Request {
  readonly client: FakeConsumerClient;
  readonly connection: number;
  readonly coordinator: Coordinator;
  readonly input: GroupInput;
}

interface Delivery {
  readonly client: FakeConsumerClient;
  readonly connection: number;
  readonly reply: GroupReply;
}

export const CLIENTS = ['a', 'b', 'c', 's'];
const TOPICS = ['t', 'u'];
const client = { clientId: 'test', host: '/127.0.0.1' };

/**
 * A consumer group of four clients, one of them static, with coordinator failovers and a network that delays and drops
 * messages. Each method is one step of a random history; `check` asserts the invariants after each.
 */
export class ConsumerGroupHarness {
  readonly #image = new ClusterImage();
  readonly #clients = new Map(
    CLIENTS.map((name) => [name, new FakeConsumerClient(name, name === 's' ? 'i' : null, ['t'])]),
  );
  /** The log, as atomic batches. */
  readonly #log: (readonly GroupRecord[])[] = [];
  #committed = 0;
  /** The group state according to the committed records. */
  readonly #truth = new GroupState('g');
  /** Every pair of member id and epoch that was ever committed. */
  readonly #epochs = new Set<string>();
  readonly #removed = new Set<string>();
  #leader: Coordinator;
  #deposed: Coordinator | undefined;
  /** Clients that still send to the deposed coordinator. */
  readonly #misled = new Set<FakeConsumerClient>();
  readonly #requests = new Map<Caller, Request>();
  #sent: Caller[] = [];
  #waiting: { readonly end: number; readonly deliveries: readonly Delivery[] }[] = [];
  readonly #deliveries: Delivery[] = [];
  #now = 1 as Instant;
  #numbers = 0;
  /** The number of accepted offset commits. */
  commits = 0;

  constructor() {
    this.#leader = this.#lead([]);
    for (const name of TOPICS) this.#createTopic(name, name === 't' ? 3 : 1);
    for (const name of CLIENTS.slice(0, 2)) this.start(name);
  }

  // --- clients

  start(name: string): void {
    const client = this.#clients.get(name)!;
    if (client.isAlive) return;
    client.start();
    client.reconnect(++this.#numbers);
  }

  die(name: string): void {
    this.#clients.get(name)!.die();
  }

  /** Leaves the group. A static member later returns with another member id. */
  leave(name: string): void {
    const client = this.#clients.get(name)!;
    if (!client.isAlive || client.epoch === 0) return;
    const request = client.heartbeat(true);
    client.die();
    this.#send(client, { ...request, memberEpoch: client.instanceId === null ? -1 : -2, topicPartitions: [] });
  }

  sendNext(name: string, namesOwned: boolean): void {
    const client = this.#clients.get(name)!;
    if (!client.isAlive || !client.isFree) return;
    client.isFree = false;
    this.#send(client, client.heartbeat(namesOwned));
  }

  /** Sends a heartbeat and delivers its response without faults. */
  exchange(name: string): void {
    this.sendNext(name, false);
    this.deliver(this.#sent.length - 1);
    this.replicate(this.#log.length);
    if (this.#deliveries.length > 0) this.deliverResponse(this.#deliveries.length - 1);
  }

  release(name: string): void {
    this.#clients.get(name)!.release();
  }

  /** With `stale`, the client reconnects to the deposed coordinator, if there is one. */
  loseConnection(name: string, stale: boolean): void {
    const client = this.#clients.get(name)!;
    client.reconnect(++this.#numbers);
    if (stale) this.#misled.add(client);
    else this.#misled.delete(client);
  }

  /** The heartbeat is processed and committed, but its response is lost. */
  loseResponse(name: string): void {
    this.sendNext(name, true);
    this.deliver(this.#sent.length - 1);
    this.replicate(this.#log.length);
    this.loseConnection(name, false);
  }

  subscribe(name: string, topics: readonly string[]): void {
    this.#clients.get(name)!.subscribe(topics);
  }

  /** Commits an offset, possibly for a partition that the client no longer owns. */
  commit(name: string, partition: number): void {
    const member = this.#clients.get(name)!;
    const topicId = this.#image.topicNamed('t')!.id;
    const held = `${topicId}/${partition}`;
    const partitions = [{ partitionIndex: partition, committedOffset: 1, committedMetadata: '' }];
    const identity = { groupId: 'g', memberId: member.id, generationIdOrMemberEpoch: member.epoch };
    const topics = [{ topicId, partitions }];
    const input = this.#input(
      'offsetCommit',
      completed(apis.offsetCommit.request.fields, { ...identity, topics }),
      0,
      10,
    );
    const { records } = this.#leader.shard.decide(input, this.#moment);
    if (records.length === 0) return;
    this.commits++;
    for (const other of this.#members())
      invariant(other === member || !other.held.has(held), `${member.id} commits for ${held} of ${other.id}`);
  }

  // --- coordinators and the network

  deliver(which: number): void {
    const caller = this.#sent.splice(which % Math.max(1, this.#sent.length), 1)[0];
    const request = caller === undefined ? undefined : this.#requests.get(caller);
    if (request === undefined) return;
    this.#perform(request.coordinator, request.coordinator.shard.decide(request.input, this.#moment));
  }

  deliverResponse(which: number): void {
    const [delivery] = this.#deliveries.splice(which % Math.max(1, this.#deliveries.length), 1);
    if (delivery === undefined || delivery.client.connection !== delivery.connection || !delivery.client.isAlive)
      return;
    const { client } = delivery;
    const reply = delivery.reply as GroupCalls['consumerGroupHeartbeat']['response'];
    const isIn = !this.#removed.has(client.id) && this.#truth.members.has(client.id);
    const ends = reply.errorCode === Errors.FENCED_MEMBER_EPOCH || reply.errorCode === Errors.UNKNOWN_MEMBER_ID;
    invariant(!(isIn && ends), `${client.id} is healthy and gets ${reply.errorCode}: ${reply.errorMessage}`);
    client.receive(reply);
  }

  replicate(count: number): void {
    const end = Math.min(this.#committed + count, this.#log.length);
    for (const record of this.#log.slice(this.#committed, end).flat()) this.#learn(record);
    this.#committed = end;
    const released = this.#waiting.filter((waiting) => waiting.end <= end);
    this.#waiting = this.#waiting.filter((waiting) => waiting.end > end);
    this.#release(released.flatMap(({ deliveries }) => deliveries));
  }

  /** The new coordinator has all committed batches and up to `kept` more. `cleaned` tenths of its log are compacted. */
  failOver(kept: number, cleaned: number): void {
    this.#deposed = this.#leader;
    this.#deposed.isLost = this.#log.length > this.#committed;
    this.#log.length = Math.min(this.#log.length, this.#committed + kept);
    this.#waiting = [];
    this.replicate(this.#log.length);
    this.#leader = this.#lead(compacted(this.#log.flat(), cleaned / 10));
  }

  advance(ms: number): void {
    this.#now = instantAfter(this.#now, ms);
    for (const coordinator of [this.#leader, this.#deposed]) if (coordinator !== undefined) this.#tick(coordinator);
  }

  grow(name: string): void {
    const topic = this.#image.topicNamed(name)!;
    if (topic.partitions.length < 4) this.#addPartitions(topic.id, topic.partitions.length, 1);
  }

  // --- invariants

  check(): void {
    const owners = new Map<string, string>();
    for (const { id, held } of this.#members())
      for (const partition of held) {
        invariant(!owners.has(partition), `${id} and ${owners.get(partition)} have ${partition}`);
        owners.set(partition, id);
      }
  }

  /** Stops all faults and asserts that every partition soon has an owner. */
  converge(): void {
    this.#deposed = undefined;
    this.#sent = [];
    this.#deliveries.length = 0;
    const living = [...this.#clients.values()].filter(({ isAlive }) => isAlive);
    for (const { name } of living) this.loseConnection(name, false);
    for (let second = 0; second < 70; second++) {
      this.advance(1_000);
      for (const { name } of living) {
        this.release(name);
        this.exchange(name);
        this.check();
      }
    }
    const wanted = new Set(living.flatMap(({ topics }) => topics));
    const held = new Set(living.flatMap((client) => [...client.held]));
    for (const name of wanted)
      for (const { topicId, partition } of this.#image.topicNamed(name)!.partitions)
        invariant(held.has(`${topicId}/${partition}`), `no member owns ${name}-${partition}`);
  }

  *#members(): Generator<FakeConsumerClient> {
    for (const client of this.#clients.values()) if (this.#truth.members.has(client.id)) yield client;
  }

  get #moment(): Moment {
    return { now: this.#now, wall: this.#now as number as Timestamp, retentionTime: 0 as Timestamp };
  }

  #send(client: FakeConsumerClient, request: Parameters<typeof completed>[1]): void {
    const whole = completed(apis.consumerGroupHeartbeat.request.fields, request as never);
    const coordinator = (this.#misled.has(client) ? this.#deposed : undefined) ?? this.#leader;
    const input = this.#input('consumerGroupHeartbeat', whole, client.connection, 1);
    this.#requests.set(input.caller, { client, connection: client.connection, coordinator, input });
    this.#sent.push(input.caller);
  }

  #input<Name extends GroupCallName>(
    type: Name,
    request: GroupCalls[Name]['request'],
    connection: number,
    version: number,
  ) {
    const caller = ++this.#numbers as Caller;
    return { type, request, version, client: { ...client, connection }, caller } as GroupInput;
  }

  #perform(coordinator: Coordinator, { records, whenCommitted }: GroupDecision): void {
    if (coordinator !== this.#leader) coordinator.isLost ||= records.length > 0;
    else if (isTarget(records))
      pushAll(
        this.#log,
        records.map((record) => [record]),
      );
    else if (records.length > 0) this.#log.push(records);
    for (const record of records)
      coordinator.shard.replay({ type: 'record', record, offset: 0 as Offset, producerId: NO_PRODUCER });
    const deliveries = whenCommitted.flatMap((effect) => {
      const request = effect.type === 'response' ? this.#requests.get(effect.caller) : undefined;
      if (request === undefined || effect.type !== 'response') return [];
      if (coordinator !== this.#leader && (coordinator.isLost || effect.proven)) return [];
      return { client: request.client, connection: request.connection, reply: effect.reply };
    });
    if (coordinator !== this.#leader) this.#release(deliveries);
    else if (deliveries.length > 0) this.#waiting.push({ end: this.#log.length, deliveries });
    if (records.length > 0) this.#tick(coordinator);
    else this.replicate(0);
  }

  #tick(coordinator: Coordinator): void {
    while ((coordinator.shard.nextDeadline() ?? Number.POSITIVE_INFINITY) <= this.#now) {
      const decision = coordinator.shard.tick(this.#moment);
      if (decision.records.length > 0) return this.#perform(coordinator, decision);
    }
  }

  #release(deliveries: readonly Delivery[]): void {
    for (const delivery of deliveries) {
      const { memberEpoch, memberId: id } = delivery.reply as GroupCalls['consumerGroupHeartbeat']['response'];
      invariant(
        memberEpoch <= 0 || this.#epochs.has(`${id} ${memberEpoch}`),
        `epoch ${memberEpoch} of ${id} is not committed`,
      );
      this.#deliveries.push(delivery);
    }
  }

  #learn(record: GroupRecord): void {
    this.#truth.replay(record);
    if (record.type === 'ConsumerGroupCurrentMemberAssignment' && record.value !== null)
      this.#epochs.add(`${record.key.memberId} ${record.value.memberEpoch}`);
    if (record.type === 'ConsumerGroupMemberMetadata' && record.value === null) this.#removed.add(record.key.memberId);
  }

  #lead(log: readonly GroupRecord[]): Coordinator {
    const configuration = defaultConfiguration({ 'group.consumer.assignment.interval.ms': 0 });
    const random = {
      next: () => 0,
      integer: () => 0,
      bytes: Buffer.alloc,
      uuid: () => `uuid${++this.#numbers}` as Uuid,
    };
    const shard = new GroupShard({ image: this.#image, configuration, random });
    for (const [offset, record] of log.entries())
      shard.replay({ type: 'record', record, offset: offset as Offset, producerId: NO_PRODUCER });
    shard.lead(this.#moment);
    return { shard, isLost: false };
  }

  #createTopic(name: string, partitions: number): void {
    const topicId = Buffer.from(name.padEnd(16)).toString('base64url') as Uuid;
    this.#change([metadataRecord('TopicRecord', { name, topicId })]);
    this.#addPartitions(topicId, 0, partitions);
  }

  #addPartitions(topicId: Uuid, first: number, count: number): void {
    const replicas = { replicas: [1], isr: [1], leader: 1, removingReplicas: [], addingReplicas: [] };
    const numbers = Array.from({ length: count }, (_, index) => first + index);
    this.#change(
      numbers.map((partitionId) => metadataRecord('PartitionRecord', { topicId, partitionId, ...replicas })),
    );
  }

  #change(records: readonly Parameters<ClusterImage['replay']>[0][]): void {
    const delta = new ImageDelta();
    for (const record of records)
      this.#image.replay(record, { offset: this.#image.endOffset, epoch: 1 as LeaderEpoch }, delta);
    for (const coordinator of [this.#leader, this.#deposed]) coordinator?.shard.imageChanged(delta);
  }
}

/** Whether this is a target assignment, the decision that can exceed one batch. */
function isTarget(records: readonly GroupRecord[]): boolean {
  return (
    records.at(-1)?.type === 'ConsumerGroupTargetAssignmentMetadata' && records.every(({ value }) => value !== null)
  );
}
