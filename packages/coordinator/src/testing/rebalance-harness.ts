import {
  defaultConfiguration,
  Errors,
  type Instant,
  instantAfter,
  invariant,
  type LeaderEpoch,
  NO_PRODUCER,
  type Offset,
  type Timestamp,
  type Uuid,
  ZERO_UUID,
} from '@moldau/core';
import { type ApiName, apis, completed, type GroupRecord, metadataRecord } from '@moldau/kafka-protocol';
import { ClusterImage } from '@moldau/metadata';
import type { ClassicCallName } from '../group/classic/classic-groups.ts';
import type { GroupCallName, GroupCalls, GroupDecision, GroupInput, GroupReply } from '../group/group-calls.ts';
import { GroupShard } from '../group/group-shard.ts';
import type { Caller, Moment } from '../runtime/coordinator-shard.ts';
import { FakeEagerConsumer, PARTITIONS, type RequestSpec } from './fake-eager-consumer.ts';

interface Request {
  readonly consumer: FakeEagerConsumer;
  readonly connection: number;
  readonly input: GroupInput;
}

interface Delivery {
  readonly request: Request;
  readonly reply: GroupReply;
}

type Stored = NonNullable<GroupRecord<'GroupMetadata'>['value']>;

/** `s1` and `s2` share the instance id `i`, and `old` uses an old JoinGroup version. */
export const CONSUMERS = ['a', 'b', 'old', 's1', 's2'];
const client = { clientId: 'test', host: '/127.0.0.1' };
const ALONE = { groupId: 'g', memberId: null, memberEpoch: -1, topics: null, requireStable: false };

/**
 * A classic group with coordinator failovers and a network that delays and drops messages. Each method is one step of a
 * random history.
 */
export class RebalanceHarness {
  readonly #image = new ClusterImage();
  readonly #consumers = new Map(CONSUMERS.map((name) => [name, consumerNamed(name)]));
  readonly #log: GroupRecord[] = [];
  #committed = 0;
  #shard: GroupShard;
  /** Whether the log rejects appends. */
  #rejectsAppends = false;
  readonly #requests = new Map<Caller, Request>();
  #sent: Caller[] = [];
  #waiting: { readonly end: number; readonly deliveries: readonly Delivery[] }[] = [];
  readonly #deliveries: Delivery[] = [];
  /** The owner of each partition in every committed generation. */
  readonly #owners = new Map<string, string>();
  #now = 1 as Instant;
  #numbers = 0;
  /** The number of accepted offset commits. */
  commits = 0;

  constructor() {
    const topicId = ZERO_UUID.replace(/A$/, 'Q') as Uuid;
    const replicas = { replicas: [1], isr: [1], leader: 1, removingReplicas: [], addingReplicas: [] };
    const records = [metadataRecord('TopicRecord', { name: 't', topicId })];
    for (const record of [
      ...records,
      ...Array.from({ length: PARTITIONS }, (_, partitionId) =>
        metadataRecord('PartitionRecord', { topicId, partitionId, ...replicas }),
      ),
    ])
      this.#image.replay(record, { offset: this.#image.endOffset, epoch: 1 as LeaderEpoch });
    this.#shard = this.#lead(this.#log);
    for (const name of CONSUMERS.slice(0, 3)) this.start(name);
  }

  // --- consumers

  start(name: string): void {
    const consumer = this.#consumers.get(name)!;
    if (consumer.isAlive) return;
    consumer.start();
    consumer.reconnect(++this.#numbers);
  }

  die(name: string): void {
    this.#consumers.get(name)!.die();
  }

  leave(name: string): void {
    const consumer = this.#consumers.get(name)!;
    if (!consumer.isAlive) return;
    const members = [{ memberId: consumer.id, groupInstanceId: consumer.instanceId }];
    consumer.die();
    this.#send(consumer, { type: 'leaveGroup', version: 4, request: { groupId: 'g', members } });
  }

  sendNext(name: string): void {
    const consumer = this.#consumers.get(name)!;
    if (!consumer.isAlive || !consumer.isFree) return;
    consumer.isFree = false;
    this.#send(consumer, consumer.nextRequest);
  }

  /** Sends the consumer's next request, and delivers the response unless it waits for other members. */
  exchange(name: string): void {
    this.sendNext(name);
    this.deliver(this.#sent.length - 1);
    this.replicate(this.#log.length);
    if (this.#deliveries.length > 0) this.deliverResponse(this.#deliveries.length - 1);
  }

  /** The consumer abandons its request, which may still arrive. */
  loseConnection(name: string): void {
    this.#consumers.get(name)!.reconnect(++this.#numbers);
  }

  subscribe(name: string, topics: readonly string[]): void {
    this.#consumers.get(name)!.subscribe(topics);
  }

  /** Commits an offset, possibly long after the consumer has lost the partition. */
  commit(name: string, partitionIndex: number): void {
    const consumer = this.#consumers.get(name)!;
    const { id: memberId, instanceId: groupInstanceId, generation: generationIdOrMemberEpoch } = consumer;
    if (generationIdOrMemberEpoch < 0) return;
    const partitions = [{ partitionIndex, committedOffset: ++this.#numbers, committedMetadata: '' }];
    const identity = { groupId: 'g', memberId, groupInstanceId, generationIdOrMemberEpoch };
    const input = this.#input('offsetCommit', { ...identity, topics: [{ name: 't', partitions }] }, 9);
    const decision = this.#shard.decide(input, this.#moment);
    if (decision.records.length === 0) return;
    this.commits++;
    const { generation, members } = this.#stored()!;
    const isMember = members.some((member) => member.memberId === memberId);
    invariant(generation === generationIdOrMemberEpoch && isMember, `${memberId} commits for an old generation`);
    this.#perform(decision);
  }

  // --- coordinators and the network

  deliver(which: number): void {
    const caller = this.#sent.splice(which % Math.max(1, this.#sent.length), 1)[0];
    const request = caller === undefined ? undefined : this.#requests.get(caller);
    if (request === undefined || caller === undefined) return;
    if (!this.#perform(this.#shard.decide(request.input, this.#moment)))
      this.#deliveries.push({ request, reply: { errorCode: Errors.COORDINATOR_NOT_AVAILABLE } as GroupReply });
    this.#tick();
  }

  deliverResponse(which: number): void {
    const [delivery] = this.#deliveries.splice(which % Math.max(1, this.#deliveries.length), 1);
    const { consumer, connection, input } = delivery?.request ?? {};
    if (delivery === undefined || !consumer?.isAlive || consumer.connection !== connection) return;
    consumer.receive(input!.type as ClassicCallName, delivery.reply as never);
  }

  replicate(count: number): void {
    this.#committed = Math.min(this.#committed + count, this.#log.length);
    const released = this.#waiting.filter(({ end }) => end <= this.#committed);
    this.#waiting = this.#waiting.filter(({ end }) => end > this.#committed);
    for (const delivery of released.flatMap(({ deliveries }) => deliveries)) this.#release(delivery);
  }

  rejectAppends(rejectsAppends: boolean): void {
    this.#rejectsAppends = rejectsAppends;
    this.#tick();
  }

  /** The new coordinator has all committed records and up to `kept` more. `cleaned` tenths of its log are compacted. */
  failOver(kept: number, cleaned: number): void {
    this.#log.length = Math.min(this.#log.length, this.#committed + kept);
    this.#waiting = [];
    for (const request of this.#requests.values())
      if (!this.#sent.includes(request.input.caller))
        this.#deliveries.push({ request, reply: { errorCode: Errors.NOT_COORDINATOR } as GroupReply });
    this.#shard = this.#lead(compacted(this.#log, cleaned / 10));
    this.replicate(this.#log.length);
    this.#tick();
  }

  advance(ms: number): void {
    this.#now = instantAfter(this.#now, ms);
    this.#tick();
  }

  // --- invariants

  /** Asserts that loading the log reproduces the coordinator's state. */
  compare(cleaned: number): void {
    if (this.#rejectsAppends) return;
    const next = this.#lead(compacted(this.#log, cleaned / 10));
    const [known, read] = [this.#shard, next].map((shard) => this.#describe(shard)) as [string, string];
    invariant(known.includes('PreparingRebalance') || known === read, `the log says ${read}, the coordinator ${known}`);
    const [offsets, stored] = [this.#shard, next].map((shard) =>
      JSON.stringify(this.#query(shard, 'offsetFetch', ALONE)),
    );
    invariant(offsets === stored, `the log has the offsets ${stored}, the coordinator ${offsets}`);
  }

  /** Stops all faults and asserts that the group soon assigns every partition. */
  converge(): void {
    this.rejectAppends(false);
    this.#sent = [];
    this.#deliveries.length = 0;
    const living = [...this.#consumers.values()].filter(({ isAlive }) => isAlive);
    for (const { name } of living) this.loseConnection(name);
    for (let second = 0; second < 100; second++) {
      this.advance(1_000);
      for (const { name } of living) this.exchange(name);
      while (this.#deliveries.length > 0) this.deliverResponse(0);
    }
    const consuming = living.filter(({ isAlive }) => isAlive);
    const state = this.#describe(this.#shard);
    invariant(state.includes(consuming.length > 0 ? 'Stable' : 'Empty'), `in the end the group is ${state}`);
    const owned = consuming.flatMap(({ owned }) => owned).sort();
    invariant(consuming.length === 0 || String(owned) === '0,1,2,3', `in the end partitions ${owned} have an owner`);
  }

  get #moment(): Moment {
    return { now: this.#now, wall: this.#now as number as Timestamp, retentionTime: this.#now as number as Timestamp };
  }

  /** The last group record in the log, committed or not. */
  #stored(): Stored | undefined {
    const last = this.#log.findLast(({ type }) => type === 'GroupMetadata');
    return (last as GroupRecord<'GroupMetadata'> | undefined)?.value ?? undefined;
  }

  #describe(shard: GroupShard): string {
    const { groupState, members, protocolData } = this.#query(shard, 'describeGroup', { groupId: 'g' });
    return JSON.stringify({ state: groupState.replace('Dead', 'Empty'), protocolData, members });
  }

  #query<Name extends GroupCallName>(shard: GroupShard, type: Name, request: object): GroupCalls[Name]['response'] {
    const caller = ++this.#numbers as Caller;
    const input = { type, request, version: 8, client: { ...client, connection: 0 }, caller } as unknown as GroupInput;
    const [effect] = shard.decide(input, this.#moment).whenCommitted;
    return (effect as { readonly reply: GroupCalls[Name]['response'] }).reply;
  }

  #send(consumer: FakeEagerConsumer, { type, request, version }: RequestSpec): void {
    const input = this.#input(type, request, version);
    this.#requests.set(input.caller, { consumer, connection: consumer.connection, input });
    this.#sent.push(input.caller);
  }

  #input(type: ApiName & GroupCallName, overrides: object, version: number): GroupInput {
    const request = completed(apis[type].request.fields, overrides);
    const caller = ++this.#numbers as Caller;
    return { type, request, version, client: { ...client, connection: 1 }, caller } as unknown as GroupInput;
  }

  /** Returns whether the log accepted the records. If not, the decision has no effect. */
  #perform({ records, whenCommitted }: GroupDecision): boolean {
    if (records.length > 0 && this.#rejectsAppends) return false;
    for (const record of records) {
      this.#log.push(record);
      this.#shard.replay({ type: 'record', record, offset: this.#log.length as Offset, producerId: NO_PRODUCER });
    }
    const deliveries = whenCommitted.flatMap((effect) => {
      const request = effect.type === 'response' ? this.#requests.get(effect.caller) : undefined;
      if (request === undefined || effect.type !== 'response') return [];
      this.#requests.delete(effect.caller);
      return { request, reply: effect.reply };
    });
    if (deliveries.length > 0) this.#waiting.push({ end: this.#log.length, deliveries });
    this.replicate(0);
    return true;
  }

  #tick(): void {
    while ((this.#shard.nextDeadline() ?? Number.POSITIVE_INFINITY) <= this.#now)
      if (!this.#perform(this.#shard.tick(this.#moment))) return;
  }

  #release(delivery: Delivery): void {
    const { request, reply } = delivery;
    this.#deliveries.push(delivery);
    if ('errorCode' in reply && reply.errorCode !== Errors.NONE) return;
    const committed = this.#log.slice(0, this.#committed);
    const { generation, memberId } = generationIn(request.input, reply);
    if (generation === undefined) return;
    const isCommitted = committed.some(
      ({ type, value }) =>
        type === 'GroupMetadata' &&
        value?.generation === generation &&
        value.members.some((member) => member.memberId === memberId),
    );
    invariant(isCommitted, `${memberId} hears of generation ${generation}, which is not committed`);
    if (request.input.type !== 'syncGroup') return;
    const owner = request.consumer.instanceId ?? memberId!;
    const lives = committed.filter(({ type, value }) => type === 'GroupMetadata' && value === null).length;
    for (const partition of (reply as GroupCalls['syncGroup']['response']).assignment) {
      const place = `${lives}/${generation}/${partition}`;
      const other = this.#owners.get(place) ?? owner;
      invariant(other === owner, `${owner} and ${other} have partition ${partition} in generation ${generation}`);
      this.#owners.set(place, owner);
    }
  }

  #lead(log: readonly GroupRecord[]): GroupShard {
    const configuration = defaultConfiguration({ 'group.initial.rebalance.delay.ms': 100 });
    const random = { next: () => 0, integer: () => 0, bytes: Buffer.alloc, uuid: () => this.#uuid() };
    const shard = new GroupShard({ image: this.#image, configuration, random });
    for (const [offset, record] of log.entries())
      shard.replay({ type: 'record', record, offset: offset as Offset, producerId: NO_PRODUCER });
    shard.lead(this.#moment);
    return shard;
  }

  #uuid(): Uuid {
    const bytes = Buffer.alloc(16);
    bytes.writeInt32BE(++this.#numbers, 12);
    return bytes.toString('base64url') as Uuid;
  }
}

function consumerNamed(name: string): FakeEagerConsumer {
  return new FakeEagerConsumer(name, name.startsWith('s') ? 'i' : null, name === 'old' ? 3 : 9);
}

/** The generation that a response refers to, if any. */
function generationIn(input: GroupInput, reply: GroupReply): { generation?: number; memberId?: string } {
  if (input.type === 'joinGroup') {
    const { generationId, memberId } = reply as GroupCalls['joinGroup']['response'];
    return { generation: generationId!, memberId };
  }
  if (input.type !== 'syncGroup' && input.type !== 'heartbeat') return {};
  return { generation: input.request.generationId, memberId: input.request.memberId };
}

/** Compacts the first `part` of the log: keeps the last record of each key, unless it is a tombstone. */
export function compacted(log: readonly GroupRecord[], part: number): GroupRecord[] {
  const end = Math.ceil(part * log.length);
  const last = new Map(log.slice(0, end).map((record, offset) => [JSON.stringify([record.type, record.key]), offset]));
  const kept = new Set(last.values());
  return log.filter((record, offset) => offset >= end || (kept.has(offset) && record.value !== null));
}
